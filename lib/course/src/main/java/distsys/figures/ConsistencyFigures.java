package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.exponential;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;
import static distsys.Lab.timeline;

import distsys.Run;
import distsys.Sketch;
import distsys.algo.consistency.Story;
import distsys.algo.store.Customer;
import distsys.algo.store.Customer.Habit;
import distsys.judge.check.Verdict;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Model;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.Matrix;
import distsys.see.Shown;
import distsys.see.SpaceTime;
import distsys.see.StateGraph;
import distsys.see.Timeline;
import distsys.trace.Event;
import distsys.trace.History;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** The pictures of "Consistency models". */
public final class ConsistencyFigures {

    private ConsistencyFigures() {}

    /** Bob reads the old gate after Ann's change has been confirmed. */
    public static History staleGate() {
        return Story.of("""
                Ann: write gate 12
                Ann: write gate 31
                Bob: read gate 12
                """);
    }

    /** That history, with its verdict. */
    public static Shown sentToTheOldGate() {
        return timeline(staleGate(), Model.LINEARIZABLE)
                .title("The change is confirmed, but Bob is sent to the old gate");
    }

    /** One write to a register with three replicas. */
    public static Sketch queryThenStore() {
        return sketch("A write asks a majority for its versions, then stores a newer one on a "
                        + "majority", "Ann", "s1", "s2 s3")
                .icon("Ann", "person")
                .subtitle("s1 counts itself, so one more replica makes a majority")
                .role("s1", "coordinator")
                .holds("s1 s2", "now v2: 31").holds("s3", "still v1: 12").follow("31")
                .arrow("Ann", "s1", "write 31", "Ann asks any replica.")
                .arrow("s1", "s2", "Query", "s1 asks every replica for its version.")
                .arrow("s2", "s1", "Reply v1",
                        "Two of three have replied, and the highest counter is 1.")
                .arrow("s1", "s2", "Store v2: 31",
                        "s1 sends the value to every replica, with counter 2.")
                .lostArrow("s1", "s3", "Store v2: 31", "s3 is unreachable.")
                .arrow("s2", "s1", "Ack", "Two of three have stored it.")
                .arrow("s1", "Ann", "done", "The write returns. Every majority includes s1 or s2.");
    }

    /** What a history of majority reads and writes says about the prediction. */
    public static String areMajoritiesEnough(History history) {
        return ModelMap.of(history).verdict(Model.LINEARIZABLE) == Verdict.FAIL
                ? "no, even if no server ever fails" : "this history does not settle it";
    }

    /** Delays what the first of three replicas sends to the other two. */
    public static Fault slowFromS1(Duration start, Duration length, Duration delay) {
        return new Fault.Lag(start, start.plus(length), List.of(0), List.of(1, 2), delay);
    }

    /** A message's type, and the value that it carries, as in "Reply 12". */
    public static String inWords(MessageText message) {
        var content = message.has("version") ? message.part("version") : message;
        if (!content.has("value")) return message.type();
        return message.type() + " " + content.text("value").replace("null", "nothing");
    }

    /** Whether it stores a version that another operation wrote. */
    private static boolean isWriteBack(Event store) {
        return !store.message().text("op").equals(store.message().part("version").text("op"));
    }

    /** Bob's and Eve's reads, with a mark at the first write-back. */
    public static SpaceTime drawReads(Run<?> run) {
        String newGate = run.trace().ofKind(Kind.SEND, "Write").stream()
                .map(e -> e.message().text("value")).reduce("write", (_, later) -> later);
        var all = run.spaceTime().subtitle("the colour follows Ann’s " + newGate).follow(newGate);
        return run.trace().ofKind(Kind.SEND, "Store").stream()
                .filter(e -> isWriteBack(e) && !e.from().equals(e.to())).findFirst()
                .map(e -> all.mark(e.seq(), "the write-back")).orElse(all)
                .without(e -> e.type().equals("Wake") || e.isMessage() && e.from().equals(e.to()))
                .rows("Bob", "s1", "s2", "s3", "Eve").between(ms(29), ms(62)).byStep()
                .withoutFields().labelling(ConsistencyFigures::inWords);
    }

    private static Timeline.Bar bar(String who, String words, int from, boolean isBlamed) {
        return new Timeline.Bar(who, words, from, from + 1, "", "", isBlamed);
    }

    /** Bob's stale read, slid into the past. */
    public static Timeline slidIntoThePast() {
        var bars = List.of(
                bar("Ann", "write gate=12", 1, false),
                bar("Ann", "write gate=31", 5, false),
                bar("Bob, really", "read gate→12", 7, false),
                bar("Bob, as if", "read gate→12", 3, false));
        return Timeline.of("Slide Bob’s read back in time, and one order explains it",
                "the order: write 12, read 12, write 31", bars).follow("12", "31");
    }

    /** Eve sees the answer, but not the question. */
    public static Timeline answerWithoutQuestion() {
        var bars = List.of(
                bar("Ann", "write question", 1, false),
                bar("Bob", "read question", 3, false),
                bar("Bob", "write answer", 5, false),
                bar("Eve", "read answer", 7, false),
                bar("Eve", "read question→nothing", 9, true));
        return Timeline.of("Eve sees an answer without its question",
                "each operation may have caused the next", bars).follow("question", "answer");
    }

    /** A leader or its follower, with one page. */
    private static final class PhotoServer extends Node<String> {

        private String page = "nothing";

        @Override protected void receive(NodeId from, String msg) {
            if (msg.equals("read")) {
                send(from, page);
                return;
            }
            page = "photo";
            if (msg.equals("upload")) {
                send(from, "ok");
                send(group().get(1), "copy of the photo");
            }
        }
    }

    /** A leader, a lagging follower, and two clients that move between them. */
    public static Run<?> laggingFollower() {
        return cluster(2, PhotoServer::new).names("leader", "follower").latency(constant(ms(4)))
                .fault(new Fault.Lag(ms(0), null, List.of(0), List.of(1), ms(48)))
                .client("Ann", c -> {
                    c.call(c.node(0), "upload", seconds(1));
                    c.pause(ms(3));
                    c.tell(c.node(1), "read");
                })
                .client("Bob", c -> {
                    c.pause(ms(24));
                    c.tell(c.node(0), "read");
                    c.pause(ms(13));
                    c.tell(c.node(1), "read");
                }).run(ms(60));
    }

    private static Predicate<Event> getsNothing(String who) {
        return e -> e.kind() == Kind.DELIVER && e.to().name().equals(who)
                && e.payload().contains("nothing");
    }

    /** That run, with a mark at each read that misses the photo. */
    public static SpaceTime missingPhoto() {
        return laggingFollower().spaceTime()
                .violation(getsNothing("Ann"), "her own photo is missing")
                .violation(getsNothing("Bob"), "the photo is gone again")
                .without(e -> e.type().equals("Wake")).rows("Ann", "leader", "follower", "Bob")
                .withoutFields().toScale().saying(text -> text.replace("\"", ""))
                .title("A lagging follower hides Ann’s own write, and takes Bob back in time")
                .subtitle("the photo reaches the follower last");
    }

    /** The causal chain in the forum. */
    public static Shown causalChain() {
        var chain = List.of("Ann\nwrites Q", "Bob\nreads Q", "Bob\nwrites A", "Eve\nreads A",
                "Eve\nreads Q:\nnothing");
        return StateGraph.from(0, i -> i < 4 ? Map.of("", i + 1) : Map.<String, Integer>of())
                .label(chain::get).violation("must see Q", i -> i == 4)
                .title("Ann’s write causally precedes Eve’s last read")
                .subtitle("an arrow leads from a write to a read that returned it, "
                        + "or to the same client’s next operation");
    }

    /** The keys are blank, so that the arrows have no names. */
    private static Map<String, Model> weakerThan(Model model) {
        var weaker = new TreeMap<String, Model>();
        for (Model next : model.impliesDirectly()) weaker.put(" ".repeat(weaker.size()), next);
        return weaker;
    }

    /** Which model implies which. */
    public static Shown strongerAndWeaker() {
        return StateGraph.from(Model.LINEARIZABLE, ConsistencyFigures::weakerThan)
                .label(model -> model.title().replaceFirst(" (\\w+)$", "\n$1")).goesOn(_ -> true)
                .title("Each model implies all that its arrows lead to")
                .subtitle("an arrow leads from a stronger model to a weaker one");
    }

    /** The distances between three places, of which only the first and the last are apart. */
    public static Duration[][] slowFirstToLast(Duration delay) {
        return new Duration[][] {
            {ms(0), ms(0), delay},
            {ms(0), ms(0), ms(0)},
            {delay, ms(0), ms(0)}};
    }

    /** A run's history with each read's key in a list, as the checkers want it. */
    public static History keyedHistory(Run<?> run) {
        return new History(run.history().operations().stream()
                .map(o -> new Operation(o.index(), o.process(), o.f(),
                        o.input() instanceof List ? o.input() : List.of(o.input()), o.outcome(),
                        o.output(), o.called(), o.returned(), o.calledAt(), o.returnedAt()))
                .toList());
    }

    /** One of the library's stores, and the conditions under which it is tested. */
    public record TestedStore(String name, Supplier<Node<?>> server, Habit habit, int skewMillis,
                              double loss) {

        /** What four clients see in one run. With {@code cut}, a server is cut off for a while. */
        public History history(boolean cut, long seed) {
            var recorder = History.recorder();
            var servers = cluster(3, server).with(4, () -> new Customer(recorder, habit, 3, 15))
                    .latency(exponential(ms(1), ms(10))).skew(ms(skewMillis)).loss(loss)
                    .withoutFields().until(seconds(3));
            if (cut) servers = servers.partition(ms(150), ms(400), (int) (seed % 3));
            servers.seeds(seed, seed).map(Run::seed);
            return recorder.history();
        }
    }

    /** In how many runs each store violates each model. */
    public static Matrix testStores(List<TestedStore> stores, int runs, Model... models) {
        var table = Matrix.of("In how many of " + runs + " runs is each model violated?", "model")
                .subtitle("a dash means not checked");
        for (TestedStore store : stores) {
            var maps = LongStream.rangeClosed(1, runs)
                    .mapToObj(seed -> ModelMap.of(store.history(true, seed))).toList();
            for (Model model : models) {
                ViolationCounts.enter(table, model.title(), store.name(),
                        maps.stream().map(map -> map.verdict(model)).toList());
            }
        }
        return table;
    }
}
