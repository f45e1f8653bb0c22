package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;

import distsys.Cluster;
import distsys.ClusterView;
import distsys.Run;
import distsys.Sketch;
import distsys.Touch;
import distsys.algo.spanner.GroupLeader;
import distsys.algo.spanner.GroupLeader.Commit;
import distsys.algo.spanner.GroupLeader.Committed;
import distsys.algo.spanner.GroupLeader.Found;
import distsys.algo.spanner.GroupLeader.ReadAt;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.Chart;
import distsys.see.StateTimeline;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The pictures of "Spanner". */
public final class SpannerFigures {

    private SpannerFigures() {}

    /** Buys a card from the first node, and then telephones the node after her. */
    private static final class Ann extends Node<Object> implements ClientNode {

        /** Carries no timestamp. */
        record PhoneCall() {}

        private long stamp;

        @Override protected void start() {
            after(ms(10), "buy");
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Committed receipt) {
                stamp = receipt.stamp();
                send(members().get(id().index() + 1), new PhoneCall());
            } else {
                send(members().getFirst(), new Commit("card"));
            }
        }
    }

    /** Pays at one server when Ann has called, and asks another for a report at his timestamp. */
    private static final class Bob extends Node<Object> implements ClientNode {
        private long stamp;
        private List<String> report = List.of();
        private final int paysAt;
        private final int readsAt;

        Bob(int paysAt, int readsAt) {
            this.paysAt = paysAt;
            this.readsAt = readsAt;
        }

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case Committed receipt -> {
                    stamp = receipt.stamp();
                    send(members().get(readsAt), new ReadAt(stamp));
                }
                case Found found -> report = found.transactions();
                default -> send(members().get(paysAt), new Commit("payment"));
            }
        }
    }

    /** Sends its follower two entries: the card, and then a no-op. */
    private static final class Leader extends Node<Object> {
        @Override protected void start() {
            after(ms(19), new Committed("card", 18_000));
            after(ms(31), new Committed("no-op", 30_000));
        }

        @Override protected void receive(NodeId from, Object entry) {
            send(members().get(1), entry);
        }
    }

    /** Ann buys a card in shop A, and Bob pays with it in shop B. */
    public static Cluster<Node<?>> twoShops(Supplier<Node<Object>> shopA,
            Supplier<Node<Object>> shopB) {
        return cluster(1, shopA).with(1, Ann::new).with(1, () -> new Bob(3, 0)).with(1, shopB)
                .names("shopA", "Ann", "Bob", "shopB");
    }

    /** Ann buys from one group of three. */
    public static Cluster<Node<?>> oneShop(Supplier<Node<Object>> replica) {
        return cluster(3, replica).client("Ann", ann -> {
            ann.pause(ms(10));
            ann.call(ann.node(0), new Commit("card"), seconds(1));
        }).names("A1", "A2", "A3").fifo();
    }

    /** Two groups of three, with Ann and Bob. */
    public static Cluster<Node<?>> shops(Supplier<Node<Object>> shopA,
            Supplier<Node<Object>> shopB) {
        return cluster(3, shopA).with(3, shopB).with(1, Ann::new).with(1, () -> new Bob(3, 2))
                .names("A1", "A2", "A3", "B1", "B2", "B3", "Ann", "Bob").latency(constant(ms(1)))
                .fifo();
    }

    /** An audit reads at 21 from this follower, whose leader's entries take so long to arrive. */
    public static Run<Node<?>> lateEntries(Supplier<Node<Object>> follower, Duration delay) {
        var lag = new Fault.Lag(ms(0), seconds(1), List.of(0), List.of(1), delay.minusMillis(1));
        return cluster(1, Leader::new).with(1, follower).client("audit", audit -> {
            audit.pause(ms(20));
            audit.call(audit.node(1), new ReadAt(21_000), seconds(1));
        }).names("leader", "follower").latency(constant(ms(1))).fault(lag).run();
    }

    /** Bob buys in both shops at once, while an audit reads both at its latest time. */
    public static Cluster<Node<?>> audited(Supplier<GroupLeader> shop, Duration outcomeDelay) {
        var lag = new Fault.Lag(ms(12), seconds(1), List.of(0), List.of(1), outcomeDelay);
        return cluster(2, shop).client("Bob", bob -> {
            bob.pause(ms(10));
            bob.call(bob.node(0), new Commit("purchase", 1), seconds(1));
        }).client("audit", audit -> {
            audit.pause(ms(25));
            long latest = audit.now().toNanos() / 1_000; // these clocks are 0 to 8 ms fast
            for (int i : List.of(0, 1)) audit.call(audit.node(i), new ReadAt(latest), seconds(1));
        }).names("shopA", "shopB").latency(constant(ms(1))).skew(ms(8)).fault(lag);
    }

    /** The timestamp of Ann's card, in µs. */
    public static long card(Run<?> run) {
        return run.nodesOf(Ann.class).getFirst().stamp;
    }

    /** The timestamp of Bob's payment, in µs. */
    public static long payment(Run<?> run) {
        return run.nodesOf(Bob.class).getFirst().stamp;
    }

    /** Whether the card has a smaller timestamp than the payment. */
    public static boolean inOrder(Run<?> run) {
        return card(run) < payment(run);
    }

    /** Whether Bob's report includes the card. */
    public static boolean hasCard(Run<?> run) {
        return run.nodesOf(Bob.class).getFirst().report.contains("card");
    }

    /** Whether the audit's report includes the card. */
    public static boolean findsCard(Run<?> run) {
        return run.events().stream().filter(arrival("audit", "Found"))
                .anyMatch(e -> e.message().list("transactions").contains("card"));
    }

    /** Whether exactly one of the two shops reports Bob's purchase. */
    public static boolean isHalf(Run<?> run) {
        return run.trace().ofKind(Kind.SEND, "Found").stream()
                .filter(e -> e.message().list("transactions").contains("purchase")).count() == 1;
    }

    /** The first such event at this node. */
    public static Event firstAt(Run<?> run, String node, Kind kind, String type) {
        return run.trace().ofKind(kind, type).stream().filter(e -> e.node().name().equals(node))
                .findFirst().orElseThrow();
    }

    /** The true time of the first such event at this node. */
    public static Duration timeAt(Run<?> run, String node, Kind kind, String type) {
        return Duration.ofNanos(firstAt(run, node, kind, type).time());
    }

    /** Microseconds, written as milliseconds. */
    public static String inMs(double micros) {
        String format = Math.abs(micros) < 100 ? "%.3f" : "%.1f";
        return format.formatted(micros / 1000).replaceAll("\\.0+$", "");
    }

    /** The two timestamps, in words. */
    public static String stamps(Run<?> run) {
        return "The card gets timestamp " + inMs(card(run))
                + " and the later payment " + inMs(payment(run))
                + (inOrder(run) ? ": the right order" : ", but the payment's should be larger");
    }

    private static String inWords(MessageText message) {
        return switch (message.type()) {
            case "PhoneCall" -> "phone call";
            case "Commit" -> Map.of("card", "buy a card", "payment", "pay")
                    .getOrDefault(message.text("transaction"), "buy");
            case "Committed" -> message.text("transaction").replace("payment", "paid")
                    + " @" + inMs(message.number("stamp"));
            case "Prepared" -> "prepared @" + inMs(message.number("stamp"));
            case "ReadAt" -> "read @" + inMs(message.number("at"));
            case "Found" -> "found "
                    + message.list("transactions").stream().findFirst().orElse("nothing");
            default -> message.type().toLowerCase(Locale.ROOT);
        };
    }

    private static Predicate<Event> arrival(String node, String type) {
        return e -> e.is(Kind.DELIVER, type) && e.node().name().equals(node);
    }

    private static Duration lastArrival(Run<?> run) {
        return Duration.ofNanos(run.trace().ofKind(Kind.DELIVER).getLast().time());
    }

    /** Two shops that trust their clocks, although A's is 6 ms fast. */
    public static Run<Node<?>> naiveShops() {
        return twoShops(GroupLeader::new, GroupLeader::new).latency(constant(ms(1)))
                .fault(new Fault.ClockJump(ms(0), 0, ms(6))).run();
    }

    /** A gift card is spent before it is sold. */
    public static Touch<Node<?>> spentBeforeSold() {
        return naiveShops().touch().title("Does Bob's report find the card that he paid with?")
                .between(ms(9), ms(26)).hide("LogLine")
                .saying(text -> inWords(MessageText.of(text)))
                .check("the report includes the card", SpannerFigures::hasCard);
    }

    /** How many pairs of these clock errors give the wrong order, for waits of 0, 1, 2, … ms. */
    public static Chart waitChart(List<Integer> errors, double[] wrong) {
        int pairs = errors.size() * errors.size();
        int worst = errors.stream().mapToInt(Math::abs).max().orElse(0);
        String bound = worst + " ms";
        double[] waits = IntStream.range(0, wrong.length).asDoubleStream().toArray();
        var chart = chart("Which waits keep the timestamps in order?")
                .subtitle(pairs + " combinations of two clocks, each wrong by at most " + bound)
                .x("wait (ms)").y("combinations in the wrong order").yFrom(0)
                .line("out of " + pairs, waits, wrong).points("out of " + pairs, waits, wrong);
        for (int wait = 0; wait < wrong.length; wait++) {
            if (wrong[wait] == 0) return chart.label(wait, 0, "none from " + wait + " ms on");
        }
        return chart;
    }

    /** One sale in a Paxos group. */
    public static Sketch saleInAGroup() {
        return sketch("Shop A is really three replicas, in three data centres", "Ann", "A1",
                "A2 A3").subtitle("shop B is another such group")
                .icon("Ann", "person")
                .role("A1", "leader").role("A2 A3", "follower")
                .arrow("Ann", "A1", "buy card",
                        "Ann sends her write to the leader, which picks timestamp 18.")
                .arrow("A1", "A2", "card @18", "The leader sends the log entry to one follower.")
                .arrow("A1", "A3", "card @18", "It sends the same entry to the other.")
                .arrow("A2", "A1", "stored", "With the first reply, a majority has the entry.")
                .arrow("A1", "Ann", "receipt",
                        "When the commit wait is over too, Ann gets her receipt.")
                .follow("card").mark("receipt", "Waits for a majority and for the clock");
    }

    /** Two-phase commit across two Paxos groups. */
    public static Sketch purchaseInTwoGroups() {
        return sketch("Both shops apply Bob's purchase at the same timestamp", "Bob", "A1 B1",
                "A2-A3 B2-B3")
                .icon("Bob", "person")
                .subtitle("A1 and B1 lead the two groups; the followers' replies are left out")
                .role("Bob", "client").role("A1", "coordinator").role("B1", "participant")
                .role("A2-A3 B2-B3", "followers")
                .arrow("Bob", "A1", "buy both", "Bob asks A1 to commit. A1 takes the write lock.")
                .arrow("A1", "B1", "prepare", "A1 asks B1 to prepare. B1 takes the write lock.")
                .arrow("B1", "B2-B3", "prepared @15", "B1 logs its prepare timestamp, 15.")
                .arrow("B1", "A1", "yes, ≥ 15", "When a majority has it, B1 votes yes.")
                .arrow("A1", "A2-A3", "decision @20",
                        "A1's latest was 20, so it picks 20 and logs that.")
                .arrow("A1", "Bob", "receipt @20",
                        "After the commit wait, A1 applies, unlocks and replies.")
                .arrow("A1", "B1", "commit @20", "It also sends the outcome to B1.")
                .arrow("B1", "B2-B3", "outcome @20",
                        "B1 logs the outcome, applies at 20 and unlocks.")
                .follow("20");
    }

    /** An audit reads both shops at one timestamp, while Bob buys. */
    public static Sketch auditDuringAPurchase() {
        return sketch("Bob buys in the middle of the audit, which still finds 5 and 5", "audit",
                "shopA shopB", "Bob")
                .icon("Bob", "person")
                .subtitle("each shop keeps two versions of its stock").role("audit", "reads @14")
                .role("shopA", "5 lamps @10").holds("shopA", "4 lamps @20")
                .role("shopB", "5 bulbs @10").holds("shopB", "4 bulbs @20")
                .arrow("shopA", "audit", "5 lamps", "The audit reads shop A at timestamp 14.")
                .arrow("Bob", "shopA", "buy @20",
                        "Bob's purchase commits at timestamp 20 in shop A.")
                .arrow("Bob", "shopB", "buy @20",
                        "It does so in shop B too. The old versions stay.")
                .arrow("shopB", "audit", "5 bulbs",
                        "The audit reads shop B, still at timestamp 14.")
                .icon("audit", "person").follow("5", "20").mark("5 bulbs", "The old version");
    }

    /** The audit's read at a follower that is behind. */
    public static StateTimeline auditLanes(Run<?> run) {
        Predicate<Event> answer = e -> e.is(Kind.SEND, "Found");
        Duration asked = timeAt(run, "follower", Kind.DELIVER, "ReadAt");
        Duration answered = timeAt(run, "follower", Kind.SEND, "Found");
        var picture = run.timeline().messages(e -> inWords(e.message()))
                .rows("leader", "follower", "audit").follow("card")
                .title("The audit " + (findsCard(run) ? "finds" : "misses") + " the card")
                .subtitle("@ marks a timestamp")
                .between(ms(12), lastArrival(run).plus(ms(8)));
        if (!findsCard(run)) return picture.violation(answer, "the card is still on its way");
        if (asked.equals(answered)) return picture;
        return picture.bar("follower", asked, answered, "waits until its safe time reaches 21")
                .mark(arrival("follower", "Committed"), "safe time 18: not enough");
    }

    /** The two leaders' waits in Bob's purchase. */
    public static StateTimeline purchase(Run<?> run) {
        return run.timeline().messages(e -> inWords(e.message())).follow("purchase")
                .bar("shopA", timeAt(run, "shopA", Kind.DELIVER, "Prepared"),
                        timeAt(run, "shopA", Kind.SEND, "Committed"), "commit wait")
                .bar("shopB", timeAt(run, "shopB", Kind.DELIVER, "Prepare"),
                        timeAt(run, "shopB", Kind.DELIVER, "Committed"),
                        "prepared, outcome unknown")
                .subtitle("shop A coordinates; @ marks a timestamp in ms; the axis shows the true "
                        + "time")
                .between(ms(9), lastArrival(run).plus(ms(2)));
    }

    /** One commit in one group, step by step. It reads the fields records and safeTime. */
    public static ClusterView explained(Run<?> run) {
        return run.view().timers("WaitOver").role("A1", "leader").role("A2 A3", "follower")
                .row("log", "records").row("applied up to", "{safeTime} µs")
                .label("Commit", "Commit")
                .note("Commit", "Ann asks the leader to commit her purchase.")
                .label("Append", "Append")
                .note("Append",
                        "The leader picks the timestamp and sends the record to its followers.")
                .label("Stored", "Stored")
                .note("Stored", "The followers confirm that they have stored it.")
                .label("Apply", "Apply")
                .note("Apply", "The leader has finished waiting, and the record becomes visible.")
                .label("Committed", "Committed")
                .note("Committed", "Only now does Ann get her receipt.");
    }

    /** Two reads reach group B while Bob's purchase is undecided there. */
    public static Chart readsWhileUndecided() {
        return chart("A read at 30 must wait for the outcome, although t_paxos is already 40")
                .subtitle("group B, drawn by hand; Bob's purchase is prepared at timestamp 15")
                .x("true time (ms)").y("timestamp (ms)")
                .band("the read at 30 waits", new double[] {52, 70}, new double[] {0, 0},
                        new double[] {80, 80})
                .steps("t_paxos", new double[] {15, 47, 70, 85}, new double[] {15, 40, 69, 69})
                .steps("safe time", new double[] {15, 70, 85}, new double[] {14.9, 69, 69})
                .label(47, 40, "an unrelated sale").label(70, 69, "the outcome is applied")
                .label(52, 30, "a read at 30 arrives").label(70, 30, "B answers: 4 bulbs")
                .label(30, 14, "a read at 14 need not wait: 5 bulbs");
    }
}
