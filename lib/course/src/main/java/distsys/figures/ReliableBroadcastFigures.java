package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;
import static distsys.Lab.uniform;
import static distsys.Lab.workload;

import distsys.Cluster;
import distsys.LoadResult;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.broadcast.Overlay;
import distsys.algo.broadcast.Retrying;
import distsys.algo.broadcast.SimpleFlood;
import distsys.algo.broadcast.Spread;
import distsys.algo.broadcast.Talk.Read;
import distsys.algo.broadcast.Teller;
import distsys.algo.broadcast.Teller.Telling;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.see.Chart;
import distsys.see.Grid;
import distsys.see.Matrix;
import distsys.see.Showpiece;
import distsys.see.SpaceTime;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Operation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The pictures of "Broadcast when the network breaks". */
public final class ReliableBroadcastFigures {

    /** The 5 × 5 grid on which repairs are measured. */
    public static final Overlay GRID = Overlay.grid(25);

    private ReliableBroadcastFigures() {}

    /** Two nodes flood, and Ann's 7 meets a short partition. Bob reads after it has healed. */
    public static Run<Node<?>> shortPartition() {
        return cluster(2, SimpleFlood::new)
                .with(1, () -> new Teller(Overlay.line(2), 0, 2, new Telling(ms(200), 0, 7)))
                .names("n0", "n1", "Ann").client("Bob", bob -> {
                    bob.pause(ms(550));
                    bob.call(bob.node(1), new Read(1), seconds(1));
                }).latency(constant(ms(50))).partition(ms(180), ms(480), 0, 2).run();
    }

    /** The diagram of that run. */
    public static SpaceTime sevenNeverArrives() {
        return shortPartition().spaceTime().rows("Ann", "n0", "n1", "Bob").withoutFields()
                .follow("7").between(ms(150), ms(680))
                .without(e -> Set.of("Now", "Wake").contains(e.type()))
                .violation(e -> e.is(Kind.DELIVER, "ReadOk"), "still no 7")
                .labelling(MessageText::type)
                .title("The network is back, but Ann's 7 never reaches n1");
    }

    /** How many values each node reports in its last read, in ascending order. */
    public static List<Integer> finalCounts(LoadResult result) {
        var reads = result.history().operations().stream()
                .filter(o -> o.f().equals("read") && o.output() instanceof List).toList();
        long last = reads.stream().mapToLong(Operation::calledAt).max().orElse(0);
        return reads.stream().filter(read -> read.calledAt() > last - seconds(1).toNanos())
                .map(read -> ((List<?>) read.output()).size()).sorted().toList();
    }

    /** A value is lost once, and sent again. */
    public static Sketch oneRetry() {
        return sketch("Each node is responsible for a value until the next one acknowledges it",
                        "n0", "n1", "n2")
                .arrow("n0", "n1", "value 7", "n0 passes the value on.")
                .arrow("n1", "n0", "I have it", "n1 acknowledges it, and takes over.")
                .lostArrow("n1", "n2", "value 7", "n1 passes the value on, and sets a timer.")
                .arrow("n1", "n2", "value 7 again",
                        "The timer goes off, and n1 has heard nothing, so it retries.")
                .arrow("n2", "n1", "I have it", "n2 acknowledges the value, and the retries end.")
                .follow("7").mark("n1", "n1 owes n2 the 7 until step 5");
    }

    /** A cluster whose client gives 7 to n0. */
    public static Cluster<Node<?>> oneValue(Overlay overlay, Supplier<? extends Node<?>> node) {
        int size = overlay.size();
        String[] names = IntStream.rangeClosed(0, size).mapToObj(i -> i < size ? "n" + i : "client")
                .toArray(String[]::new);
        return cluster(size, node)
                .with(1, () -> new Teller(overlay, 0, size, new Telling(ms(300), 0, 7)))
                .names(names).latency(constant(ms(50))).events(20_000);
    }

    /** One value on a line of three, whose link from n1 to n2 fails for a while. */
    public static Run<Node<?>> lineWithOutage(Supplier<? extends Node<?>> node, Duration length) {
        var outage = new Fault.Cut(ms(400), ms(400).plus(length), List.of(1), List.of(2), true);
        return oneValue(Overlay.line(3), node).fault(outage).run(seconds(5));
    }

    /** Whether the value reaches all three nodes of that line. */
    public static boolean reachesAll(Run<?> run) {
        return Spread.of(run.trace(), 3).complete().isPositive();
    }

    /** From 5 s on, the grid's first 12 nodes and their client, node 25, are cut off. */
    static Cluster<Node<?>> westCutOff(Cluster<Node<?>> grid, Duration length) {
        int[] west = IntStream.concat(IntStream.range(0, 12), IntStream.of(25)).toArray();
        return grid.partition(seconds(5), length.plusSeconds(5), west);
    }

    /** One value is sent before a partition of this length, and one on each side during it. */
    public static Spread threeValues(Supplier<? extends Node<?>> node, Duration length) {
        var grid = cluster(25, node)
                .with(1, () -> new Teller(GRID, 0, 12,
                        new Telling(seconds(3), 0, 1), new Telling(seconds(9), 6, 3)))
                .with(1, () -> new Teller(GRID, 12, 25, new Telling(seconds(7), 20, 2)))
                .latency(constant(ms(100)));
        var run = westCutOff(grid, length).run(length.plusSeconds(20)).orThrow();
        return Spread.of(run.trace(), 25);
    }

    /** The seconds from the healing until all earlier values are everywhere, or else infinity. */
    public static double timeToHeal(Spread spread, Duration healed) {
        if (!spread.lost().isEmpty()) return Double.POSITIVE_INFINITY;
        return spread.values().stream().filter(value -> spread.told(value).compareTo(healed) < 0)
                .mapToDouble(value -> spread.everywhere(value).minus(healed).toMillis() / 1e3)
                .reduce(0, Math::max);
    }

    /** How far each of the three values has spread, over time. */
    public static Chart healing(Supplier<? extends Node<?>> node, Duration length) {
        Spread spread = threeValues(node, length);
        double healed = 5 + length.toMillis() / 1e3;
        double needed = timeToHeal(spread, length.plusSeconds(5));
        boolean isComplete = Double.isFinite(needed);
        double end = healed + (isComplete ? Math.max(5, needed + 1) : 15);
        double[] times = IntStream.rangeClosed(0, 400).mapToDouble(i -> i * end / 400).toArray();
        String title = isComplete
                ? "The last node catches up %.1f s after the partition heals".formatted(needed)
                : "Values are still missing 15 s after the partition has healed";
        var chart = chart(title).subtitle("three values on a 5 × 5 grid, 100 ms per hop")
                .x("time (s)").y("nodes that have the value (%)").yFrom(0).yTo(100)
                .mark(5, "partition").mark(healed, "healed");
        var labels = List.of("sent at 3 s", "sent at 7 s, east", "sent at 9 s, west");
        for (int value : spread.values()) {
            chart.line(labels.get(value - 1), times,
                    time -> 100 * spread.share(value, ms(Math.round(1_000 * time))));
        }
        return chart;
    }

    /** The prediction's option for a ten-second partition or, if none fits, the measurement. */
    public static String howSoon(Supplier<? extends Node<?>> node) {
        double needed = timeToHeal(threeValues(node, seconds(10)), seconds(15));
        if (Double.isInfinite(needed)) return "values are still missing after 15 s";
        if (needed == 0) return "immediately";
        if (needed <= 2) return "within 2 s";
        if (Math.abs(needed - 10) <= 2) return "about 10 s, as long as the partition lasted";
        return "after %.1f s".formatted(needed);
    }

    /** The seconds at which a node sends to its dead neighbour, if its wait doubles up to a cap. */
    public static double[] attempts(Duration first, Duration cap) {
        var run = cluster(2, () -> new Retrying(first, cap.compareTo(first) < 0 ? first : cap))
                .with(1, () -> new Teller(Overlay.line(2), 0, 2, new Telling(seconds(2), 0, 7)))
                .crash(1, seconds(1)).run(seconds(60));
        return run.trace().ofKind(Kind.SEND, "Gossip").stream().mapToDouble(e -> e.time() / 1e9)
                .toArray();
    }

    /** The waits between those attempts: without back-off, with this cap, and without a cap. */
    public static Chart backOff(Duration first, Duration cap) {
        var caps = new LinkedHashMap<String, Duration>();
        caps.put("no back-off", first);
        caps.put("doubling, cap " + cap.toSeconds() + " s", cap);
        caps.put("doubling, no cap", seconds(3_600));
        var chart = chart("The longer the waits may grow, "
                        + "the fewer messages a dead neighbour costs")
                .x("time since the first attempt (s)").y("wait before this retry (s)").yFrom(0);
        caps.forEach((label, longest) -> {
            double[] sent = attempts(first, longest);
            var retries = IntStream.range(1, sent.length).boxed().toList();
            chart.points(label, retries, i -> sent[i] - sent[0], i -> sent[i] - sent[i - 1])
                    .number(label, sent.length + " messages");
        });
        return chart;
    }

    /** One node asks another what it has missed. */
    public static Sketch oneDigest() {
        return sketch("A node says what it has, and gets back what it lacks", "n1", "n0")
                .things("7 8 9").holds("n1", "8").holds("n0", "7 8 9")
                .arrow("n1", "n0", "Digest(8)",
                        "n1 picks n0 as its partner, and lists the values that it has.")
                .arrow("n0", "n1", "Gossip(7, 9)",
                        "n0 compares the list with its own set, and sends the rest.")
                .mark("Gossip(7, 9)", "just the gaps, and no list of debts");
    }

    /** The grid, with a client on each side that sends 40 values in the first 16 s. */
    static Cluster<Node<?>> busyGrid(Supplier<? extends Node<?>> node) {
        return cluster(25, node)
                .with(1, () -> Teller.steady(GRID, 0, 12, ms(400), 0, 40))
                .with(1, () -> Teller.steady(GRID, 12, 25, ms(400), 1_000, 40))
                .latency(uniform(ms(50), ms(100)));
    }

    /** How a method spreads 80 values on a healthy network, and with a ten-second partition. */
    public record Repair(String name, Spread healthy, Spread parted) {}

    /** Measures both runs of a method. */
    public static Repair repair(String name, Supplier<? extends Node<?>> node) {
        var grid = busyGrid(node).withoutFields();
        var healthy = grid.run(seconds(40)).orThrow();
        var parted = westCutOff(grid, seconds(10)).run(seconds(40)).orThrow();
        return new Repair(name, Spread.of(healthy.trace(), 25), Spread.of(parted.trace(), 25));
    }

    /** The traffic of each method on a healthy network, and its time to heal. */
    public static Grid repairTable(List<Repair> repairs) {
        var table = Grid.of("What does each repair cost?",
                        "runs of 40 s, with 80 values in the first 16 s; "
                                + "5 × 5 grid, 50–100 ms per hop")
                .heads("method",
                        List.of("messages per value", "characters per value", "time to heal"));
        for (Repair repair : repairs) {
            int lost = repair.parted().lost().size();
            String healing = lost > 0
                    ? "never: " + lost + " values lost"
                    : "%.1f s".formatted(timeToHeal(repair.parted(), seconds(15)));
            var cells = Stream.of("%.0f".formatted(repair.healthy().messages() / 80.0),
                    "%,.0f".formatted(repair.healthy().bytes() / 80.0), healing);
            table = table.row(repair.name(), cells.map(Grid.Cell::of).toList());
        }
        return table;
    }

    /** A design's results in challenge 3c, under the load of 3d, and with a partition as well. */
    public record Entrant(String name, LoadResult small, LoadResult large,
                          LoadResult largeParted) {}

    /** Runs the three tests of a design. */
    public static Entrant enter(String name, Supplier<? extends Node<?>> node) {
        var small = workload("broadcast", node).nodes(5).rate(10);
        var large = workload("broadcast", node).nodes(25).rate(100).latency(ms(100))
                .topology("tree4");
        return new Entrant(name, small.nemesis(seconds(10), "partition").run(), large.run(),
                large.nemesis(seconds(10), "partition").run());
    }

    /** Whether a test is valid, and below these messages per request and latencies in ms. */
    public static boolean meets(LoadResult result, double messages, double median, double maximum) {
        return result.isValid() && result.messagesPerRequest() < messages
                && result.medianLatency() < median && result.slowestLatency() < maximum;
    }

    private static String costs(LoadResult result) {
        return "%.1f · %.0f ms · %.0f ms".formatted(
                result.messagesPerRequest(), result.medianLatency(), result.slowestLatency());
    }

    private static String losses(LoadResult result) {
        if (result.isValid()) return "nothing lost";
        return (int) result.number("workload", "lost-count") + " lost";
    }

    /** The designs, and the challenges that they meet. */
    public static Matrix scoreboard(List<Entrant> entrants) {
        var table = Matrix.of("Which design meets which challenge?", "design")
                .subtitle("3d: messages per request · median · maximum latency");
        for (Entrant entrant : entrants) {
            String name = entrant.name();
            LoadResult large = entrant.large();
            LoadResult parted = entrant.largeParted();
            boolean isFrugal = meets(large, 20, 1_000, 2_000);
            table.cell(name, "3c", entrant.small().isValid(), losses(entrant.small()))
                    .cell(name, "3d", meets(large, 30, 400, 600), costs(large))
                    .cell(name, "3e", isFrugal, isFrugal ? "met" : "missed")
                    .cell(name, "25 nodes and a partition", parted.isValid(), losses(parted));
        }
        return table;
    }

    /** Three values on five nodes, with a partition from 1 s to 3 s. */
    public static Run<Node<?>> smallStory(Supplier<? extends Node<?>> node) {
        var five = Overlay.grid(5);
        return cluster(5, node)
                .with(1, () -> new Teller(five, 0, 2,
                        new Telling(ms(300), 0, 1), new Telling(ms(1_400), 1, 2)))
                .with(1, () -> new Teller(five, 2, 5, new Telling(ms(1_700), 4, 3)))
                .names("n0", "n1", "n2", "n3", "n4", "west", "east")
                .latency(uniform(ms(10), ms(40))).partition(seconds(1), seconds(3), 0, 1, 5)
                .seed(4).run(seconds(6));
    }

    /** Tests the node, and adds the results to the page. */
    public static Showpiece withResults(Showpiece page, Supplier<? extends Node<?>> node) {
        var story = smallStory(node);
        int everywhere = 3 - Spread.of(story.trace(), 5).lost().size();
        return withTargets(page, enter("mine", node))
                .words("How it was measured", """
                        In virtual time, seed 1. 3c: 5 nodes, 10 requests a second for 20 s, with \
                        a partition from 10 s to 20 s. 3d and 3e: 25 nodes, 100 ms per hop, 100 \
                        requests a second, half of them reads. The last target adds a partition \
                        to that run.""")
                .chart(healing(node, seconds(10)))
                .run(story.spaceTime().withArguments().withFields()
                        .between(seconds(1), seconds(6)).byStep()
                        .subtitle("seed 4; value 1 was broadcast before the partition")
                        .title("A partition from 1 s to 3 s: by 6 s, " + everywhere
                                + " of 3 values have reached every node"));
    }

    private static Showpiece withTargets(Showpiece page, Entrant entrant) {
        LoadResult large = entrant.large();
        return page
                .target("3c", "values in a partition", losses(entrant.small()),
                        "none may be lost", entrant.small().isValid())
                .target("3d", "messages per request", "%.1f".formatted(large.messagesPerRequest()),
                        "below 30", large.messagesPerRequest() < 30)
                .target("3d", "median latency", "%.0f ms".formatted(large.medianLatency()),
                        "below 400 ms", large.medianLatency() < 400)
                .target("3d", "maximum latency", "%.0f ms".formatted(large.slowestLatency()),
                        "below 600 ms", large.slowestLatency() < 600)
                .target("3e", "messages · median · maximum", costs(large),
                        "below 20 · 1 s · 2 s", meets(large, 20, 1_000, 2_000))
                .target("3d with a partition", "values", losses(entrant.largeParted()),
                        "none may be lost", entrant.largeParted().isValid());
    }
}
