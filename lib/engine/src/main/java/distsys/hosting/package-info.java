/**
 * Runs ordinary Java libraries inside simulated nodes. Cells do not import this package by default.
 *
 * <p>{@link distsys.hosting.HostNode} gives a library an executor, a clock and random numbers that the simulator controls.
 * {@link distsys.hosting.Bytes} carries its serialized messages, and {@link distsys.hosting.TraceLogging} puts its log into the trace.
 *
 * <h2>What can be hosted</h2>
 *
 * <p>A library runs unmodified if it uses callbacks or futures, and lets you supply its executor,
 * clock, random numbers, transport and storage. So does a state machine that you poll. Locks and
 * atomic variables work, but tasks run one at a time, so no data race is found.
 *
 * <p>Code that waits in {@code Thread.sleep}, {@code join()} or a blocking queue cannot be hosted,
 * because virtual time cannot advance during a handler. Neither can code that insists on its own
 * threads, sockets or files. Features that read {@code System.nanoTime()}, {@code Instant.now()} or
 * {@code Math.random()} must be replaced or avoided. In Failsafe, for example, {@code withJitter}
 * draws without a seed, and {@code Timeout} waits on a scheduler of its own. {@code repeatable()}
 * can miss a reading of the system clock, which hardly advances during a run.
 *
 * <p>Without Maven, put the jars of {@code distsys-engine}, {@code jackson-core},
 * {@code jackson-databind} and {@code jackson-annotations} on the class path, beside the library.
 *
 * <h2>Tests</h2>
 *
 * <p>Record each operation with {@link distsys.hosting.Operations}. The checker's {@code counter()}
 * expects records named {@code Add(n)} and {@code Read()}, and its {@code register()} expects
 * {@code Write(v)} and {@code Read()}. Complete an {@code Add} or a {@code Write} with
 * {@code call.ok(null)}. For other assertions, get the nodes from {@code run.nodesOf(…)}.
 *
 * <p>{@code randomFaults} crashes and pauses only servers, and changes only their clocks. Its cuts
 * and clogs need at least two servers. To do any of that to a client, pass its index to
 * {@code crash(…)} or {@code fault(…)}.
 *
 * <p>To shrink a failure of the cluster {@code c}, write a predicate {@code fails} on runs, and
 * call {@code c.seed(sweep.first(fails).seed()).shrink(fails)}. The debugger shows only code whose
 * source it has, so it does not show the library's jar.
 *
 * <h2>Bytes and logs</h2>
 *
 * <p>{@code bandwidth(…)} counts the {@code Bytes} inside a message only if that message implements
 * {@link distsys.model.Sized}.
 *
 * <p>{@code -Dslf4j.provider=distsys.hosting.TraceLogging} sends SLF4J's warnings and errors to the
 * trace and to {@code run.logBook()}. Add {@code -Ddistsys.log.level=debug} for more. With
 * {@code -Dslf4j.internal.verbosity=WARN}, SLF4J does not announce the provider in the middle of
 * the first run. For another logging framework, call {@link distsys.hosting.HostNode#logInRun}.
 *
 * <p>An {@code slf4j-api} older than 2.0.9 ignores the provider, and a run then reports that lines
 * which nodes printed are left out. If the library brings such a version, declare a newer one.
 *
 * <p>Log lines are events, so the provider and its level change the digest. Lines from outside a
 * node or from a static initializer go to standard error.
 */
package distsys.hosting;
