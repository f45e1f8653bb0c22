package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.sketch;

import distsys.LoadResult;
import distsys.LoadTest;
import distsys.Run;
import distsys.Sketch;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Chart;
import distsys.see.Grid;
import distsys.see.SpaceTime;
import distsys.see.Timeline;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The pictures of "The workbench and an echo server". */
public final class WorkbenchFigures {

    /** The answer to the prediction: 1 / 0.8², as its option puts it. */
    public static final String MEAN_ATTEMPTS = "1.56";

    private WorkbenchFigures() {}

    /** The path of one request through the workbench. */
    public static Sketch pathOfRequest() {
        return sketch("You write the node; the workbench is everything else",
                        "generator checker", "client history", "node service")
                .icon("client", "person")
                .subtitle("one request, from the generator to the checker")
                .role("node", "your program")
                .holds("generator", "invents operations").holds("client", "calls its node")
                .holds("service", "a ready-made store").holds("history", "what clients saw")
                .holds("checker", "valid or not?")
                .icon("generator checker", "laptop").icon("history", "book").icon("service", "disk")
                .mark("node", "the only part that you write")
                .arrow("generator", "client", "operation",
                        "The generator picks an operation, such as “write 3”, and a client for it.")
                .arrow("client", "node", "request", "The client sends the request to its node.")
                .arrow("node", "service", "call",
                        "The node may send messages of its own, to other nodes or to a service.")
                .arrow("service", "node", "ok", "The service responds.")
                .arrow("node", "client", "response", "The node responds to the client.")
                .arrow("client", "history", "outcome",
                        "The operation is recorded with its start, its end and its outcome.")
                .arrow("history", "checker", "history",
                        "When the test is over, the checker judges the history.");
    }

    /** A history in which a write gets no response, and yet is read. */
    public static Timeline unansweredWrite() {
        var bars = List.of(
                bar("Ann", "write 1: ok", 0, 10, false),
                bar("Bob", "write 2", 20, Timeline.OPEN, false),
                bar("Ann", "read: ok, it is 2", 40, 50, false));
        return Timeline.of("Where does Ann's 2 come from?", "three operations on one key", bars)
                .follow("2");
    }

    /** Three operations from the history of the failed test, copied by hand. */
    public static Timeline unexplainedRead() {
        var bars = List.of(
                bar("client 2", "cas from 0 to 2: ok", 174, 194, false),
                bar("client 3", "write 1: ok", 177, 187, false),
                bar("client 1", "read: it is 2", 191, 201, true));
        return Timeline.of("No order of these operations explains the read",
                "the key holds 0 at first; other reads are left out", bars);
    }

    /** The times are in milliseconds. */
    private static Timeline.Bar bar(String client, String words, long from, long to,
                                    boolean blamed) {
        String end = to == Timeline.OPEN ? "" : to + " ms";
        return new Timeline.Bar(client, words, from, to, from + " ms", end, blamed);
    }

    /** A client's calls to an echo server, with a mark at each call that is executed again. */
    public static SpaceTime drawCalls(Run<?> run, List<?> results) {
        String calls = results.size() + (results.size() == 1 ? " call" : " calls");
        var picture = run.spaceTime().withoutFields().subtitle("the client's results: " + results)
                .title("The client completes %s, and the server executes %d"
                        .formatted(calls, run.sent("EchoOk")));
        var executed = new HashSet<Long>();
        for (Event call : run.trace().ofKind(Kind.DELIVER, "Echo")) {
            boolean isNew = executed.add(call.message().number("msgId"));
            if (!isNew) picture = picture.mark(call.seq(), "executed again");
        }
        return picture.labelling(WorkbenchFigures::inWords);
    }

    private static String inWords(MessageText message) {
        if (message.has("msgId")) return "call " + message.number("msgId");
        return message.has("echo") ? "ok " + message.number("inReplyTo") : "";
    }

    /** A broadcast node that keeps its values to itself. */
    public static final class Quiet extends Node<Quiet.Msg> {

        /** A client's request. */
        public sealed interface Msg {}

        record Topology(int msgId, Object topology) implements Msg {}

        record Broadcast(int msgId, Object message) implements Msg {}

        record Read(int msgId) implements Msg {}

        record TopologyOk(int inReplyTo) {}

        record BroadcastOk(int inReplyTo) {}

        record ReadOk(int inReplyTo, List<Object> messages) {}

        private final List<Object> seen = new ArrayList<>();

        /** It starts without values. */
        public Quiet() {}

        @Override protected void receive(NodeId from, Msg msg) {
            switch (msg) {
                case Topology(int msgId, _) -> send(from, new TopologyOk(msgId));
                case Broadcast(int msgId, Object message) -> {
                    seen.add(message);
                    send(from, new BroadcastOk(msgId));
                }
                case Read(int msgId) -> send(from, new ReadOk(msgId, List.copyOf(seen)));
            }
        }
    }

    /** A table with a column of results for each test of the broadcast workload. */
    public static Grid report(Map<String, LoadResult> tests) {
        var rows = new LinkedHashMap<String, Function<LoadResult, String>>();
        rows.put("valid?", WorkbenchFigures::verdict);
        for (String end : List.of("ok", "fail", "info")) {
            rows.put("requests: " + end, test -> "" + (int) test.number("stats", end + "-count"));
        }
        for (String is : List.of("stable", "stale", "lost")) {
            rows.put("values: " + is, test -> "" + (int) test.number("workload", is + "-count"));
        }
        rows.put("msgs-per-op", test -> "%.2f".formatted(test.messagesPerRequest()));
        rows.put("median latency", test -> "%,.0f ms".formatted(test.medianLatency()));
        rows.put("slowest latency", test -> "%,.0f ms".formatted(test.slowestLatency()));
        var table = Grid.of("Which tests are valid, and at what cost?", "the broadcast workload")
                .heads("test", List.copyOf(tests.keySet()));
        for (var row : rows.entrySet()) {
            var cells = tests.values().stream().map(row.getValue()).map(Grid.Cell::of).toList();
            table = table.row(row.getKey(), cells);
        }
        return table;
    }

    private static String verdict(LoadResult test) {
        if (test.verdict().equals("unknown")) return "? unknown";
        return test.isValid() ? "✓ yes" : "✗ no";
    }

    private static List<Operation> successful(String function, LoadResult test) {
        return test.history().operations().stream()
                .filter(operation -> operation.f().equals(function) && operation.isOk()).toList();
    }

    /** How long after its acknowledgement a read still missed this value, in milliseconds. */
    public static double missed(Operation add, LoadResult test) {
        return successful("read", test).stream().filter(read -> read.called() > add.returned())
                .filter(read -> !((List<?>) read.output()).contains(add.input()))
                .mapToDouble(read -> (read.calledAt() - add.returnedAt()) / 1e6).max().orElse(0);
    }

    /** The latency of every acknowledged value, and when the network was partitioned. */
    public static Chart latencyChart(LoadResult test) {
        var chart = chart("Which values were slow to spread?")
                .subtitle("one point per acknowledged value")
                .x("when the value was sent (s)").y("latency (ms)").yFrom(0).xFrom(0)
                .points("a value", successful("broadcast", test),
                        add -> add.calledAt() / 1e9, add -> missed(add, test));
        for (Event cut : test.trace().ofKind(Kind.CUT)) {
            chart = chart.mark(cut.time() / 1e9, "partition");
        }
        for (Event heal : test.trace().ofKind(Kind.HEAL)) {
            chart = chart.mark(heal.time() / 1e9, "healed");
        }
        return chart;
    }

    /** The percentage of 20 seeds for which this test's history is not linearizable. */
    public static double found(LoadTest test) {
        return 5.0 * IntStream.rangeClosed(1, 20)
                .filter(seed -> test.seed(seed).run().why().contains("not linear")).count();
    }

    /** How often this test finds the bug, for each number of keys and each rate. */
    public static Chart foundChart(LoadTest test, List<Integer> keys, List<Integer> rates) {
        var chart = chart("Which tests find the bug?")
                .subtitle("20 tests per bar, each with the same number of requests")
                .x("requests per second").y("tests that find the bug (%)").yFrom(0).yTo(100);
        for (int count : new TreeSet<>(keys)) {
            chart = chart.bars(count == 1 ? "1 key" : count + " keys", new LinkedHashSet<>(rates),
                    rate -> "" + rate, rate -> found(test.keys(count).rate(rate)));
        }
        return chart;
    }

    /** The measured attempts per call beside the formula, for these shares of lost messages. */
    public static Chart attemptsChart(DoubleUnaryOperator attempts, double... losses) {
        double[] shares = Arrays.stream(losses).sorted().toArray();
        double[] percent = Arrays.stream(shares).map(p -> 100 * p).toArray();
        double[] calculated = Arrays.stream(shares).map(p -> 1 / ((1 - p) * (1 - p))).toArray();
        return chart("Attempts per call, measured and calculated")
                .x("messages lost (%)").y("mean attempts per call").yFrom(1).xFrom(0)
                .points("measured", percent, Arrays.stream(shares).map(attempts).toArray())
                .paper("1/(1 − p)²", percent, calculated);
    }

    /** The sum that was acknowledged before this read began, minus the sum that it returned. */
    public static double behind(Operation read, LoadResult test) {
        long acknowledged = successful("add", test).stream()
                .filter(add -> add.returned() < read.called())
                .mapToLong(add -> (Long) add.input()).sum();
        return acknowledged - (Long) read.output();
    }

    /** How far each read of a counter is behind, for the test on each service. */
    public static Chart behindChart(Map<String, LoadResult> tests) {
        var chart = chart("How far each read is behind the acknowledged adds")
                .subtitle("one counter on each service; one point per read")
                .x("time (s)").y("acknowledged sum minus the sum read").xFrom(0);
        tests.forEach((service, test) -> chart.points(
                service + (test.isValid() ? " (valid)" : " (not valid)"), successful("read", test),
                read -> read.calledAt() / 1e9, read -> behind(read, test)));
        return chart;
    }
}
