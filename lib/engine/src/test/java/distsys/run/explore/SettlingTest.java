package distsys.run.explore;

import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Budget;
import distsys.Depth;
import distsys.Exploration;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.explore.Machine.Table;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Where the network settles after each step")
class SettlingTest {

    private static final int PROGRAMS = Depth.of(40, 400), MOST = 1_000;

    /** All nodes that are up are in the last state, and nothing is on its way to the first. */
    private static boolean bad(Naive.Whole w) {
        return w.parts().stream().allMatch(p -> p.up() && p.state() == Machine.STATES - 1) && w.parts().getFirst().inbox().isEmpty();
    }

    private static boolean bad(State<Machine> s) {
        for (int i = 0; i < s.nodes().size(); i++) if (!s.isUp(i) || s.node(i).state != Machine.STATES - 1) return false;
        return s.messages().stream().noneMatch(e -> e.to().index() == 0);
    }

    @Test @DisplayName("the explorer finds, of programs drawn by chance, what the plainest model checker finds")
    void same() {
        int compared = 0, violated = 0;
        for (long seed = 1; compared < PROGRAMS; seed++) {
            var random = new Random(seed);
            int nodes = 2 + random.nextInt(2);
            Table table = Table.of(seed, nodes);
            int crashes = random.nextInt(3), restarts = crashes > 0 ? random.nextInt(2) : 0, cuts = random.nextInt(4) - 1;
            Scope scope = Scope.DEFAULT.withSettling(true).withCrashes(crashes).withRestarts(restarts).withCuts(cuts)
                    .withTimersFifo(random.nextBoolean());
            Exploration<Machine> e = explore(nodes, () -> new Machine(table)).settling().crashes(crashes).restarts(restarts).cuts(cuts);
            if (scope.timersFifo()) e = e.timersInOrder();
            Naive.Found naive = new NaiveSettling(table, scope, nodes, SettlingTest::bad).explore(MOST);
            if (naive == null) continue;
            compared++;
            String program = "seed " + seed + ", " + scope.words();
            Explored<Machine> found = e.explored();
            assertEquals(naive.states() + " states, " + naive.steps() + " steps, depth " + naive.depth(),
                    found.states() + " states, " + found.generated() + " steps, depth " + found.depth(), program);
            Exploration<Machine> claimed = e.always("good", s -> !bad(s));
            boolean isSilent = claimed.finding("good").sentence().contains("never sends or gets a message");
            assertEquals(naive.violation() < 0, claimed.holds("good") || isSilent, program);
            if (naive.violation() < 0) continue;
            violated++;
            assertEquals(naive.violation(), claimed.finding("good").steps(), program);
            var last = claimed.replay("good");
            for (int i = 0; i < nodes; i++) assertEquals(Machine.STATES - 1, last.node(i).state, program);
        }
        assertTrue(violated > PROGRAMS / 20, "only " + violated + " of them are violated: the claim says little");
    }

    // ------------------------------------------------------------------ one program, to read

    /** Whoever is asked for a value writes it down, tells the others, and counts who has it. */
    static class Copies extends Node<Copies.Msg> {
        sealed interface Msg {}
        record Store(int value) implements Msg {}
        record Copy(int value) implements Msg {}
        record Copied(int value) implements Msg {}
        record Remind() implements Msg {}

        int value = disk().read("value", 0);
        final TreeSet<NodeId> have = new TreeSet<>();
        boolean done;

        @Override protected void receive(NodeId from, Msg msg) {
            switch (msg) {
                case Store(int v) -> {
                    keep(v);
                    have.clear();
                    have.add(id());
                    remind();
                }
                case Copy(int v) -> {
                    keep(v);
                    send(from, new Copied(v));
                }
                case Copied(int v) -> {
                    if (v == value) have.add(from);
                    done = have.size() == group().size();
                    if (done) cancel(new Remind());
                }
                case Remind() -> remind();
            }
        }

        private void keep(int v) {
            value = v;
            disk().write("value", v);
            disk().sync();
        }

        private void remind() {
            for (NodeId other : group()) if (!other.equals(id())) send(other, new Copy(value));
            after(ms(random().nextInt(3)), new Remind());
        }
    }

    private static Exploration<Copies> copies() {
        return explore(3, Copies::new).settling().commands(1, new Copies.Store(7));
    }

    private static boolean isCopied(State<Copies> s) {
        return s.nodes().stream().allMatch(n -> n.value == 7);
    }

    @Test @DisplayName("a command comes to its end within a step; what is drawn for a delay only makes no further states")
    void step() {
        Exploration<Copies> e = copies().cuts(0).sometimes("done", s -> s.nodes().stream().anyMatch(n -> n.done));
        assertEquals(1, e.finding("done").steps());
        assertEquals(4, e.states());                                    // nothing yet, or done by one of the three
        assertTrue(e.isExhaustive());
        assertTrue(e.text().contains("each step is one timer, command or fault, then the network settles"), e.text());
        assertTrue(e.text().contains("reorderings are not explored"), e.text());
        assertEquals(7, e.replay("done").node(2).value);
    }

    @Test @DisplayName("claims are judged after every message, and the run ends where one is broken")
    void between() {
        Exploration<Copies> e = copies().cuts(0).always("all or none", s -> isCopied(s) || s.nodes().stream().noneMatch(n -> n.value == 7));
        assertEquals(1, e.finding("all or none").steps());
        List<Event> handled = e.trace("all or none").events().stream().filter(x -> x.kind() == Kind.DELIVER).toList();
        assertEquals(1, handled.size(), "the command itself breaks it: " + handled);
        assertEquals(0, e.replay("all or none").node(1).value);
        Exploration<Copies> quiet = copies().cuts(0)
                .always("no answer", s -> s.messages().stream().noneMatch(m -> m.message() instanceof Copies.Copied));
        assertEquals(1, quiet.finding("no answer").steps());
    }

    /** What can happen first. */
    private static String steps(Exploration<Copies> e) {
        return e.space().next(0).stream().map(l -> l + ";").toList().toString();
    }

    @Test @DisplayName("a cut is told as one: in the steps, in the trace, in the picture, and to the simulator")
    void cut() {
        Exploration<Copies> e = copies().cuts(1).sometimes("one lacks it", s -> s.messages().isEmpty() && !s.timers(0).isEmpty()
                && s.node(0).value == 7 && s.node(1).value == 7 && s.node(2).value == 0);
        var trace = e.trace("one lacks it");
        assertEquals("n2 / n0 n1", trace.ofKind(Kind.CUT).getFirst().payload());
        assertEquals(1, trace.ofKind(Kind.DROP).size());
        assertEquals(1, trace.ofKind(Kind.HEAL).size());
        assertEquals(trace.events().size(), e.replay("one lacks it").trace().events().size());
        assertTrue(e.spaceTime("one lacks it").text().contains("cut"), e.spaceTime("one lacks it").text());
        assertTrue(steps(e).contains(", while n2 is cut off;"), steps(e));
        assertTrue(steps(e).contains(", while nothing reaches n0;"), steps(e));
        Exploration<Copies> hope = copies().alwaysPossibly("all alike", s -> isCopied(s) || s.nodes().stream().allMatch(n -> n.value == 0));
        assertTrue(hope.holds("all alike"), hope.text());
    }

    @Test @DisplayName("a node may crash on the way, and restart in a later step")
    void crash() {
        Exploration<Copies> e = copies().cuts(0).crashes(1).restarts(1)
                .sometimes("half done", s -> s.messages().isEmpty() && !s.isUp(0) && s.node(1).value == 7)
                .sometimes("back", s -> s.crashes() == 1 && s.isUp(0) && s.isUp(1) && s.isUp(2)
                        && s.node(0).value == 7 && s.node(0).have.isEmpty() && s.node(1).value == 7);
        assertEquals(1, e.finding("half done").steps());
        assertEquals(2, e.finding("back").steps());
        assertEquals(7, e.replay("back").node(0).value);
        assertTrue(steps(e).contains("while n0 crashes after 1 message;"), steps(e));
    }

    private static boolean isDone(State<Copies> s, int value) {
        return s.nodes().stream().anyMatch(n -> n.done && n.value == value);
    }

    @Test @DisplayName("the result is the same for one thread and for two")
    void threads() {
        String first = "";
        for (int i = 0; i < Depth.of(2, 6); i++) {
            Exploration<Copies> e = explore(3, Copies::new).settling().crashes(1).threads(1 + i % 2)
                    .commands(Scope.ANY, new Copies.Store(7), new Copies.Store(8), new Copies.Store(9))
                    .always("agreed", s -> s.crashes() == 0 || !isDone(s, 8) || !isDone(s, 9));
            String result = e.text() + e.trace("agreed").toText();
            if (i == 0) first = result;
            assertEquals(first, result);
        }
        assertFalse(first.isEmpty());
    }

    @Test @Tag("slow") @DisplayName("nodes that are alike can be taken for one another")
    void symmetric() {
        Exploration<Copies> all = explore(3, Copies::new).settling().commands(2, new Copies.Store(7), new Copies.Store(8))
                .always("never two", s -> !s.messages().isEmpty() || s.nodes().stream().filter(n -> n.done).count() < 2);
        Exploration<Copies> alike = all.symmetric(Copies.class);
        assertEquals(all.finding("never two").steps(), alike.finding("never two").steps());
        assertTrue(alike.states() * 3 < all.states(), alike.states() + " of " + all.states());
        assertEquals(2, alike.replay("never two").nodes().stream().filter(n -> n.done).count());
    }

    @Test @DisplayName("budgets can be raised until a claim breaks")
    void raised() {
        String raised = copies().always("all have it", s -> !s.messages().isEmpty() || s.node(0).value == 0 || isCopied(s))
                .raising(Budget.CUTS).text();
        assertTrue(raised.contains("A bug with 1 step with links cut"), raised);
    }

    // ------------------------------------------------------------------ what goes wrong

    /** Two that never come to an end. */
    static class Endless extends Node<Integer> {
        @Override protected void start() {
            after(ms(1), 0);
        }

        @Override protected void receive(NodeId from, Integer hops) {
            send(peers().getFirst(), 1 - hops);
        }
    }

    @Test @DisplayName("an exchange of messages without end is named, with its beginning")
    void endless() {
        Exploration<Endless> e = explore(2, Endless::new).settling();
        assertTrue(e.failure().startsWith("the network does not settle: 10,000 messages have arrived in one step"), e.failure());
        assertEquals(1, e.explored().failure().steps());
        assertTrue(e.explored().failure().trace().ofKind(Kind.DELIVER).size() > 100);
    }

    @Test @DisplayName("what does not go with it is refused, and what to do instead is said")
    void refused() {
        assertTrue(copies().duplicating().failure().endsWith("leave out duplicating()"));
        assertTrue(copies().losses(1).failure().endsWith("leave out losses(n), and see cuts(n)"));
        assertTrue(copies().eventually("done", s -> s.node(0).done).failure().contains("claim alwaysPossibly(…)"));
        assertTrue(explore(2, Endless::new).cuts(1).failure().contains("goes with settling()"));
    }
}
