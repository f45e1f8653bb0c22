package distsys.judge.question;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.workload;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Run;
import distsys.algo.clock.LamportLock;
import distsys.algo.glomers.GossipSet;
import distsys.algo.raft.Raft;
import distsys.algo.swim.Swim;
import distsys.judge.question.Question.Mark;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each answer is found a second way: by walking through the run, or by making it again without the message. */
@DisplayName("A question about a run")
class QuestionsTest {

    private static final int SEEDS = 12;
    private static final Pattern FURTHEST = Pattern.compile("Which message moved (\\S+)’s (\\S+) ahead by the largest step\\?"),
            MADE = Pattern.compile("Whose message made (\\S+)’s (\\S+) (\\S+)\\?"),
                    TOLD = Pattern.compile("From whom did (\\S+) get the (\\S+) in its (\\S+)\\?"),
            FIRST = Pattern.compile("With which message did (\\S+) first hear of anything that (\\S+) had done\\?"),
            LAST = Pattern.compile("Which is the last message that (\\S+) sent and (\\S+) can know of when the run ends\\?");

    /** Tells others what it knows, and counts what it hears of. */
    static final class Monger extends Node<Monger.Msg> {
        sealed interface Msg {}
        record Tick() implements Msg {}
        record News(Set<Integer> all, int count) implements Msg {}

        private final Set<Integer> heard = new TreeSet<>();
        private int count;

        @Override protected void start() {
            heard.add(100 + id().index());
            after(ms(1 + random().nextInt(20)), new Tick());
        }

        @Override protected void receive(NodeId from, Msg msg) {
            count++;
            switch (msg) {
                case Tick() -> {
                    send(anyPeer(), new News(new TreeSet<>(heard), count));
                    after(ms(5 + random().nextInt(30)), new Tick());
                }
                case News(Set<Integer> all, int theirs) -> {
                    heard.addAll(all);
                    count = Math.max(count, theirs);
                }
            }
        }
    }

    private static final Cluster<Monger> MONGERS = cluster(8, Monger::new).until(ms(250));

    /** Runs of the course's own protocols, all of which can be made again. */
    private static final List<LongFunction<Run<?>>> RUNS = List.of(
            seed -> MONGERS.seed(seed).run(),
            seed -> cluster(3, Monger::new).seed(seed).run(ms(400)),
            seed -> cluster(7, Raft::new).seed(seed).run(ms(400)),
            seed -> cluster(7, Swim::new).seed(seed).run(ms(3_000)),
            seed -> cluster(4, () -> new LamportLock(2)).fifo().seed(seed).run());

    private static List<Question> all(Trace run) {
        return Stream.of(FieldQuestions.furthest(run), FieldQuestions.made(run), FieldQuestions.told(run), NewsQuestions.first(run),
                NewsQuestions.last(run)).flatMap(List::stream).toList();
    }

    private static NodeId node(Trace run, String name) {
        return run.nodes().stream().filter(n -> n.name().equals(name)).findFirst().orElseThrow();
    }

    /** All sendings that answer it, found by going through the run. */
    private static Set<Event> answers(Trace run, Question q) {
        Pattern kind = Stream.of(FURTHEST, MADE, TOLD, FIRST, LAST).filter(k -> k.matcher(q.text()).matches()).findFirst().orElseThrow();
        Matcher m = kind.matcher(q.text());
        assertTrue(m.matches());
        NodeId node = node(run, m.group(1));
        String second = m.group(2), third = m.groupCount() > 2 ? m.group(3) : "";
        if (kind == FURTHEST) return furthest(run, node, second);
        if (kind == MADE) return turns(run, node, state -> third.equals(state.get(second)));
        if (kind == TOLD) return turns(run, node, state -> List.of(state.getOrDefault(third, "").split("[{}, ]+")).contains(second));
        return Set.of(kind == FIRST ? firstNews(run, node, node(run, second)) : lastKnown(run, node(run, second), node));
    }

    private static Set<Event> furthest(Trace run, NodeId node, String field) {
        var byLeap = new TreeMap<Long, Set<Event>>();
        for (Event e : run.ofKind(Kind.DELIVER)) {
            if (!e.node().equals(node)) continue;
            long before = Long.parseLong(run.state(node, e.seq() - 1).get(field)),
                    now = Long.parseLong(run.state(node, e.seq()).get(field));
            byLeap.computeIfAbsent(now - before, _ -> new HashSet<>()).add(run.event(e.cause()));
        }
        return byLeap.lastEntry().getValue();
    }

    /** What happened whenever something became true of a node. */
    private static Set<Event> turns(Trace run, NodeId node, Function<Map<String, String>, Boolean> is) {
        var all = new HashSet<Event>();
        boolean before = false;
        for (Event e : run.events()) {
            if (!node.equals(e.node())) continue;
            boolean now = is.apply(run.state(node, e.seq()));
            if (now && !before) all.add(e.kind() == Kind.DELIVER ? run.event(e.cause()) : e);
            before = now;
        }
        return all;
    }

    /** Forward from all that {@code other} did, as lesson 15 does it. */
    private static Event firstNews(Trace run, NodeId node, NodeId other) {
        var future = new HashSet<Long>();
        var reached = new HashSet<NodeId>(Set.of(other));
        for (Event e : run.events()) {
            if (e.node() == null || !e.kind().atNode()) continue;
            if (future.contains(e.cause())) reached.add(e.node());
            if (!reached.contains(e.node())) continue;
            if (e.node().equals(node)) return run.event(e.cause());
            future.add(e.seq());
        }
        throw new AssertionError("no news of " + other + " at " + node);
    }

    /** Back from the end of {@code node}. */
    private static Event lastKnown(Trace run, NodeId node, NodeId other) {
        var known = new HashSet<Long>();
        var reached = new HashSet<NodeId>(Set.of(node));
        for (Event e : run.events().reversed()) {
            if (e.node() == null || !e.kind().atNode()) continue;
            if (known.contains(e.seq())) reached.add(e.node());
            if (!reached.contains(e.node())) continue;
            if (e.kind() == Kind.SEND && e.node().equals(other) && !e.to().equals(other)) return e;
            known.add(e.cause());
        }
        throw new AssertionError("nothing of " + other + " at " + node);
    }

    @Test @DisplayName("has one right answer, which going through the run finds, too")
    void right() {
        var kinds = new TreeMap<String, Integer>();
        for (LongFunction<Run<?>> runs : RUNS) {
            for (long seed = 1; seed <= SEEDS; seed++) {
                Trace run = runs.apply(seed).trace();
                for (Question q : all(run)) {
                    assertEquals(Set.of(q.answer()), answers(run, q), () -> q.text());
                    kinds.merge(q.text().replaceAll("’s \\S+| \\S+\\?|the \\S+ in| n\\d+|n\\d+", ""), 1, Integer::sum);
                }
            }
        }
        assertEquals(5, kinds.size(), kinds::toString);
        assertTrue(kinds.values().stream().allMatch(n -> n >= 20), kinds::toString);
    }

    @Test @DisplayName("has another answer, or none, where its answer is lost")
    void lost() {
        int asked = 0;
        for (LongFunction<Run<?>> runs : RUNS) {
            for (long seed = 1; seed <= SEEDS; seed++) {
                Run<?> run = runs.apply(seed);
                for (Question q : Questions.of(run.trace(), seed).all()) {
                    Matcher field = Pattern.compile(".*?(?:moved|made|did) (n\\d+)(?:’s (\\S+)| get the \\S+ in its (\\S+)\\?).*")
                            .matcher(q.text());
                    if (!field.matches()) continue;
                    asked++;
                    String name = field.group(2) != null ? field.group(2) : field.group(3);
                    Trace with = run.trace(), without = run.losing(q.answer().seq()).trace();
                    Event arrival = with.ofKind(Kind.DELIVER).stream().filter(e -> e.cause() == q.answer().seq()).findFirst().orElseThrow();
                    assertNotEquals(at(with, arrival, name), at(without, arrival, name), () -> q.text());
                }
            }
        }
        assertTrue(asked >= 50, "only " + asked);
    }

    private static String at(Trace run, Event moment, String field) {
        long last = run.events().stream().filter(e -> e.time() <= moment.time()).mapToLong(Event::seq).max().orElseThrow();
        return run.state(moment.node(), last).get(field);
    }

    @Test @DisplayName("is answered by no other message that comes into question, and there are at least six")
    void one() {
        for (LongFunction<Run<?>> runs : RUNS) {
            for (long seed = 1; seed <= SEEDS; seed++) {
                Trace run = runs.apply(seed).trace();
                for (Question q : Questions.of(run, seed).all()) {
                    Function<Event, Object> answer = e -> q.who() ? e.from() : Reading.words(e);
                    assertTrue(q.among().stream().map(answer).distinct().count() >= Question.LEAST, () -> q.text());
                    for (Event e : q.among()) {
                        boolean right = q.who() ? e.from().equals(q.answer().from()) : e.equals(q.answer());
                        assertEquals(right ? Mark.RIGHT : Mark.WRONG, q.mark(run, "#" + e.seq()).mark(), () -> q.text() + " " + e);
                    }
                }
            }
        }
    }

    @Test @Tag("slow") @DisplayName("does not hold its answer")
    void silent() {
        for (LongFunction<Run<?>> runs : RUNS) {
            for (long seed = 1; seed <= SEEDS; seed++) {
                for (Question q : all(runs.apply(seed).trace())) {
                    String who = Pattern.quote(q.answer().from().name());
                    assertFalse(q.text().contains(q.answer().payload()) || q.who() && q.text().matches(".*\\b" + who + "\\b.*"), () ->
                            q.text());
                }
            }
        }
    }

    @Test @DisplayName("is the same for the same run and seed, and another for another seed")
    void same() {
        assertEquals(Questions.of(MONGERS.seed(3).run().trace(), 3), Questions.of(MONGERS.seed(3).run().trace(), 3));
        assertNotEquals(Questions.of(MONGERS.seed(3).run().trace(), 3), Questions.of(MONGERS.seed(3).run().trace(), 4));
    }

    @Test @DisplayName("can be asked of a workload's run, with its clients")
    void workloads() {
        Trace run = workload("g-set", GossipSet::new).nodes(8).rate(1).run().trace();
        List<Question> asked = Questions.of(run, 1).all();
        assertFalse(asked.isEmpty());
        for (Question q : asked) assertEquals(Set.of(q.answer()), answers(run, q), q::text);
    }

    /** Sends nothing. */
    static final class Silent extends Node<Object> {
        @Override protected void receive(NodeId from, Object msg) {}
    }

    /** Says the same each time. */
    static final class Parrot extends Node<String> {
        @Override protected void start() {
            broadcast("hello");
        }

        @Override protected void receive(NodeId from, String msg) {}
    }

    @Test @DisplayName("that cannot be asked is a sentence")
    void none() {
        assertEquals("No message arrived in this run, so there is nothing to ask.",
                Questions.of(cluster(3, Silent::new).run(ms(10)).trace(), 1).problem());
        assertEquals("There is nothing to ask about this run: too few of its messages differ, in what they say or in what came of them, "
                + "and one would guess.",
                Questions.of(cluster(3, Parrot::new).run(ms(10)).trace(), 1).problem());
    }
}
