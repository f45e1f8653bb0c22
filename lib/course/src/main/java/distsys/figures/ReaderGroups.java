package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;

import distsys.Cluster;
import distsys.Run;
import distsys.algo.consistency.Story;
import distsys.algo.store.Answer;
import distsys.algo.store.Ask;
import distsys.algo.store.Quorum;
import distsys.algo.store.Step;
import distsys.judge.check.Verdict;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Model;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.canvas.Icon;
import distsys.see.interactive.Groups;
import distsys.see.interactive.Groups.Group;
import distsys.see.interactive.Groups.Outcome;
import distsys.see.interactive.Groups.Pick;
import distsys.see.scene.Caption;
import distsys.trace.History;
import java.util.List;
import java.util.stream.IntStream;

/** The picture of "Consistency models" in which the reader picks the majorities of two reads. */
public final class ReaderGroups {

    private static final List<String> REPLICAS = List.of("s1", "s2", "s3");
    private static final List<Integer> BOBS = List.of(0, 1), EVES = List.of(1, 2);
    private static final String WRITE_BACK = "write-back", GATE = "gate";
    /** In ms: when each operation begins, and how long it may take. */
    private static final int SLOW_WRITE = 20, BOB = 40, EVE = 60, TURN = 15;

    /** Sends one request to the first replica of its group, which coordinates it. */
    private static final class Caller extends Node<Object> implements ClientNode {
        private final int begins;
        private final Step step;
        private final List<Integer> group;
        private Object result;

        Caller(int begins, Step step, List<Integer> group) {
            this.begins = begins;
            this.step = step;
            this.group = group;
        }

        @Override protected void start() {
            if (!group.isEmpty()) after(ms(begins), "begin");
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Answer answer) result = answer.steps().getFirst().value();
            else send(members().get(group.getFirst()), new Ask(1, List.of(step)));
        }
    }

    private ReaderGroups() {}

    /** Runs the library's register for every two groups, with and without the write-back. */
    public static Groups pickTheMajorities() {
        return Groups.of(REPLICAS, new Group("first Bob", Icon.PERSON, "replies", BOBS),
                        new Group("then Eve", Icon.PERSON, "replies", EVES), ReaderGroups::outcome)
                .choice(WRITE_BACK, "off", "on")
                .title("Can Eve get an older gate than Bob did?")
                .subtitle("Ann’s 31 has reached only s1. A read needs two replies and takes the "
                        + "newest; a write-back first stores it on a majority. Tick who replies.");
    }

    /** The history that the picture starts with. */
    public static History withoutWriteBack() {
        Run<?> run = run(BOBS, EVES, false);
        return history(result(run, BOB), result(run, EVE));
    }

    private static Run<?> run(List<Integer> bobs, List<Integer> eves, boolean writesBack) {
        Cluster<Node<?>> store = cluster(3, () -> new Quorum(3, writesBack))
                .with(1, () -> new Caller(1, Step.write(GATE, 12L), List.of(0)))
                .with(1, () -> new Caller(SLOW_WRITE, Step.write(GATE, 31L), List.of(0)))
                .with(1, () -> new Caller(BOB, Step.read(GATE), bobs))
                .with(1, () -> new Caller(EVE, Step.read(GATE), eves))
                .fault(ConsistencyFigures.slowFromS1(ms(SLOW_WRITE + 2), ms(TURN), ms(1_000)));
        return reachingOnly(eves, EVE, reachingOnly(bobs, BOB, store)).latency(constant(ms(1)))
                .withoutFields().run(ms(EVE + TURN));
    }

    /** Cuts the group off from the other replicas while its read lasts. */
    private static Cluster<Node<?>> reachingOnly(List<Integer> group, int begins,
                                                 Cluster<Node<?>> store) {
        List<Integer> others = IntStream.range(0, REPLICAS.size())
                .filter(replica -> !group.contains(replica)).boxed().toList();
        if (group.isEmpty() || others.isEmpty()) return store;
        return store.fault(new Fault.Cut(ms(begins), ms(begins + TURN), group, others, false));
    }

    /** Null if the read that began then has not returned. */
    private static Object result(Run<?> run, int begins) {
        return run.nodesOf(Caller.class).stream().filter(caller -> caller.begins == begins)
                .findFirst().orElseThrow().result;
    }

    private static History history(Object bob, Object eve) {
        return Story.of("""
                Ann: write gate 12
                Ann: write gate 31 ...
                Bob: read gate %s
                Eve: read gate %s
                Ann: returns
                """.formatted(bob, eve));
    }

    private static Outcome outcome(Pick pick) {
        Run<?> run = run(pick.first(), pick.second(), pick.setting().index(WRITE_BACK) == 1);
        Object bob = result(run, BOB);
        Object eve = result(run, EVE);
        return new Outcome(caption(pick, bob, eve), words(bob), words(eve),
                IntStream.range(0, REPLICAS.size()).mapToObj(i -> holds(run, i)).toList());
    }

    private static String words(Object result) {
        return result == null ? "waits" : "reads " + result;
    }

    private static String holds(Run<?> run, int replica) {
        if (!NodeFields.text(run.node(replica), "data").orElseThrow().contains("31")) {
            return "has 12";
        }
        return replica == 0 ? "has 31" : "had 12, now has 31";
    }

    private static Caption caption(Pick pick, Object bob, Object eve) {
        if (bob == null || eve == null) {
            return Caption.open((bob == null ? "Bob" : "Eve") + "’s read does not return.",
                    "It needs replies from a majority: two of the three replicas.");
        }
        if (ModelMap.of(history(bob, eve), List.of(Model.LINEARIZABLE))
                .verdict(Model.LINEARIZABLE) != Verdict.PASS) {
            return Caption.bad("Not linearizable: first " + bob + ", then " + eve + ".",
                    "The majorities overlap, but not at s1, the only replica that has 31.");
        }
        return Caption.good("Linearizable: first " + bob + ", then " + eve + ".", why(pick));
    }

    private static String why(Pick pick) {
        if (!pick.first().contains(0)) {
            return "Bob does not hear from s1, so Ann’s write can take effect after his read.";
        }
        return pick.setting().index(WRITE_BACK) == 1
                ? "Bob’s read stores 31 on a majority before it returns, so Eve cannot miss it."
                : "Eve happens to hear from s1 too.";
    }
}
