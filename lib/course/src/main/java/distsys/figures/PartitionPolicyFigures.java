package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;

import distsys.Cluster;
import distsys.Run;
import distsys.Touch;
import distsys.algo.cap.Buyer;
import distsys.algo.cap.Op;
import distsys.algo.cap.Policy;
import distsys.algo.cap.Replica;
import distsys.algo.cap.Replica.Read;
import distsys.algo.cap.Replica.Write;
import distsys.algo.cap.Shopper;
import distsys.algo.cap.Visitor.Visit;
import distsys.algo.cap.Visits;
import distsys.model.Client;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Chart;
import distsys.see.Matrix;
import distsys.see.SpaceTime;
import distsys.see.StateTimeline;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The pictures of "Set-up, and the CAP theorem". */
public final class PartitionPolicyFigures {

    /** The answer to the first prediction. No run can show it: it is the theorem. */
    public static final String RULE_THAT_WORKS = "there is none";

    private static final Policy ANSWER_ALWAYS = (op, reachable) -> true;

    private static final Map<String, String> BUYERS_WORDS = Map.of(
            "Read", "free?", "Write", "book", "Written", "booked", "Refused", "refused",
            "Ask", "your copy?", "Have", "my copy");

    private PartitionPolicyFigures() {}

    /** Three replicas that always answer. From 50 ms on, r0 and Ann are cut off for a while. */
    public static Run<Node<?>> boxOffice(Duration annComes, Duration bobComes,
                                         Duration partitionLasts) {
        return theatre(3, () -> new Replica(3, ANSWER_ALWAYS), annComes, bobComes)
                .partition(ms(50), ms(50).plus(partitionLasts), 0, 3).seed(1).run();
    }

    /** Replicas r0, r1 and so on, and two buyers: Ann at the first replica, and Bob at the last. */
    public static Cluster<Node<?>> theatre(int replicas, Supplier<? extends Node<?>> server,
                                           Duration annComes, Duration bobComes) {
        var names = Stream.concat(IntStream.range(0, replicas).mapToObj(i -> "r" + i),
                Stream.of("Ann", "Bob"));
        return cluster(replicas, server)
                .with(1, () -> new Buyer(0, annComes))
                .with(1, () -> new Buyer(replicas - 1, bobComes))
                .names(names.toArray(String[]::new));
    }

    /** How often the seat is sold, as a sentence. */
    public static String sales(Run<?> run) {
        return "The seat is "
                + List.of("not sold", "sold once", "sold twice").get((int) run.sent("Written"));
    }

    private static String inWords(MessageText message) {
        if (!message.type().equals("Value")) return BUYERS_WORDS.getOrDefault(message.type(), "");
        return message.text("value").isEmpty() ? "free" : "taken";
    }

    /** The deliveries of messages of this type. */
    public static List<Event> arrivals(Run<?> run, String type) {
        return run.trace().ofKind(Kind.DELIVER, type);
    }

    /** An evening's messages in a buyer's words, with a mark at each sale. */
    public static SpaceTime drawSale(Run<?> run) {
        var picture = run.spaceTime().title(sales(run))
                .subtitle("between replicas, only the first exchange on each side is shown")
                .without(e -> e.isMessage() ? e.type().startsWith("Store") : e.kind().atNode())
                .without(e -> Set.of("Ask", "Have").contains(e.type())
                        && e.message().number("request") > 1)
                .withoutFields();
        var sold = arrivals(run, "Written");
        if (!sold.isEmpty()) {
            Event first = sold.getFirst();
            picture = picture.mark(first.seq(), "sold to " + first.node().name());
        }
        if (sold.size() > 1) {
            Event second = sold.get(1);
            picture = picture.violation(second.seq(), "sold again, to " + second.node().name());
        }
        return picture.labelling(PartitionPolicyFigures::inWords);
    }

    /** Ann writes once, on a healthy network. */
    public static Run<Node<?>> oneWrite() {
        return cluster(3, () -> new Replica(3, ANSWER_ALWAYS)).names("r0", "r1", "r2")
                .latency(constant(ms(5)))
                .client("Ann", ann -> ann.call(ann.node(0), new Write("Ann"), seconds(1))).run();
    }

    /** The path of that write, with the messages named as in the lesson's own class. */
    public static SpaceTime twoPhases() {
        var run = oneWrite();
        var names = Map.of("Ask", "Query", "Have", "QueryReply", "Stored", "StoreAck");
        return run.spaceTime().title("A write takes two phases: query, then store")
                .subtitle("r0 is the coordinator")
                .rows("Ann", "r0", "r1", "r2").without(e -> !e.isMessage()).withoutFields()
                .mark(arrivals(run, "Have").getLast().seq(), "the newest version is 0")
                .mark(arrivals(run, "Stored").getLast().seq(), "all have “Ann”, version 1")
                .labelling(message -> names.getOrDefault(message.type(), message.type()));
    }

    /** Each replica's field {@code copy} over time, and what the buyers are told. */
    public static StateTimeline drawCopies(Run<?> run) {
        long lastDelivery = run.trace().ofKind(Kind.DELIVER).stream().mapToLong(Event::time)
                .max().orElse(0);
        String[] rows = run.trace().nodes().stream().map(NodeId::name)
                .sorted(Comparator.comparing(name -> name.equals("Bob") ? "z" : name))
                .toArray(String[]::new);
        var picture = run.timeline().title(sales(run))
                .subtitle("each bar is a replica's copy; messages between replicas are not shown")
                .states("sold to {copy.value} (version {copy.version.number})"
                        + " | free (version {copy.version.number})")
                .messages(e -> inWords(e.message())).follow("Ann", "Bob")
                .between(ms(0), Duration.ofNanos(lastDelivery).plus(ms(10))).rows(rows);
        for (Event refusal : arrivals(run, "Refused")) {
            picture = picture.mark(refusal::equals, refusal.node().name() + " is refused");
        }
        return picture;
    }

    /** Only r0 stores Ann's write. Bob reads at r0, and when it is cut off again, Eve at r2. */
    public static Run<Node<?>> awkwardEvening(Supplier<? extends Node<?>> server) {
        return cluster(3, server).names("r0", "r1", "r2").latency(constant(ms(5)))
                .client("Ann", ann -> ann.call(ann.node(0), new Write("Ann"), seconds(1)))
                .client("Bob", bob -> readLater(bob, ms(100), 0))
                .client("Eve", eve -> readLater(eve, ms(180), 2))
                .partition(ms(17), ms(80), 0, 3, 4).partition(ms(160), ms(400), 0, 3, 4).run();
    }

    private static void readLater(Client client, Duration pause, int replica) {
        client.pause(pause);
        client.call(client.node(replica), new Read(), seconds(1));
    }

    /** "free" or "taken", for each read that is answered. */
    public static List<String> readersHear(Run<?> run) {
        return arrivals(run, "Value").stream().map(e -> inWords(e.message())).toList();
    }

    /** Whether all readers are told the same. */
    public static boolean readersAgree(Run<?> run) {
        return Set.copyOf(readersHear(run)).size() == 1;
    }

    /** The copies on the awkward evening, and whether Eve agrees with Bob. */
    public static StateTimeline drawReaders(Run<?> run) {
        var heard = readersHear(run);
        var picture = drawCopies(run).rows("Bob", "Ann", "r0", "r1", "r2", "Eve")
                .title("The readers hear “" + String.join("”, and then “", heard) + "”");
        if (heard.size() < 2) return picture;
        Predicate<Event> eveHears =
                e -> e.is(Kind.DELIVER, "Value") && e.node().name().equals("Eve");
        if (readersAgree(run)) return picture.mark(eveHears, "Eve agrees with Bob");
        return picture.violation(eveHears, "Eve contradicts Bob");
    }

    /** One of the two evenings of the proof: Ann reads on her side of a partition. */
    public static Run<Node<?>> proofEvening(boolean bobBooks) {
        return cluster(2, () -> new Replica(2, ANSWER_ALWAYS)).names("r0", "r1")
                .latency(constant(ms(20)))
                .client("Ann", ann -> readLater(ann, ms(200), 0))
                .client("Bob", bob -> {
                    bob.pause(ms(20));
                    if (bobBooks) bob.call(bob.node(1), new Write("Bob"), seconds(1));
                })
                .partition(ms(0), ms(400), 0, 2).run();
    }

    /** An evening of the proof, and whether Ann's answer is right. */
    public static SpaceTime drawEvening(Run<?> run) {
        var picture = drawSale(run).subtitle("two replicas; store phases are not shown")
                .rows("Ann", "r0", "r1", "Bob").between(ms(0), ms(400));
        long answer = arrivals(run, "Value").getFirst().seq();
        if (run.sent("Written") > 0) {
            return picture.title("First evening: Bob books the seat")
                    .violation(answer, "wrong: Bob has the seat");
        }
        return picture.title("Second evening: Bob stays at home")
                .mark(answer, "right: the seat is free");
    }

    /** Replicas with one client each. The first few are cut off between these seconds. */
    public static Cluster<Node<?>> shop(int replicas, Supplier<? extends Node<?>> server,
                                        int cutOff, int from, int until) {
        var healthy = cluster(replicas, server).with(replicas, () -> new Shopper(replicas, 60))
                .withoutFields();
        if (cutOff < 1 || cutOff >= replicas) return healthy;
        int[] side = IntStream.range(0, 2 * replicas).filter(i -> i % replicas < cutOff).toArray();
        return healthy.partition(seconds(from), seconds(until), side);
    }

    /** The requests of several runs per policy, with a partition between these seconds. */
    public record Measured(int cutOff, int from, int until, Map<String, List<Visits>> runs) {

        /** The percentage of these requests that were served during the partition. */
        public double served(String policy, Predicate<Visit> which) {
            return requests(policy, from, until).filter(which)
                    .mapToDouble(request -> request.served() ? 100 : 0)
                    .average().orElse(Double.NaN);
        }

        /** The mean number of stale reads per run. */
        public double stale(String policy) {
            return runs.get(policy).stream().mapToInt(run -> run.stale().size())
                    .average().orElseThrow();
        }

        /** The median duration of the requests that were served between these seconds. */
        public String waited(String policy, int start, int end) {
            long[] took = requests(policy, start, end).filter(Visit::served)
                    .mapToLong(request -> request.until().minus(request.at()).toMillis())
                    .sorted().toArray();
            return took.length == 0 ? "none served" : took[took.length / 2] + " ms";
        }

        private Stream<Visit> requests(String policy, int start, int end) {
            return runs.get(policy).stream()
                    .flatMap(run -> run.between(seconds(start), seconds(end)).all().stream());
        }
    }

    /** Ten runs of five replicas per policy. Some are cut off for {@code length} seconds. */
    public static Measured loadTest(Map<String, Policy> policies,
                                    Function<Policy, ? extends Node<?>> server,
                                    int cutOff, int from, int length) {
        var runs = new LinkedHashMap<String, List<Visits>>();
        policies.forEach((name, policy) -> {
            var shop = shop(5, () -> server.apply(policy), cutOff, from, from + length);
            runs.put(name, shop.seeds(1, 10).map(run -> Visits.of(run.nodes())));
        });
        return new Measured(cutOff, from, from + length, runs);
    }

    /** For each policy, who is served during the partition and how many reads are stale. */
    public static Matrix scoreboard(Measured measured) {
        Predicate<Visit> isCutOff = request -> request.desk() < measured.cutOff();
        var columns = new LinkedHashMap<String, Predicate<Visit>>();
        columns.put("cut-off side: reads", isCutOff.and(request -> request.op() == Op.READ));
        columns.put("cut-off side: writes", isCutOff.and(request -> request.op() == Op.WRITE));
        columns.put("other side", isCutOff.negate());
        var table = Matrix.of("Who is served during the partition, and how many reads are stale?",
                        "policy")
                .subtitle("%d of 5 replicas cut off from %d s to %d s; 10 runs per policy"
                        .formatted(measured.cutOff(), measured.from(), measured.until()));
        for (String policy : measured.runs().keySet()) {
            columns.forEach((column, which) -> {
                double share = measured.served(policy, which);
                String words = Double.isNaN(share) ? "no requests" : Math.round(share) + "% served";
                table.cell(policy, column, share == 100, words);
            });
            double stale = measured.stale(policy);
            table.cell(policy, "stale reads", stale == 0, stale + " per run");
        }
        return table;
    }

    /** The stale reads in each second, for each policy. */
    public static Chart whenReadsAreStale(Measured measured) {
        var chart = chart("When are reads stale?")
                .subtitle("five clients, 10 requests a second in all; mean of 10 runs")
                .x("time (s)").y("stale reads per second").yFrom(0).xFrom(0).xTo(30)
                .mark(measured.from(), "partition").mark(measured.until(), "healed");
        measured.runs().forEach((policy, runs) -> {
            double[] perSecond = new double[30];
            for (Visits run : runs) {
                for (Visit read : run.stale()) {
                    perSecond[(int) read.at().toSeconds()] += 1.0 / runs.size();
                }
            }
            chart.steps(policy, IntStream.rangeClosed(0, 30).asDoubleStream().toArray(), perSecond);
        });
        return chart;
    }

    /** The requests that are made while four of these replicas are split in half. */
    public static Visits twoAndTwo(Supplier<? extends Node<?>> server) {
        var run = shop(4, server, 2, 10, 20).run();
        return Visits.of(run.nodes()).between(seconds(10), seconds(20));
    }

    /** Which of the two halves served any of these requests, as an option of the prediction. */
    public static String sidesServed(Visits requests) {
        long sides = requests.all().stream().filter(Visit::served)
                .map(request -> request.desk() / 2).distinct().count();
        return List.of("neither side", "the side that was faster", "both sides").get((int) sides);
    }

    /** The last request of an evening, in which messages can be lost with a click. */
    public static Touch<Node<?>> bobsRead(Run<Node<?>> evening) {
        Duration start = Visits.of(evening.nodes()).all().getLast().at();
        return evening.touch().between(start, start.plus(ms(70)))
                .hide("Timeout", "GiveUp", "Come", "LogLine")
                .label("Query", "Query").label("StoreAck", "StoreAck")
                .label("Value", "Value: {value} | Value: free")
                .title("How many messages must be lost before Bob is refused?")
                .check("no buyer is refused", run -> run.sent("Refused") == 0)
                .check("the seat is sold at most once", run -> !sales(run).endsWith("twice"));
    }
}
