package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static distsys.figures.SpannerFigures.inMs;

import distsys.Run;
import distsys.see.Chart;
import distsys.see.StateTimeline;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The pictures of "Spanner" that follow the clocks and safe times of replicas. */
public final class TrueTimeFigures {

    private TrueTimeFigures() {}

    /**
     * The true times of the steps of a leader's first commit, and its clock's ε and error, all in
     * µs.
     */
    public record Moments(long epsilon, long error, long chosen, long replicated, long waited,
            long replied) {

        /** The true time of the first such event at this node, or 0 if there is none. */
        public static long when(Run<?> run, int node, Kind kind, String type) {
            return run.trace().ofKind(kind, type).stream().filter(e -> e.node().index() == node)
                    .mapToLong(e -> e.time() / 1_000).findFirst().orElse(0);
        }

        /** The steps of this leader. It reads the fields epsilon and error. */
        public static Moments of(Run<?> run, int node) {
            long epsilon = NodeFields.number(run.node(node), "epsilon");
            long error = NodeFields.number(run.node(node), "error");
            long stamp = run.trace().ofKind(Kind.SEND, "Append").stream()
                    .filter(e -> e.node().index() == node)
                    .mapToLong(e -> e.message().number("stamp")).min()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "This needs a leader that has sent an Append"));
            long chosen = when(run, node, Kind.DELIVER, "Commit");
            long replied = when(run, node, Kind.SEND, "Committed");
            long passed = stamp - error + epsilon + 1;
            return new Moments(epsilon, error, chosen, when(run, node, Kind.DELIVER, "Stored"),
                    Math.clamp(passed, chosen, replied), replied);
        }

        /** The lower end of the leader's interval at this true time. */
        public long earliest(long time) {
            return time + error - epsilon;
        }

        private long latest(long time) {
            return time + error + epsilon;
        }

        /** The leader's interval at this true time, written in ms. */
        public String interval(long time) {
            return "[" + inMs(earliest(time)) + ", " + inMs(latest(time)) + "]";
        }
    }

    private static double[] millis(long... micros) {
        return Arrays.stream(micros).mapToDouble(time -> time / 1000.0).toArray();
    }

    /** Both leaders' TrueTime intervals against the true time. */
    public static Chart intervals(Run<?> run) {
        Moments a = Moments.of(run, 0);
        Moments b = Moments.of(run, 3);
        long from = a.chosen() - 3_000;
        long to = b.chosen() + 3_000;
        long sold = SpannerFigures.card(run);
        long paid = SpannerFigures.payment(run);
        long low = Collections.min(List.of(sold, paid, from, a.earliest(from), b.earliest(from)));
        long high = Collections.max(List.of(paid, to, a.latest(to), b.latest(to)));
        return chart(SpannerFigures.stamps(run))
                .subtitle("each band is a leader's TrueTime interval: "
                        + "its upper edge is latest, its lower edge is earliest")
                .x("true time (ms)").y("timestamp (ms)").yFrom(low / 1e3)
                .band("A1's interval", millis(from, to), millis(a.earliest(from), a.earliest(to)),
                        millis(a.latest(from), a.latest(to)))
                .band("B1's interval", millis(from, to), millis(b.earliest(from), b.earliest(to)),
                        millis(b.latest(from), b.latest(to)))
                .line("true time", millis(from, to), millis(from, to))
                .line("commit wait", millis(a.chosen(), a.waited()), millis(sold, sold))
                .label(a.chosen() / 1e3, sold / 1e3,
                        a.interval(a.chosen()) + ": A1 picks " + inMs(sold))
                .label(a.replied() / 1e3, sold / 1e3, a.interval(a.replied()) + ": A1 replies")
                .label(b.chosen() / 1e3, paid / 1e3,
                        b.interval(b.chosen()) + ": B1 picks " + inMs(paid))
                .yTo(high / 1e3);
    }

    /** The replication and the commit wait of Ann's purchase, which happen at the same time. */
    public static StateTimeline overlap(Run<?> run) {
        Moments a = Moments.of(run, 0);
        long paxos = a.replicated() - a.chosen();
        long wait = a.waited() - a.chosen();
        long whole = a.replied() - a.chosen();
        return run.timeline()
                .subtitle("Ann's purchase at leader A1; ε = " + inMs(a.epsilon()) + " ms")
                .between(ms(10), micros(Math.max(32_000, a.replied())))
                .title("Replication takes %s ms, the commit wait %s ms, and the commit %s ms"
                        .formatted(inMs(paxos), inMs(wait), inMs(whole)))
                .bar("Paxos", micros(a.chosen()), micros(a.chosen() + Math.max(0, paxos)),
                        "replication: " + inMs(paxos) + " ms")
                .bar("clock", micros(a.chosen()), micros(a.waited()),
                        "commit wait: " + inMs(wait) + " ms").tone("work", "replication")
                .mark(e -> e.type()
                        .equals("Committed"), "A1 replies to Ann after " + inMs(whole) + " ms");
    }

    /** Bob's read at the follower A3, and how that follower's safe time rises. */
    public static Chart followerRead(Run<?> run) {
        long asked = Moments.when(run, 2, Kind.DELIVER, "ReadAt");
        long answered = Moments.when(run, 2, Kind.SEND, "Found");
        long at = SpannerFigures.payment(run);
        var safe = new TreeMap<Double, Double>(Map.of(0.0, 0.0)); // by true time
        for (Event e : run.trace().ofKind(Kind.DELIVER, "Apply")) {
            if (e.node().index() == 2) safe.put(e.millis(), e.message().number("stamp") / 1e3);
        }
        double last = safe.lastEntry().getValue();
        double top = Math.max(last, at / 1e3) + 5;
        safe.put(Math.max(safe.lastKey(), answered / 1e3) + 10, last);
        String result = SpannerFigures.hasCard(run) ? "finds" : "misses";
        return chart("A3 holds Bob's read for %s ms, and %s the card"
                        .formatted(inMs(answered - asked), result))
                .subtitle("the safe time rises whenever the follower A3 applies a record")
                .x("true time (ms)").y("timestamp (ms)")
                .band("the read waits", millis(asked, answered), millis(0, 0),
                        new double[] {top, top})
                .steps("A3's safe time", safe.keySet().stream().mapToDouble(x -> x).toArray(),
                        safe.values().stream().mapToDouble(y -> y).toArray())
                .label(asked / 1e3, at / 1e3, "a read at " + inMs(at) + " arrives")
                .label(answered / 1e3, at / 1e3, "A3 answers");
    }

    /** How often node 1 polls, to a tenth of a second, and how long its first poll travels. */
    private static String polls(Run<?> run) {
        double[] sent = run.trace().ofKind(Kind.SEND).stream().filter(e -> e.node().index() == 1)
                .mapToDouble(Event::millis).toArray();
        double oneWay = run.trace().ofKind(Kind.DELIVER).getFirst().millis() - sent[0];
        String often = sent.length < 2 ? ""
                : " every " + inMs(100 * Math.round((sent[1] - sent[0]) / 100)) + " s";
        return "one poll" + often + "; " + inMs(1_000 * oneWay) + " ms each way";
    }

    /**
     * The interval of a clock that gains so many µs a second, from the probes earliest and latest.
     */
    public static Chart sawtooth(Run<?> run, int gain) {
        double[] at = Arrays.stream(run.series("latest").times()).skip(1).mapToDouble(t -> t / 1e9)
                .toArray();
        double[] low = run.series("earliest").values();
        double[] high = run.series("latest").values();
        double[] half = IntStream.rangeClosed(1, at.length)
                .mapToDouble(i -> (high[i] - low[i]) / 2).toArray();
        double[] truth = IntStream.rangeClosed(1, at.length)
                .mapToDouble(i -> 1_000 * at[i - 1] - (high[i] + low[i]) / 2).toArray();
        boolean inside = IntStream.range(0, at.length).allMatch(i -> Math.abs(truth[i]) < half[i]);
        var range = Arrays.stream(half).summaryStatistics();
        String title = "Between polls, ε grows from %.0f to %.0f ms, and the true time %s the "
                + "interval";
        String stays = inside ? "stays inside" : "leaves";
        double allowed = IntStream.range(1, at.length) // how fast ε grows, in µs a second
                .mapToDouble(i -> 1_000 * (half[i] - half[i - 1]) / (at[i] - at[i - 1]))
                .max().orElse(0);
        return chart(title.formatted(range.getMin(), range.getMax(), stays))
                .subtitle(polls(run) + "; the clock gains " + gain
                        + " µs a second, and we allow for " + Math.round(allowed))
                .x("time (s)").y("offset from the interval's midpoint (ms)").xFrom(0)
                .xTo(Math.ceil(at[at.length - 1]))
                .band("earliest to latest", at, Arrays.stream(half).map(e -> -e).toArray(), half)
                .line("true time", at, truth);
    }
}
