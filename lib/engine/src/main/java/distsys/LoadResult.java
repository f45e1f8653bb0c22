package distsys;

import distsys.judge.check.Verdict;
import distsys.judge.workload.Examination;
import distsys.judge.workload.InTheSimulator;
import distsys.judge.workload.LostValue;
import distsys.judge.workload.Options;
import distsys.judge.workload.SeedSweep;
import distsys.model.Node;
import distsys.results.OwnCode;
import distsys.run.Outcome;
import distsys.run.Prints;
import distsys.run.tape.Sources;
import distsys.see.Checklist;
import distsys.see.Shown;
import distsys.see.SpaceTime;
import distsys.see.Timeline;
import distsys.trace.Canon;
import distsys.trace.Coverage;
import distsys.trace.Digest;
import distsys.trace.History;
import distsys.trace.Operation;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * What a workload found: the verdict and its reason first, then the numbers, which have Maelstrom's names.
 *
 * <p>The rules below apply to {@code ./course maelstrom} too. The manual's page on the workbench has the most common ones.
 *
 * <h2>Cannot tell</h2>
 *
 * <p>The verdict is "cannot tell" if a run found no violation, but did not test the workload's promise:
 * <ul>
 *   <li>Any workload: no client made a request, or every request of one kind failed, but each during a fault.
 *   <li>The nodes exchanged messages, but no two requests overlapped; or a fault that was asked for never came. In a sweep, one seed
 *       without either gap is enough.
 *   <li>A node stopped responding without a fault, and no availability was given.
 *   <li>In virtual time: a Java node uses threads or real time, or a sweep's seed did not repeat.
 *   <li>In virtual time: the clock stalled because events that take no time kept causing each other, a Java handler took too long, or a
 *       program needed real time. Missing responses and values then prove nothing, but a wrong response still counts.
 *   <li>In real time: values or responses are missing, but an overloaded workbench delayed half of the messages by 250 ms or more.
 *   <li>{@code broadcast}, {@code g-set}, the counters and {@code kafka}: a node answered none of its last reads.
 *   <li>{@code broadcast} and {@code g-set}: no value became stable.
 *   <li>The counters: no acknowledged add changed the counter.
 *   <li>{@code unique-ids}: only one id was given out.
 *   <li>{@code kafka}: no message was polled, or the last polls were still returning new messages after 10 s.
 *   <li>{@code lin-kv} and the transactions: no request read what another wrote.
 *   <li>{@code lin-kv}: all compare-and-sets were refused, but each refusal may be correct.
 * </ul>
 *
 * <h2>What clients accept</h2>
 *
 * <ul>
 *   <li>A response must have exactly the protocol's keys, with values of the right types. An empty array may be {@code null}, as Go writes
 *       it. So may an empty {@code poll_ok.msgs} or {@code list_committed_offsets_ok.offsets}, which Maelstrom does not allow.
 *       Any other response makes the run invalid. Maelstrom lists it under {@code exceptions}, and treats the outcome as unknown.
 *   <li>In {@code echo}, as in Maelstrom, a single refused or unanswered request makes the run invalid.
 *   <li>{@code broadcast} and {@code g-set} end with a read of every node, even if there are fewer clients than nodes. A value that only
 *       some nodes have is {@code missing} in the results. Maelstrom finds it only if the node that is read last lacks it. {@code lost}
 *       means the same in both.
 *   <li>In {@code txn-rw-register}, reading 0 instead of {@code null} from a key that was never written passes under
 *       {@code read-uncommitted}, and fails under {@code read-committed}. Maelstrom passes both.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p>A message ends the run if it is larger than 16 MB, is nested deeper than 500 levels (50 in a response to a client), contains a number
 * of more than 1,000 digits, or is not in UTF-8. As in Maelstrom, the first of two messages on a line counts, and the last of two equal
 * keys. The results note both cases.
 *
 * <p>A flood in which the messages multiply is invalid, with or without a delay.
 *
 * <h3>Long Java handlers</h3>
 *
 * <p>In a notebook, a handler is stopped after 10 million steps, or 10,000 messages, timers and log lines. In a node that {@code ./course
 * maelstrom} or {@code ./course node} has compiled, loops are counted, except those in the JDK and in other compiled classes:
 * <ul>
 *   <li>In virtual time, a handler is stopped after 2 billion iterations, or 1 million messages, timers and log lines, or 100,000
 *       broadcasts, or when it has filled the memory. The run is invalid.
 *   <li>A slow loop is stopped after 20 to 40 s of real time, but not before its eighth iteration. That depends on the machine, so the
 *       verdict is "cannot tell".
 *   <li>As a process, the handler keeps running. After 10 million iterations, 100 million and so on, or after about 4 s, the node writes
 *       the loop's line to stderr. If its silence then ends the run, the verdict quotes that line.
 * </ul>
 *
 * <p>A node's silence ends a run in real time. In virtual time the run goes on, with the same verdict.
 *
 * <h3>Simulated Go, Python and JavaScript nodes</h3>
 *
 * <ul>
 *   <li>"is in a busy loop": one step used 5 s of CPU time. The line is where the node was at that moment, so the loop may be in a caller.
 *       The verdict is "cannot tell" if the node was polling, or has other threads, goroutines or Go timers that might end the loop.
 *   <li>"is blocked": one step waited 10 s for something outside the simulation. The verdict is "cannot tell".
 *   <li>"keeps setting timers that are already due": it polls without letting time pass. The verdict is "cannot tell".
 *   <li>"closed its stdout": it did not exit, but can no longer send anything.
 *   <li>"floods stdout", "floods stderr": one step wrote more than 100,000 lines or 64 MB to stdout, or 8 MB to stderr.
 *   <li>"floods the network": it sent 10,000 messages to nodes and services in a virtual second. If most of them fall within one instant,
 *       the verdict is "cannot tell".
 * </ul>
 */
public final class LoadResult implements Shown {

    private final Examination run;
    /** Null if the nodes ran as processes, in real time or in lock step. */
    private final Supplier<? extends Node<?>> factory;
    /** Null for a single run. */
    private final SeedSweep sweep;

    LoadResult(Examination run, Supplier<? extends Node<?>> factory, SeedSweep sweep) {
        this.sweep = sweep;
        this.factory = factory;
        this.run = run;
    }

    /** Whether the nodes kept what they promise. */
    public boolean isValid() {
        return run.verdict() == Verdict.PASS;
    }

    /** The seed of this run. After a sweep, it is the one that {@link LoadTest#seeds} chose. */
    public long seed() {
        return run.options().seed();
    }

    /** {@code pass}, {@code fail} or {@code unknown}. */
    public String verdict() {
        return run.verdict().word();
    }

    /** Which operation failed, of whom, when and why; if none did, what was checked. */
    public String why() {
        return inCell(run.why());
    }

    /** The same advice with a cell's calls in place of the command's options. */
    private static String inCell(String sentence) {
        return sentence.replace("--latency 1", "latency(ms(1))").replace("--availability total", "availability(1)")
                .replace("a higher --rate", "a higher rate(…)").replace("a higher --concurrency", "more clients(…)");
    }

    /** A number of the results: {@code number("net", "servers", "msgs-per-op")}; NaN if there is none. */
    public double number(String... path) {
        return run.number(path);
    }

    /** Messages between nodes and services, for each request of a client. */
    public double messagesPerRequest() {
        return run.number("net", "servers", "msgs-per-op");
    }

    /** How long after it was sent a value could still be missed: the median, in ms; of sets and broadcasts only. */
    public double medianLatency() {
        return run.number("workload", "stable-latencies", "0.5");
    }

    /** The same for the slowest value. */
    public double slowestLatency() {
        return run.number("workload", "stable-latencies", "1");
    }

    /** All results, as {@code results.json} of {@code ./course maelstrom} has them. */
    public String json() {
        return run.json();
    }

    /** What the clients saw. */
    public History history() {
        return run.history();
    }

    /** What the requests had occasion to show: how many of each kind, how many were open at once, how many reads overlap a write. */
    public Coverage coverage() {
        return history().coverage();
    }

    /** What the clients did between two times of the run, as bars from request to answer: {@code timeline(seconds(1), seconds(2))}. */
    public Timeline timeline(Duration from, Duration until) {
        var bars = new ArrayList<Timeline.Bar>();
        for (Operation o : history().operations()) {
            if (o.calledAt() < from.toNanos() || o.calledAt() >= until.toNanos()) continue;
            boolean open = o.returned() == Operation.NEVER;
            bars.add(new Timeline.Bar("client " + o.process(), words(o), o.called(), open ? Timeline.OPEN : o.returned(), moment(o.calledAt()), open ? "" : moment(o.returnedAt()), false));
        }
        if (bars.isEmpty()) throw new IllegalArgumentException("no request was made between " + Times.text(from) + " and " + Times.text(until));
        return Timeline.of("What the clients saw from " + Times.text(from) + " to " + Times.text(until), setting(), bars);
    }

    /** {@code read 0 → 2}, {@code cas 0 1→3 failed}, {@code broadcast 17}. */
    private static String words(Operation o) {
        Object asked = o.input(), answered = o.output();
        if (asked instanceof List<?> pair && pair.size() == 2 && !o.f().equals("txn")) {                    // a key in front
            String value = pair.get(1) == null ? "" : pair.get(1) instanceof List<?> swap && swap.size() == 2 ? " " + Canon.text(swap.get(0)) + "→" + Canon.text(swap.get(1)) : " " + Canon.text(pair.get(1));
            answered = answered instanceof List<?> found && found.size() == 2 && pair.get(1) == null ? found.get(1) : null;
            return o.f() + " " + Canon.text(pair.get(0)) + value + ending(o, answered);
        }
        return o.f() + (asked == null ? "" : " " + Canon.text(asked)) + ending(o, answered);
    }

    private static String ending(Operation o, Object answered) {
        return o.isFailed() ? " failed" : o.isPending() ? " → ?" : answered == null || answered.equals(o.input()) ? "" : " → " + Canon.text(answered);
    }

    /** A tenth of a millisecond is as much as a label can tell. */
    private static String moment(long nanos) {
        return Times.text(Math.round(nanos / 1e5) * 100_000);
    }

    private String setting() {
        Options o = run.options();
        String latency = o.hasDefaultDelay() ? ", latency " + o.distribution() : "";
        return o.workload() + " on " + Plural.of(o.nodes(), "node") + latency + ", seed " + o.seed();
    }

    /** The calls that repeat the run that a sweep chose. */
    private String repeat() {
        return (sweep.repeats() ? " To repeat it: " : " To try it again: ") + ".seed(" + seed() + ").run()";
    }

    /** The first events. */
    public Trace trace() {
        return run.account().trace();
    }

    /** The space-time diagram of the first events. */
    public SpaceTime spaceTime() {
        return SpaceTime.of(trace());
    }

    /** The cluster view of the first events. A simulated workload runs once more for it, to get the nodes' fields. */
    public ClusterView view() {
        if (factory == null) return atLoss(Lab.view(trace()).subtitle(setting()));
        Outcome<Node<?>> again;
        try (var _ = Prints.leftOut()) {
            again = InTheSimulator.simulate(run.options(), factory);
        }
        // A failing sweep keeps more events than the second run does, and the loss may be among the later ones.
        if (trace().events().size() > again.trace().events().size()) return atLoss(Lab.view(trace()).subtitle(setting()));
        ClusterView view = new ClusterView(again.trace().digest() == trace().digest() ? again.trace() : trace(), again.nodes())
                .subtitle(setting()).repeatable(OwnCode.isIn(again.nodes()), () -> InTheSimulator.simulate(run.options(), factory));
        return sweep == null ? view : atLoss(view);
    }

    private ClusterView atLoss(ClusterView view) {
        return LostValue.in(run).stream().findFirst().flatMap(LostValue::evidence)
                .map(loss -> view.violation(loss.event()::equals, loss.caption())).orElse(view);
    }

    /**
     * The same beside your code.
     *
     * @throws IllegalStateException if the nodes ran as processes, or if their source is not known
     */
    public ClusterView debug() {
        return view().debug();
    }

    /** 16 hexadecimal digits that tell two runs apart. */
    public String digest() {
        return Digest.text(trace().digest(), 16);
    }

    private Checklist list() {
        boolean cannotTell = run.verdict() == Verdict.UNKNOWN;
        var list = Checklist.of(setting());
        list = cannotTell ? list.undecided("valid", "cannot tell: " + why()) : list.check("valid", isValid(), why());
        for (String more : run.otherTroubles()) {
            list = cannotTell ? list.undecided("and", inCell(more)) : list.check("and", false, inCell(more));
        }
        if (sweep != null) {
            String seeds = sweep.summary() + (sweep.needsALook() ? repeat() : "");
            list = cannotTell ? list.undecided("seeds", seeds)
                    : list.check("seeds", isValid() && sweep.repeats(), seeds);
        }
        if (run.needsRealTime()) list = list.check("next", false, "to run it in real time, call runAsProcesses()");
        if (run.wasCutShort()) return list;
        double succeeded = number("availability", "ok-fraction");
        boolean anySucceeded = succeeded > 0;
        String requests = String.format(Locale.ROOT, "%.0f, of which %.2f %% succeeded", number("stats", "count"), 100 * succeeded);
        list = cannotTell && !anySucceeded ? list.undecided("requests", requests) : list.check("requests", anySucceeded, requests);
        list = list.check("messages", true,
                String.format(Locale.ROOT, "%.2f a request between nodes and services", messagesPerRequest()));
        if (Double.isNaN(medianLatency())) return list;
        // Only the very last read decides what is lost, so in a failed run some nodes may never get the other values either.
        return list.check("latency", true, String.format(Locale.ROOT, "%s %.0f ms (median), %.0f ms (slowest)",
                isValid() ? "a value is everywhere after" : "not counting lost values, a value was missing from reads for",
                medianLatency(), slowestLatency()));
    }

    @Override public String text() {
        return list().text();
    }

    @Override public String html() {
        ClusterView failure = Sources.any() && OwnCode.showsFailure(trace()) ? view() : null;
        return list().html() + (failure != null && failure.hasCode() ? failure.debug().html() : "");
    }

    @Override public String toString() {
        return text();
    }
}
