package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;

import distsys.Cluster;
import distsys.ClusterView;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.gossip.Database;
import distsys.algo.gossip.Exchange;
import distsys.algo.gossip.Reconciliation;
import distsys.algo.gossip.Rumour;
import distsys.algo.raft.Options;
import distsys.algo.raft.Raft;
import distsys.algo.raft.RaftClient;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.Chart;
import distsys.see.Shown;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Span;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The pictures of "Epidemics". */
public final class EpidemicFigures {

    private static final String KNOWS = "{knows?has heard:has not heard}";

    private EpidemicFigures() {}

    /** A run in which a thousand nodes push one piece of news. */
    public static Run<Rumour> outbreak() {
        return cluster(1_000, Rumour::new).withoutFields().run(seconds(24));
    }

    /** That run, with one dot per node. */
    public static Shown newsSpreads() {
        var run = outbreak();
        return run.population("{hot?has heard:has not heard}")
                .subtitle("once a second, each node that has heard it tells a random node")
                .title("News from one node reaches all 1,000 in about %d seconds"
                        .formatted(Rumour.lastCycle(run.nodes())));
    }

    /** Crashes the last of n nodes at the start, but never the first. */
    public static List<Fault.Crash> crashLast(int count, int n) {
        return IntStream.range(Math.max(1, n - count), n)
                .mapToObj(i -> new Fault.Crash(ms(1), null, i)).toList();
    }

    /** Whom direct mail and gossip reach. It reads the field knows. */
    public static Shown showWhoHears(Run<?> mail, Run<?> gossip) {
        return mail.population(KNOWS, seconds(1))
                .beside(gossip.population(KNOWS, seconds(1)), "Direct mail", "Gossip")
                .title("Which method gets the news to every running node?");
    }

    /** The different strings that the nodes hold in their field value at the end, sorted. */
    public static List<String> finalValues(Run<?> run) {
        return NodeFields.texts(run.nodes(), "value").map(quoted -> quoted.replace("\"", ""))
                .distinct().sorted().toList();
    }

    private static String ending(Run<?> run) {
        var values = finalValues(run);
        if (values.size() != 1) return "At the end, the nodes disagree: " + values;
        return "At the end, every node holds “" + values.getFirst() + "”";
    }

    /** Points at the first node that has held tea, and then takes the value afterTea. */
    private static Shown showValues(Run<?> run, String rival, String afterTea, String callout) {
        var picture = run.timeline().states("{value} v{version.number}").follow("tea", rival)
                .title(ending(run))
                .subtitle("each node's value over time; v1 means version number 1");
        var hasHeldTea = new HashSet<NodeId>();
        for (Span span : run.spans("value")) {
            if (span.is(afterTea) && hasHeldTea.contains(span.node())) {
                return picture.violation(
                        e -> span.node().equals(e.node()) && e.time() == span.from().toNanos(),
                        callout);
            }
            if (span.is("tea")) hasHeldTea.add(span.node());
        }
        return picture;
    }

    /** Each node's value over time, with a callout if the initial value replaces tea. */
    public static Shown showWrites(Run<?> run) {
        return showValues(run, "milk", "none", "an old value wipes out tea");
    }

    /** The same, with a callout if tea comes back. */
    public static Shown showDeletion(Run<?> run) {
        return showValues(run, "deleted", "tea", "the deleted value is back");
    }

    /** The same, with a callout if coffee replaces tea. */
    public static Shown showConflict(Run<?> run) {
        return showValues(run, "coffee", "coffee", "Ann's acknowledged write is overwritten");
    }

    /**
     * The number of infected nodes, by round. No messages are simulated, and all calls see the
     * state at the start of their round.
     */
    private static double[] spread(Exchange how, int n, int seed) {
        var dice = Keyed.stream(seed, n, 0);
        var infected = new BitSet();
        infected.set(0);
        var counts = DoubleStream.builder().add(infected.cardinality());
        while (infected.cardinality() < n) {
            var before = (BitSet) infected.clone();
            for (int caller = 0; caller < n; caller++) {
                int partner = (caller + 1 + dice.nextInt(n - 1)) % n;
                if (how.pushes() && before.get(caller)) infected.set(partner);
                if (how.pulls() && before.get(partner)) infected.set(caller);
            }
            counts.add(infected.cardinality());
        }
        return counts.build().toArray();
    }

    private static String nameOf(Exchange how) {
        return how.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The mean number of rounds until all n nodes have an update. */
    public static double rounds(Exchange how, int n) {
        return IntStream.rangeClosed(1, n > 1_000 ? 8 : 40)
                .map(seed -> spread(how, n, seed).length - 1).average().orElseThrow();
    }

    /** That mean for push, pull and push-pull, by the size of the cluster. */
    public static Chart measureRounds(double... sizes) {
        var chart = chart("How many rounds does an update need to reach every node?")
                .subtitle("means of 40 runs (8 runs for more than 1,000 nodes)")
                .x("nodes").logX().y("rounds").yFrom(0);
        for (var how : Exchange.values()) {
            double[] means = Arrays.stream(sizes).map(n -> rounds(how, (int) n)).toArray();
            chart.line(nameOf(how), sizes, means);
            if (how != Exchange.PUSH) continue;
            for (int i = 0; i < sizes.length; i++) {
                chart.label(sizes[i], means[i], Math.round(means[i]) + " rounds");
            }
        }
        return chart;
    }

    /** The option of the prediction that is closest to this number of rounds. */
    public static String closestOption(double rounds) {
        return Guesses.nearest(rounds, Map.of(180, "180", 36, "36", 24, "24", 18, "18"));
    }

    /** One update reaches a site by push, and another by pull. */
    public static Sketch pushThenPull() {
        return sketch("One update reaches B by push, and C by pull", "client", "A B C")
                .icon("client", "person")
                .subtitle("every site has its own copy; at first, all hold milk with timestamp 3")
                .role("A B C", "site")
                .arrow("client", "A", "Write(tea)",
                        "A client writes at any site. A stores tea, with its clock's time: 8.")
                .arrow("A", "client", "WriteOk", "A acknowledges without asking any other site.")
                .arrow("A", "B", "Call(tea, 8)", "In its next round, A happens to call B. "
                        + "As 8 is greater than 3, B takes tea: a push.")
                .arrow("C", "B", "Call(milk, 3)",
                        "C happens to call B too. As 3 is less than 8, B keeps tea.")
                .arrow("B", "C", "Reply(tea, 8)",
                        "B sends its newer value back, and C takes it: a pull.");
    }

    /** The pushes and pulls of a run, call by call. */
    public static ClusterView exchanges(Run<?> run) {
        return run.view().colour("value").rows().timers("Round").routine("Call none")
                .follow("tea", "coffee").title(ending(run))
                .label("Call none", "Call").label("Call", "push {value}")
                .label("Reply", "pull {value}").label("Write", "write {value}")
                .note("Write", "The client writes {value} at one site.")
                .note("Call none", "A site with no value calls a random partner.")
                .note("Call", "A site offers {value} to a random partner.")
                .note("Reply", "A site that called gets {value} in the reply.");
    }

    /** Numbers a chart's values, from 0. */
    public static double[] steps(double[] ys) {
        return IntStream.range(0, ys.length).asDoubleStream().toArray();
    }

    /** The infected sites by round, in one run of each method. */
    public static Chart curves(int n) {
        var chart = chart("One update spreads among %,d sites".formatted(n))
                .subtitle("each line ends when every site has the update")
                .x("round").xFrom(0).xTo(26).y("infected sites").logY();
        for (var how : Exchange.values()) {
            double[] infected = spread(how, n, 1);
            chart.line(nameOf(how), steps(infected), infected);
        }
        return chart;
    }

    /** A site that only pushes or only pulls. */
    private static final class Caller extends Node<String> {

        private final boolean pulls;
        private boolean knows = id().index() == 0;
        /** At the start of this round. */
        private boolean knew;

        Caller(boolean pulls) {
            this.pulls = pulls;
        }

        @Override protected void start() {
            after(ms(500), "round");
        }

        @Override protected void receive(NodeId from, String msg) {
            if (msg.equals("news")) knows = true;
            if (msg.equals("ask") && knew) send(from, "news");
            if (!msg.equals("round")) return;
            knew = knows;
            if (pulls != knew) send(anyPeer(), pulls ? "ask" : "news");
            after(seconds(1), "round");
        }
    }

    private static Run<Caller> callers(boolean pulls, int n, int seed) {
        return cluster(n, () -> new Caller(pulls)).seed(seed).withoutFields().events(100L * n)
                .probe("left", seconds(1), all -> all.stream().filter(s -> !s.knows).count())
                .run(seconds(28));
    }

    /** A run of push beside a run of pull. */
    public static Shown race(int n, int seed) {
        var pushing = callers(false, n, seed);
        var pulling = callers(true, n, seed);
        double[] push = pushing.series("left").values();
        double[] pull = pulling.series("left").values();
        int end = IntStream.range(0, push.length).filter(i -> push[i] == 0 || pull[i] == 0)
                .findFirst().orElse(push.length - 1);
        return pushing.population(KNOWS, seconds(1))
                .beside(pulling.population(KNOWS, seconds(1)), "Push", "Pull")
                .title("After %d rounds, push has %,.0f of %,d sites left to reach, "
                        .formatted(end + 1, push[end], n)
                        + "and pull has %,.0f".formatted(pull[end]))
                .subtitle("one round per second; on average, push takes %.0f rounds and pull %.0f"
                        .formatted(rounds(Exchange.PUSH, n), rounds(Exchange.PULL, n)));
    }

    /** A rumour's residue in percent, its updates per site, and its delay in rounds. */
    public record RumourCost(double residue, double traffic, double delay) {}

    /** What a rumour costs, given whether a site has heard it, and how many calls it has made. */
    public static <N extends Node<?>> RumourCost meanOfSixRuns(Cluster<N> sites,
            Predicate<N> heard, ToIntFunction<N> calls) {
        List<RumourCost> costs = sites.withoutFields().until(seconds(28))
                .probe("heard", seconds(1), all -> all.stream().filter(heard).count())
                .seeds(1, 6).map(run -> costOf(run, calls));
        return new RumourCost(mean(costs, RumourCost::residue), mean(costs, RumourCost::traffic),
                mean(costs, RumourCost::delay));
    }

    private static <N extends Node<?>> RumourCost costOf(Run<N> run, ToIntFunction<N> calls) {
        int n = run.nodes().size();
        double[] heard = run.series("heard").values();
        double reached = heard[heard.length - 1];
        double sent = run.nodes().stream().mapToInt(calls).sum();
        long delay = Arrays.stream(heard).filter(count -> count < reached).count();
        return new RumourCost(100 * (1 - reached / n), sent / n, delay);
    }

    private static double mean(List<RumourCost> costs, ToDoubleFunction<RumourCost> part) {
        return costs.stream().mapToDouble(part).average().orElseThrow();
    }

    /** Residue against traffic, beside the paper's table 1. */
    public static Chart residueChart(List<RumourCost> costs) {
        // A logarithmic axis has no zero.
        var missed = costs.stream().filter(cost -> cost.residue() > 0).toList();
        return chart("Residue against traffic")
                .subtitle("push; one point for each k, mean of 6 runs; "
                        + "a residue of zero is not drawn")
                .x("traffic m (updates sent per site)").y("residue s (% of sites)").logY()
                .points("Monger", missed, RumourCost::traffic, RumourCost::residue)
                .paperPoints("paper, k = 1 to 5", new double[] {1.7, 3.3, 4.5, 5.6, 6.7},
                        new double[] {18, 3.7, 1.1, 0.36, 0.12})
                .paper("s = e^−m", new double[] {1, 7},
                        new double[] {100 * StrictMath.exp(-1), 100 * StrictMath.exp(-7)});
    }

    /** A rumour without and with anti-entropy. It reads the field heard. */
    public static Shown backstop(Run<?> alone, Run<?> backed) {
        String state = "{heard?has heard:has not heard}";
        return alone.population(state)
                .beside(backed.population(state), "Rumour alone", "With anti-entropy")
                .subtitle("one round per second")
                .title("The rumour alone misses %d sites; with anti-entropy, it misses %d"
                        .formatted(missedIn(alone), missedIn(backed)));
    }

    private static long missedIn(Run<?> run) {
        return NodeFields.texts(run.nodes(), "heard").filter("false"::equals).count();
    }

    /** Asks a Raft cluster for the value once a second. */
    private static final class Poller extends Node<Object> {

        private int server;
        private Object value = "none";

        @Override protected void start() {
            after(random().delay(ms(0), seconds(1)), "poll");
        }

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case String _ -> {
                    send(members().get(server), new Raft.Get("config"));
                    after(seconds(1), "poll");
                }
                case Raft.Value(Object latest) -> value = latest;
                case Raft.NotLeader(NodeId leader) when leader != null -> server = leader.index();
                default -> {}
            }
        }
    }

    /** The mean seconds for which a node is stale, and the busiest node's messages per second. */
    public record Price(double stale, double load) {}

    /** What it costs to keep n nodes up to date, in a system whose value changes at 5 s. */
    public static Price price(Cluster<Node<?>> system, int n, Predicate<Node<?>> isFresh) {
        var run = system.withoutFields().keeping(500_000)
                .probe("fresh", ms(100), all -> all.stream().filter(isFresh).count())
                .run(seconds(15));
        double stale = Arrays.stream(run.series("fresh").values()).skip(50)
                .map(fresh -> 0.1 * (1 - fresh / n)).sum();
        var messages = run.events().stream()
                .filter(e -> e.kind() == Kind.SEND || e.kind() == Kind.DELIVER)
                .filter(e -> e.time() >= seconds(5).toNanos())
                .collect(Collectors.groupingBy(Event::node, Collectors.counting()));
        return new Price(stale, Collections.max(messages.values()) / 10.0);
    }

    /** The price if n nodes poll a store of this many Raft servers. */
    public static Price storePrice(int servers, int n) {
        var calm = Options.ALL.withReads(Options.Reads.LEASE).withHeartbeat(ms(250))
                .withElectionTimeout(seconds(1), seconds(2));
        var system = cluster(servers, () -> new Raft(calm)).with(n, Poller::new)
                .client("admin", admin -> {
                    admin.pause(seconds(5));
                    new RaftClient(admin, servers).put("config", "new");
                });
        return price(system, n, node -> node instanceof Poller p && "new".equals(p.value));
    }

    /** The price of gossip among n nodes, beside those of one store and of consensus. */
    public static String priceList(int n, Price gossip) {
        return "%-14s%20s%34s\n"
                .formatted(n + " nodes", "stale, on average", "messages/s at the busiest node")
                + priceRow("gossip", gossip)
                + priceRow("one store", storePrice(1, n))
                + priceRow("consensus", storePrice(5, n));
    }

    private static String priceRow(String name, Price price) {
        return "%-14s%18.1f s%,34.0f\n".formatted(name, price.stale(), price.load());
    }

    /** The data that is sent to reconcile two copies of 1,000 items, of which some differ. */
    public static double kilobytes(Reconciliation how, double changes) {
        var one = new Database();
        for (int i = 0; i < 1_000; i++) one.put("key" + i, "value" + i, NodeId.of(0));
        var other = one.copy();
        for (int i = 0; i < changes; i++) {
            var changed = i % 2 == 0 ? one : other;
            changed.put("key" + i, "new" + i, NodeId.of(i % 2));
        }
        return how.reconcile(one, other).bytes() / 1_000.0;
    }

    /** That amount for the library's three methods, by the number of items that differ. */
    public static Chart costChart(double... changes) {
        var chart = chart("What one anti-entropy call sends")
                .subtitle("two copies of 1,000 small items")
                .x("items that differ").logX().y("data sent (kB)").logY();
        var names = List.of("whole database", "digest", "Merkle tree");
        for (var how : Reconciliation.values()) {
            chart.line(names.get(how.ordinal()), changes, count -> kilobytes(how, count));
        }
        return chart;
    }
}
