package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;
import static distsys.Lab.workload;

import distsys.ClusterView;
import distsys.LoadResult;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.broadcast.Overlay;
import distsys.algo.broadcast.Retrying;
import distsys.algo.broadcast.Teller;
import distsys.algo.broadcast.Teller.Telling;
import distsys.model.Node;
import distsys.see.Chart;
import distsys.see.Comparison;
import distsys.see.Matrix;
import distsys.trace.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The pictures of "Gossip Glomers: six challenges, fourteen targets". */
public final class GlomersFigures {

    private GlomersFigures() {}

    /** The parts of a test. */
    public static Sketch partsOfTest() {
        return sketch("You write the nodes; the workbench plays everything else",
                        "checker", "client", "n0 n1", "store")
                .icon("client", "person")
                .subtitle("one request; a node may also skip steps 2 to 5")
                .role("n0 n1", "your node").holds("store", "seq-kv or lin-kv")
                .holds("client", "records a history").holds("checker", "valid or not?")
                .arrow("client", "n0", "request",
                        "A client sends a request to one node, and waits.")
                .arrow("n0", "n1", "ask",
                        "The node may send to other nodes. A partition can cut this link.")
                .arrow("n1", "n0", "reply",
                        "If the node waits for a reply, a partition can stop it from responding.")
                .arrow("n0", "store", "read or write",
                        "It may use a store, which stays reachable during partitions.")
                .arrow("store", "n0", "result", "The store responds like any other node.")
                .arrow("n0", "client", "response", "The node responds to the client.")
                .arrow("client", "checker", "history",
                        "After the run, the checker judges all requests and responses together.");
    }

    /** Collects a table of targets and measurements. */
    public static final class Targets {
        private final Comparison table;

        /** A table without rows. */
        public Targets(String title) {
            table = Comparison.targets(title);
        }

        /** Adds the target that this run is valid. */
        public Targets valid(String what, LoadResult run) {
            String why = run.why();
            String remark = run.isValid()
                    ? "%,.0f requests".formatted(run.number("stats", "count"))
                    : why;
            if (why.contains("there was no partition") && !why.contains("one node cannot")) {
                remark += "; the run ended before the first partition";
            }
            String verdict = run.isValid() ? "valid" : run.verdict();
            table.check(run.isValid(), what, "valid", verdict, remark);
            return this;
        }

        /** Adds a limit that a measurement must stay below. */
        public Targets below(String what, double target, double measured) {
            String shown = Double.isNaN(measured) ? "unknown" : text(measured);
            table.check(measured < target, what, "< " + text(target), shown, "");
            return this;
        }

        /** Adds the target that every request of this run succeeds. */
        public Targets available(String what, LoadResult run) {
            double share = run.number("availability", "ok-fraction");
            table.check(share == 1, what + ", requests that succeed", "100%",
                    text(100 * share) + "%", "");
            return this;
        }

        /** The table, with a row for each target. */
        public Comparison table() {
            return table;
        }

        private static String text(double number) {
            return (number == Math.rint(number) ? "%,.0f" : "%,.2f").formatted(number);
        }
    }

    /** A client gives 7 to n1, and the run goes on for 600 ms. A hop takes this many ms. */
    public static Run<Node<?>> starOfFive(int hop) {
        return cluster(5, Retrying::new)
                .with(1, () -> new Teller(Overlay.star(5), 0, 5, new Telling(ms(2L * hop), 1, 7)))
                .names("hub", "n1", "n2", "n3", "n4", "client").latency(constant(ms(hop)))
                .run(ms(3L * hop + 600));
    }

    /** How many nodes of that star have the 7 when the run ends. */
    public static long inTime(Run<?> run) {
        return run.nodesOf(Retrying.class).stream().filter(node -> node.has(7)).count();
    }

    /** The messages between nodes for each value of a broadcast test, rounded. */
    public static long messagesPerValue(LoadResult run) {
        return Math.round(run.number("net", "servers", "msg-count")
                / run.number("workload", "attempt-count"));
    }

    /** Four ways to broadcast, against the targets of 3d. */
    public static Chart fourDesigns(LoadResult grid, LoadResult tree, LoadResult hub,
                                    LoadResult batchingHub) {
        var designs = new LinkedHashMap<String, LoadResult>();
        designs.put("grid", grid);
        designs.put("tree, 4 children per node", tree);
        designs.put("hub", hub);
        designs.put("batching hub", batchingHub);
        var chart = chart("Four ways to broadcast: messages against latency")
                .subtitle("3d wants a point below and to the left of the dashed lines")
                .x("messages per request").y("maximum latency (ms)").xFrom(0).yFrom(0)
                .points("designs", designs.values(), LoadResult::messagesPerRequest,
                        LoadResult::slowestLatency)
                .paper("target: 600 ms", 600).paperAt("target: 30 messages", 30);
        designs.forEach(
                (name, run) -> chart.label(run.messagesPerRequest(), run.slowestLatency(), name));
        return chart;
    }

    /** In how many of 40 runs this counter ends with a wrong sum. */
    public static long wrongSums(Supplier<? extends Node<?>> node) {
        var test = workload("g-counter", node).nodes(3).rate(10).time(seconds(10));
        return IntStream.rangeClosed(1, 40).filter(seed -> !test.seed(seed).run().isValid())
                .count();
    }

    /** The wrong sums of two counters, each made from its seconds between rounds. */
    public static Matrix fenceTable(IntFunction<? extends Node<?>> plain,
                                    IntFunction<? extends Node<?>> fenced, int... pauses) {
        var table = Matrix.of("Runs that end with a wrong sum", "time between rounds")
                .subtitle("3 nodes; 10 s of requests, then 10 s of quiet");
        for (int pause : pauses) {
            long without = wrongSums(() -> plain.apply(pause));
            long with = wrongSums(() -> fenced.apply(pause));
            table.cell(pause + " s", "without a fence", without == 0, without + " of 40");
            table.cell(pause + " s", "with a fence", with == 0, with + " of 40");
        }
        return table;
    }

    /** Two nodes race for one offset. */
    public static Sketch raceForOffset() {
        return sketch("Two nodes want offset 1, and compare-and-set gives it to one",
                        "n0", "lin-kv", "n1")
                .subtitle("both nodes have just read the log [a]")
                .holds("n0", "appends b").holds("n1", "appends c").holds("lin-kv", "holds the log")
                .arrow("n0", "lin-kv", "CAS [a] → [a, b]",
                        "The log is still [a], so the store replaces it.")
                .arrow("lin-kv", "n0", "ok", "n0 tells its client that b has offset 1.")
                .arrow("n1", "lin-kv", "CAS [a] → [a, c]",
                        "The log is no longer [a], so nothing changes.")
                .arrow("lin-kv", "n1", "error 22", "n1 has lost the race. "
                        + "It reads [a, b] and tries again, and c gets offset 2.");
    }

    /** The median duration of a test's successful requests, in milliseconds. */
    public static double responseTime(LoadResult run) {
        double[] took = run.history().operations().stream().filter(Operation::isOk)
                .mapToDouble(o -> (o.returnedAt() - o.calledAt()) / 1e6).sorted().toArray();
        return took.length == 0 ? Double.NaN : took[took.length / 2];
    }

    /** One line about a log's test with a delay, and about its test with a partition. */
    public static String report(String name, LoadResult delayed, LoadResult cut) {
        return ("%s: median response %.0f ms with the delay; "
                + "with the partition, %,.0f requests sent and %.1f%% answered")
                .formatted(name, responseTime(delayed), cut.number("stats", "count"),
                        100 * cut.number("availability", "ok-fraction"));
    }

    /** Two transactions on key 1, and its final values. It reads the fields clock and data. */
    public static ClusterView drawRace(Run<?> run, List<Integer> values) {
        return run.view().tiers("Ann Bob", "TxnNode").rows("clock")
                .row("key 1", "{data.1.value} | empty")
                .label("Txn", "read, write {txn.last.value}")
                .label("TxnOk", "read {txn.first.value} | read empty")
                .label("Replicate", "set {writes.first.value}")
                .title("At the end, the nodes hold " + values);
    }
}
