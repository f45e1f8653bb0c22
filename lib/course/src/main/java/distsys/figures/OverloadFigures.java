package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;

import distsys.Run;
import distsys.Sketch;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.Chart;
import distsys.see.Queues;
import distsys.see.StateGraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The pictures of "Overload and metastable failure". */
public final class OverloadFigures {

    private OverloadFigures() {}

    /** Makes requests at even intervals, and counts queries and replies. */
    public abstract static class LoadGenerator extends Node<Object> {

        record Arrival() {}

        private int demand;
        private int requests;
        private int sent;
        private int replies;
        private int inTime;
        /** Whether the intervals are random instead. */
        private transient boolean atRandom;
        /** The demand in each second; empty if it never changes. */
        private transient int[] demands = {};
        /** In milliseconds, and only of requests that come at random. */
        private final transient List<Double> latencies = new ArrayList<>();
        /** When each of their unanswered queries was sent. */
        private final transient Map<Object, Duration> sentAt = new HashMap<>();

        /** @param demand in requests per second */
        protected LoadGenerator(int demand) {
            this.demand = demand;
        }

        /** Sends a query for this request. Attempts count from 1. */
        protected abstract void ask(int request, int attempt);

        /** Sends the query, and counts it. */
        protected void sendToDatabase(Object query) {
            send(peers().getFirst(), query);
            sent++;
            if (atRandom) sentAt.put(query, now());
        }

        /** Counts the reply to this query, which has this deadline. */
        protected void countReply(Object query, Duration deadline) {
            replies++;
            if (now().compareTo(deadline) < 0) inTime++;
            Duration asked = sentAt.remove(query);
            if (asked != null) latencies.add(now().minus(asked).toNanos() / 1e6);
        }

        /** How many requests the users have made. */
        public int requests() {
            return requests;
        }

        /** How many queries were sent, with retries. */
        public int sent() {
            return sent;
        }

        /** How many replies have arrived. */
        public int replies() {
            return replies;
        }

        /** How many replies have arrived before their deadline. */
        public int inTime() {
            return inTime;
        }

        @Override protected void start() {
            after(ms(0), new Arrival());
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (!(msg instanceof Arrival)) return;
            if (demands.length > 0) {
                demand = demands[(int) Math.min(now().toSeconds(), demands.length - 1)];
            }
            requests++;
            ask(requests, 1);
            after(gap(), msg);
        }

        private Duration gap() {
            if (!atRandom) return seconds(1).dividedBy(demand);
            return micros((long) (-1e6 * StrictMath.log(1 - random().nextDouble()) / demand));
        }
    }

    /** The median and the 99th percentile, in milliseconds, of queries that arrive at random. */
    public static double[] p50AndP99(Supplier<LoadGenerator> users,
            Supplier<? extends Node<?>> database) {
        Supplier<LoadGenerator> randomUsers = () -> {
            LoadGenerator node = users.get();
            node.atRandom = true;
            return node;
        };
        var run = cluster(1, randomUsers).with(1, database).latency(constant(ms(1)))
                .withoutFields().keeping(1).run(seconds(15));
        var sorted = ((LoadGenerator) run.node(0)).latencies.stream().sorted().toList();
        return new double[] {sorted.get(sorted.size() / 2), sorted.get(sorted.size() * 99 / 100)};
    }

    /** The median and the 99th percentile at each demand, for queries that arrive at random. */
    public static Chart latencyAt(List<Integer> demands, IntFunction<LoadGenerator> users,
            Supplier<? extends Node<?>> database) {
        var xs = demands.stream().sorted().distinct().toList();
        var points = xs.stream().map(x -> p50AndP99(() -> users.apply(x), database)).toList();
        var medians = points.stream().map(point -> point[0]).toList();
        var tails = points.stream().map(point -> point[1]).toList();
        String title = "99%% of replies come within %.0f ms at a demand of %d, "
                + "and within %.0f ms at %d";
        return chart(title.formatted(tails.getFirst(), xs.getFirst(),
                        tails.getLast(), xs.getLast()))
                .subtitle("queries arrive at random, for 15 s per point")
                .x("demand (requests per second)").y("latency of a query (ms)")
                .line("p99", xs, tails).line("p50 (median)", xs, medians).yFrom(0);
    }

    /** A run whose network fails at 3 s, and the second at which it is repaired. */
    public record Outage(Run<?> run, double repairedAt) {

        /** The "requests", "queries sent", "replies" or "replies in time" of each second. */
        public double[] perSecond(String count) {
            double[] totals = run.series(count).values();
            return IntStream.range(0, totals.length)
                    .mapToDouble(i -> totals[i] - (i == 0 ? 0 : totals[i - 1])).toArray();
        }

        /** That count in the last second. */
        public long atEnd(String count) {
            return Math.round(Arrays.stream(perSecond(count)).reduce(0, (_, last) -> last));
        }

        /** All three counts, second by second. */
        public Chart traffic(String title) {
            double[] edges = IntStream.rangeClosed(0, perSecond("replies").length)
                    .asDoubleStream().toArray();
            var chart = chart(title)
                    .subtitle("the network holds queries back for %,.0f ms"
                            .formatted(1000 * (repairedAt - 3)))
                    .x("time (s)").y("per second").yFrom(0)
                    .mark(3, "network fails").mark(repairedAt, "repaired");
            for (String count : List.of("queries sent", "replies", "replies in time")) {
                chart.steps(count, edges, perSecond(count));
            }
            if (atEnd("replies in time") > 0) return chart;
            return chart.label(edges.length - 2, 0, "the site is still down");
        }
    }

    /** A run of this length, in which the network holds queries back from 3 s on. */
    public static Outage site(Supplier<LoadGenerator> web, Supplier<? extends Node<?>> database,
            Duration outage, Duration length) {
        var site = cluster(1, web).with(1, database).latency(constant(ms(1)))
                .withoutFields().keeping(1).events(5_000_000)
                .probe("requests", seconds(1), nodes -> webOf(nodes).requests)
                .probe("queries sent", seconds(1), nodes -> webOf(nodes).sent)
                .probe("replies", seconds(1), nodes -> webOf(nodes).replies)
                .probe("replies in time", seconds(1), nodes -> webOf(nodes).inTime);
        if (outage.isPositive()) {
            site = site.fault(
                    new Fault.Clog(seconds(3), outage.plusSeconds(3), List.of(0), List.of(1)));
        }
        return new Outage(site.run(length.plusMillis(1)).orThrow(), 3 + outage.toMillis() / 1e3);
    }

    private static LoadGenerator webOf(List<?> nodes) {
        return (LoadGenerator) nodes.getFirst();
    }

    /** An outage of this length, and the 10 s after its repair. */
    public static Outage outageOf(Duration outage, Supplier<LoadGenerator> web,
            Supplier<? extends Node<?>> database) {
        return site(web, database, outage, outage.plusSeconds(13));
    }

    /** The shortest option of the prediction after which goodput is gone, and the queue grows. */
    public static String shortestFatalOutage(Supplier<LoadGenerator> web,
            Supplier<? extends Node<?>> database) {
        for (int millis : List.of(100, 1050, 3000, 8000)) {
            var outage = outageOf(ms(millis), web, database);
            boolean drains = outage.atEnd("queries sent") < outage.atEnd("replies");
            if (drains || outage.atEnd("replies in time") > 0) continue;
            return millis == 100 ? "about 0.1 s" : "about " + millis / 1000 + " s";
        }
        return "none of these";
    }

    /** One request in an overloaded system. */
    public static Sketch oneDoomedRequest() {
        return sketch("Two queries, two replies, and the user still sees an error",
                        "users", "web", "database")
                .icon("users", "person")
                .holds("database", "over 2 s of queued work")
                .arrow("users", "web", "request",
                        "Requests keep arriving, however slow the site is.")
                .arrow("web", "database", "query", "The query joins the end of a long queue.")
                .arrow("web", "database", "retry", "After 1 s the web server times out and "
                        + "retries. The first query is still queued.")
                .arrow("web", "users", "error", "The retry times out too.")
                .arrow("database", "web", "late replies", "The database executes both queries. "
                        + "The web server has stopped waiting for them.");
    }

    /** The goodput at the end of each step of one run, up through these demands and back. */
    public static double[] upAndDown(IntFunction<LoadGenerator> web,
            Supplier<? extends Node<?>> database, int... demands) {
        int top = demands.length - 1;
        var bySecond = new ArrayList<Integer>();
        var lastSeconds = new ArrayList<Integer>();
        for (int step = 0; step <= 2 * top; step++) {
            int length = step < top ? 2 : 7;
            bySecond.addAll(Collections.nCopies(length, demands[Math.min(step, 2 * top - step)]));
            lastSeconds.add(bySecond.size() - 1);
        }
        Supplier<LoadGenerator> changing = () -> {
            LoadGenerator node = web.apply(demands[0]);
            node.demands = bySecond.stream().mapToInt(Integer::intValue).toArray();
            return node;
        };
        double[] goodput = site(changing, database, ms(0), seconds(bySecond.size()))
                .perSecond("replies in time");
        return lastSeconds.stream().mapToDouble(second -> goodput[second]).toArray();
    }

    /**
     * Two steps on either side of a collapse are joined by a cliff at the capacity: a slope would
     * suggest goodputs that cannot last.
     */
    private static Chart rising(Chart chart, double[] demands, double[] goodput, int capacity) {
        var xs = DoubleStream.builder();
        var ys = DoubleStream.builder();
        for (int i = 0; i < demands.length; i++) {
            boolean passesCapacity = i > 0 && demands[i - 1] <= capacity && demands[i] > capacity;
            if (passesCapacity && goodput[i - 1] > 0 && goodput[i] == 0) {
                xs.add(capacity).add(capacity);
                ys.add(capacity).add(0);
                chart.label(capacity, capacity / 2.0, "↓ collapses");
            }
            xs.add(demands[i]);
            ys.add(goodput[i]);
        }
        return chart.line("demand rising →", xs.build().toArray(), ys.build().toArray());
    }

    /** The chart of {@link #upAndDown}, beside the limits that capacity and attempts predict. */
    public static Chart loop(IntFunction<LoadGenerator> web, Supplier<? extends Node<?>> database,
            List<Integer> demands, int capacity, int attempts) {
        int[] sorted = demands.stream().mapToInt(Integer::intValue).sorted().distinct().toArray();
        double[] xs = IntStream.of(sorted).asDoubleStream().toArray();
        double[] goodput = upAndDown(web, database, sorted);
        double[] down = IntStream.range(0, xs.length)
                .mapToDouble(i -> goodput[goodput.length - 1 - i]).toArray();
        var chart = chart("Goodput on the way up, and on the way down")
                .x("demand (requests per second)").y("goodput (per second)").yFrom(0)
                .subtitle("one run without faults; the last second of each step, which lasts 2 s "
                        + "on the way up and 7 s from the top on");
        for (int i = 1; i < xs.length; i++) {
            if (down[i] == 0 && down[i - 1] > 0) {
                chart.label((xs[i - 1] + xs[i]) / 2, down[i - 1] / 2, "↑ recovers");
            }
        }
        chart = rising(chart, xs, goodput, capacity).line("← demand falling", xs, down);
        if (retries(web, database)) chart.paperAt("hidden capacity", (double) capacity / attempts);
        return chart.paperAt("advertised capacity", capacity);
    }

    /** Whether the web server sends a request again during a long outage. */
    private static boolean retries(IntFunction<LoadGenerator> web,
            Supplier<? extends Node<?>> database) {
        var node = webOf(outageOf(seconds(60), () -> web.apply(1), database).run().nodes());
        return node.sent > node.requests;
    }

    /** The writes that each number of clients attempts, with a line for each kind of backoff. */
    public static <B extends Enum<B>> Chart contention(List<Integer> clients, B[] backoffs,
            BiFunction<Integer, B, Run<?>> contend) {
        var sizes = clients.stream().sorted().distinct().toList();
        var chart = chart("Writes attempted until every client has succeeded")
                .x("contending clients").y("writes attempted").yFrom(0);
        for (B backoff : backoffs) {
            var runs = sizes.stream().<Run<?>>map(size -> contend.apply(size, backoff)).toList();
            String name = backoff.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            Run<?> last = runs.getLast();
            chart.line(name, sizes, runs.stream().map(run -> run.sent("Write")).toList())
                    .number(name, "%,d in %.1f s"
                            .formatted(last.sent("Write"), last.trace().end() / 1e9));
        }
        return chart;
    }

    /** The database's queue in the small version of the storm. */
    public static Queues queueOf(Run<?> run) {
        return run.queues("queue").expires("{query.deadline}").retry("{query.attempt}")
                .at(ms(10_900)).upTo(36);
    }

    /** The states of a circuit breaker. */
    public static StateGraph<String> circuitBreaker() {
        return StateGraph.from("closed", OverloadFigures::breakerSteps).label(state -> state)
                .title("A circuit breaker must find its way back")
                .subtitle("as in an electric circuit, calls flow while it is closed");
    }

    private static Map<String, String> breakerSteps(String state) {
        return new TreeMap<>(switch (state) {
            case "closed" -> Map.of("many failures", "open");
            case "open" -> Map.of("after a pause", "half-open");
            default -> Map.of("trials succeed", "closed", "a trial fails", "open");
        });
    }
}
