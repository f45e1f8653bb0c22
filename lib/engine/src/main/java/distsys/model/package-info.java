/**
 * What a node is.
 *
 * <p>A distributed algorithm is a set of nodes that share nothing and talk by messages. Here a node is one ordinary class: it
 * extends {@link distsys.model.Node}, names its messages as records inside one sealed interface, and answers them in one
 * exhaustive {@code switch}. It sees the world only through what {@code Node} offers: send, set a timer, read its own clock, draw
 * a random number, write its disk, log. So the same class can be simulated, explored, run in real time, or spoken to as a process.
 *
 * <p>Cast: {@link distsys.model.Node} and its {@link distsys.model.NodeId}; {@link distsys.model.Disk}, which survives a crash;
 * {@link distsys.model.Draws}, the only source of chance; {@link distsys.model.Context}, what an engine must offer;
 * {@link distsys.model.Lifecycle}, how an engine makes a node and hands it events; {@link distsys.model.Steps}, which ends endless
 * loops.
 *
 * <p>The model is that of Lynch, "Distributed Algorithms" (1996), ch. 8: I/O automata whose steps are atomic. Simplified: in virtual time
 * a handler runs to its end in no time at all, and processing time is part of the delay of messages; in live runs it takes real time.
 *
 * <h2>Ordinary Java in a node</h2>
 *
 * <p>The simulator treats threads, blocking and shared state as follows:
 * <ul>
 * <li>If a node or a {@link distsys.model.Client} sends, sets a timer, logs, draws or uses its disk from another thread, the call is
 *     rejected. The run fails, unless it is already over. For a thread that runs only while the handler waits for it, use
 *     {@link distsys.model.Lifecycle#handOver}.
 * <li>If a handler waits without a timeout, as in {@code join()}, {@code get()}, {@code await()} or {@code take()}, the run fails and names
 *     the line. That happens once no thread of the JVM has computed for two seconds. A run is watched only if the nodes' own code contains
 *     such a call, and it then moves to a virtual thread. Constructors, client scripts and {@code grade(…)} are never watched.
 * <li>If a node changes a static field, the run fails, unless the field is in a third-party jar.
 * <li>If a node creates a thread, even inside a jar, or if its own code can read the wall clock, sleep or set a real-time timer, no verdict
 *     passes: {@code orThrow()} throws "Cannot tell", and names the place. In the explorer, the same goes for unseeded random numbers.
 * <li>A node that has to release threads or files implements {@link distsys.model.Lifecycle.Stoppable}. Simulated runs and {@code live(…)}
 *     call it, but the explorer and processes do not.
 * <li>A field that cannot be shown appears as its type, such as {@code CompletableFuture(…)}. Declare it {@code transient} to hide it.
 * <li>A {@code ByteBuffer} in a message is shown as its remaining bytes. Read from a {@code duplicate()}, because all receivers share its
 *     position.
 * </ul>
 *
 * <h2>Warnings about determinism</h2>
 *
 * <p>A seed repeats its run only if the nodes are deterministic. After the first run or sweep of a node class, the library prints a note to
 * {@code System.err} if the class uses the wall clock, unseeded random numbers, threads or real-time timers such as {@code orTimeout}. It
 * also does so if the class iterates over {@code Set.of}, {@code Set.copyOf}, {@code Map.of} or a hash table keyed by enums, whose order
 * differs between JVMs.
 *
 * <p>A notebook's kernel watches the code as it runs. Elsewhere, the library only reads the node's methods, and those that they call in the
 * same jar or folder. It can therefore miss a hash table of enums in a local variable, {@code Collectors.toUnmodifiableSet()}, a set inside
 * another collection, a call through an interface, or a client's script. It also warns needlessly about a stream that is sorted afterwards.
 * In third-party jars it looks only for {@code Math.random} and {@code ThreadLocalRandom}, and cannot tell whether a run reaches them.
 *
 * <p>To be sure, compare {@code strict().run().digest()} in several JVMs.
 *
 * <h2>Values of the JDK and of libraries</h2>
 *
 * <p>Messages and operations are compared by their {@linkplain distsys.trace.Canon text}, which leaves out {@code transient} fields and the
 * variables that an anonymous class has captured. Values that differ only there look equal. Any two {@code EventObject}s do, whatever their
 * source, and so do any two results of {@code new Object()}.
 *
 * <p>Three kinds of classes get special treatment, and the explorer rejects all three:
 * <ul>
 * <li>{@code Date} (including that of {@code java.sql}), {@code Time}, {@code Locale}, {@code InetAddress}, {@code InetSocketAddress},
 *     {@code UnixDomainSocketAddress} and {@code X500Principal} show their content in curly quotes, as in
 *     {@code Date(“2024-01-01T00:00:00Z”)}. Histories and strict digests cover that content, and changing it after sending fails
 *     the run. The pictures of a node's fields leave it out.
 * <li>Other classes of the JDK or from a jar may keep their content in {@code transient} fields too, as Guava's multimaps do. They are
 *     recognized if they serialize themselves, or have {@code equals} and no other field. Their text is, for example,
 *     {@code HashMultimap(“?”)}. Histories and {@code repeatable()} reject them, and a change after sending goes unnoticed.
 * <li>A class whose fields cannot be read, such as {@code Calendar}, {@code UUID} or {@code URI}, fails the run.
 * </ul>
 */
package distsys.model;
