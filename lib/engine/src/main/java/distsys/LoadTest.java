package distsys;

import distsys.judge.workload.InTheSimulator;
import distsys.judge.workload.Options;
import distsys.judge.workload.SeedSweep;
import distsys.judge.workload.Workloads;
import distsys.model.Node;
import distsys.platform.Platform;
import distsys.run.program.Launch;
import distsys.run.program.NodeProgram;
import distsys.running.AsProcesses;
import distsys.running.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A workload and how it is run, as a value: every method gives a new one and leaves this one as it was. Without settings: 5 nodes, a client each,
 * 5 requests a second for 20 s, a network without delay (except in {@link #seeds}).
 *
 * <p>{@link LoadResult} has the rules for the verdict. Both classes also describe {@code ./course maelstrom}, which runs the same
 * workloads. Its {@code --help} lists its own defaults.
 *
 * <h2>Clients and services</h2>
 *
 * <p>A client reserves the time of its next request in advance, and does not catch up on requests that were due while a node was slow. It
 * accepts only a message whose {@code in_reply_to} is its request's number, as an integer. A node may send a message in a client's name, as
 * when it forwards a request, and the response then goes to the client. Between nodes, a body may be any object.
 *
 * <p>Unlike in Maelstrom, a service responds to an unknown request with error 10, although never to an error or a response. {@code lww-kv}
 * respects {@code create_if_not_exists}, as Maelstrom's manual says and its code does not.
 *
 * <p>By default, {@code kafka} uses 4 keys and 128 messages per key. About half of its operations are sends, each of one message.
 *
 * <h2>Go, Python and JavaScript in the simulator</h2>
 *
 * <p>The clocks start on 1 January 2026 (UTC). They differ by up to about 100 µs, because programs seed their generators from them. Reading
 * the clock takes 100 ns in Go and 1 µs otherwise, so a loop that watches it ends. After {@code kill}, a node restarts as a new process
 * with a new seed. Another version of the language may give a different run, and so may concurrent file operations in Node, a Python set of
 * plain objects, or a script that is edited during a sweep.
 *
 * <p>The simulator controls these sources of time, randomness and input:
 * <ul>
 *   <li>Go: {@code time}, context deadlines, {@code math/rand} and {@code crypto/rand}.
 *   <li>Python: {@code time}, {@code datetime}, {@code random}, {@code secrets}, {@code uuid}, string hashes, {@code select.select} and
 *       {@code sys.stdin}.
 *   <li>JavaScript: timers, {@code Date}, {@code Intl.DateTimeFormat}, {@code performance.now}, {@code mark} and {@code measure},
 *       {@code Math.random}, the random functions of {@code crypto}, and {@code process.stdin}.
 * </ul>
 *
 * <p>A few rare calls are neither simulated nor refused. Clocks of CPU time and the times of files are real. So are timed waits in native
 * extensions, Python's {@code signal.sigtimedwait}, and Node's {@code Atomics.wait} and {@code Temporal.Now}. Keys from
 * {@code crypto.generateKey} and its relatives do not come from the seed.
 *
 * <h3>Building Go</h3>
 *
 * <p>{@code go build -overlay} reads edited copies of a few files of Go's runtime and library, so neither your installation nor your folder
 * is changed. {@code GOFLAGS} is ignored. A {@code go.mod} may import other modules, such as Maelstrom's Go library, which our tests do not
 * cover. If it makes Go download another toolchain, the verdict is "cannot tell".
 *
 * <h3>Python's threads</h3>
 *
 * <p>A thread runs until it waits. It may also be switched out when it uses a lock or a queue, reads the clock, writes to stdout or ends a
 * line on stderr. Occasionally it is held there for up to 0.5 ms, so that two handlers overlap. It is never switched out during plain
 * computation, so an unlocked {@code count += 1} goes unnoticed.
 *
 * <p>{@code join}, daemon threads, timeouts and thread pools work as usual, and {@code os.cpu_count()} is always 4. If the only extra
 * thread is one worker of {@code asyncio.to_thread}, both threads run until they wait.
 *
 * <h3>Polling</h3>
 *
 * <p>A node that keeps polling within one step is put to sleep for 1 ms at a time. These count as polling:
 * <ul>
 *   <li>Go: {@code runtime.Gosched()}, {@code time.Sleep(0)}, and a {@code select} that takes its {@code default}.
 *   <li>Python: {@code select.select}, {@code time.sleep} or {@code asyncio.sleep} for 0 seconds, and reading an empty non-blocking stdin.
 *       With several threads, so does using a lock, a queue or an {@code Event}, or reading the clock.
 *   <li>JavaScript: {@code setImmediate}.
 * </ul>
 *
 * <p>The first sleep comes after 100,000 polls (in Go, a million yields or ten million selects), and later ones come sooner. If a step uses
 * 5 s of CPU time before that, and has polled at least ten times, the verdict is "cannot tell".
 *
 * <p>Very short sleeps count too. Once a node has woken up for 50,000 timers within a virtual second, each of its timers takes at least 1
 * ms, until it restarts. If it sets a timer that is already due in the rest of that second, the verdict is "cannot tell".
 */
public final class LoadTest {

    private final Options options;
    private final Supplier<? extends Node<?>> factory;
    /** The source of a node in another language; null if there is a factory. */
    private final String path;

    LoadTest(Options options, Supplier<? extends Node<?>> factory, String path) {
        this.path = path;
        this.options = options;
        this.factory = factory;
    }

    private LoadTest with(Options other) {
        return new LoadTest(other, factory, path);
    }

    /** How many nodes. */
    public LoadTest nodes(int n) {
        return with(options.withNodes(n));
    }

    /** How many clients; each is bound to one node. */
    public LoadTest clients(int n) {
        return with(options.withConcurrency(n));
    }

    /** Requests a second, all clients together; 0: as fast as answers come ({@code ./course maelstrom test --rate max}). */
    public LoadTest rate(double perSecond) {
        return with(options.withRate(perSecond == 0 ? Options.AS_FAST_AS_ANSWERS_COME : perSecond));
    }

    /** The share of requests that only look, from 0 to 1; the others change something. Without it, each workload has a mix of its own. */
    public LoadTest mix(double reads) {
        return with(options.withReads(reads));
    }

    /**
     * How many keys are in use at a time: the fewer, the more often requests meet.
     *
     * @throws IllegalArgumentException if the workload's requests name no keys
     */
    public LoadTest keys(int n) {
        if (!Workloads.hasKeys(options.workload())) throw new IllegalArgumentException(options.workload() + " has no keys: all its requests are about one thing; more clients or a higher rate let them meet more often");
        if (n < 1) throw new IllegalArgumentException("a workload needs at least one key, not " + n);
        return with(options.withKeys(n, options.maxTxnLength(), options.maxWritesPerKey()));
    }

    /** The load ends after so many requests, if its time is not over before. */
    public LoadTest requests(int n) {
        return with(options.withRequests(n));
    }

    /** How long there is load. Sets, counters and logs are asked once more after it. */
    public LoadTest time(Duration load) {
        return with(options.withTime(load));
    }

    /** Delay of each message between nodes; a client's messages take no time. */
    public LoadTest latency(Duration always) {
        return with(options.withLatency(always, "constant"));
    }

    /** Delay of each message between nodes: {@code constant}, {@code uniform} or {@code exponential} with this mean. */
    public LoadTest latency(Duration mean, String distribution) {
        return with(options.withLatency(mean, distribution));
    }

    /** What the broadcast workload tells the nodes: line, grid, tree, tree2, tree3, tree4 or total. */
    public LoadTest topology(String name) {
        return with(options.withTopology(name));
    }

    /**
     * What goes wrong, each for one interval, after one interval of calm: {@code partition}, {@code kill}, {@code pause}. ({@code ./course
     * maelstrom test} begins at once and goes on at random times, as Maelstrom does.)
     *
     * <p>Short partitions hide a node that gives up too early. With four nodes or more, one partition in four is a ring, which leaves a
     * path between any two nodes. If a fault never strikes, the verdict is "cannot tell".
     *
     * @throws IllegalStateException if it leaves out a fault of an earlier call; without any faults, it removes them all
     */
    public LoadTest nemesis(Duration interval, String... faults) {
        if (faults.length > 0 && !List.of(faults).containsAll(options.nemesis())) {
            throw new IllegalStateException("a second nemesis(…) would replace the first; name all faults in one call");
        }
        return with(options.withNemesis(List.of(faults), interval));
    }

    /** The share of requests that must succeed: 1 is total availability. */
    public LoadTest availability(double share) {
        return with(options.withAvailability(share));
    }

    /** What transactions must keep to, such as {@code read-committed}. */
    public LoadTest model(String consistency) {
        return with(options.withModels(consistency));
    }

    /** Of every draw: equal seeds, equal runs. */
    public LoadTest seed(long seed) {
        return with(options.withSeed(seed));
    }

    /**
     * Runs it in the simulator, in virtual time. Unless you set a latency, it uses {@code latency(ms(1), "exponential")}, so that requests
     * overlap and races show. {@code latency(ms(0))} runs it without a delay.
     *
     * <p>Unlike with processes, a message is lost if its link is cut when it is sent, and not only when it would arrive. A client keeps its
     * name after an operation with an unknown outcome.
     */
    public LoadResult run() {
        if (path != null) return new LoadResult(InTheSimulator.run(options, lockStep(), SeedSweep.LONG_TRACE), null, null);
        return new LoadResult(InTheSimulator.run(options, factory), factory, null);
    }

    /**
     * Runs the seeds from {@code first} to {@code last}, both included, on all cores. The result is that of the lowest seed that does not
     * pass; if all do, of the lowest that has tested all that was asked. That seed runs twice, to check that it repeats.
     *
     * <p>Two runs are identical only if all their messages and log lines are. The second run keeps its first 500,000 events, or 40 MB of
     * messages and log lines, but only 10,000 events for a Java node that passes. Its view covers a few thousand of them, and for
     * {@code broadcast} and {@code g-set} it opens where the first value was lost.
     *
     * @throws IllegalArgumentException if the range is empty
     */
    public LoadResult seeds(long first, long last) {
        if (last < first) throw new IllegalArgumentException("seeds(first, last) needs first <= last, not " + first + " and " + last);
        long count = last - first + 1;
        if (count < 1) throw new IllegalArgumentException("a sweep can have at most " + Long.MAX_VALUE + " seeds");
        Launch launch = path == null ? null : lockStep();
        var done = new AtomicLong();
        try (var _ = Patience.with(seconds -> done + " of " + count + " seeds after " + seconds + " s")) {
            SeedSweep sweep = SeedSweep.of(options.withSeed(first), count, (seeded, keep) -> launch == null
                    ? InTheSimulator.run(seeded, factory, keep) : InTheSimulator.run(seeded, launch, keep), done::incrementAndGet);
            return new LoadResult(sweep.run(), factory, sweep);
        }
    }

    private NodeProgram program() {
        Platform.current().requireProcesses();
        return NodeProgram.at(Path.of(path), _ -> { });
    }

    private Launch lockStep() {
        NodeProgram program = program();
        try (var _ = Patience.with(seconds -> "building " + path + ": " + seconds + " s so far")) {
            return program.lockStep();
        }
    }

    /**
     * Runs it in real time, each node as a process that speaks Maelstrom's protocol on its standard input and output, as
     * {@code ./course maelstrom test} does. No two such runs are quite the same.
     *
     * <p>The processes start a few at a time. The services respond from the start, so a node may use them before it sends {@code init_ok}.
     * Until then, it receives only responses to its own requests.
     *
     * <p>When the run ends, each node's process group is killed, as it is in the simulator. Only a daemon that has left the group, and
     * whose parent has exited, survives.
     *
     * @throws IllegalArgumentException if a process cannot make such a node
     */
    public LoadResult runAsProcesses() {
        if (path == null) return new LoadResult(AsProcesses.run(options, factory), null, null);
        List<String> command = program().realTime().command();
        return new LoadResult(AsProcesses.run(options, _ -> command), null, null);
    }

    @Override public String toString() {
        return "the workload " + options.workload() + " on " + options.nodes() + " nodes; call .run()";
    }
}
