package distsys.algo.crdt;

import static distsys.Lab.explore;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.model.Draws;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.explore.State;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("Every type without conflicts")
class LawsTest {

    private static final int SEEDS = Depth.of(50, 200), STEPS = 12;

    /** Three replicas that update and merge at random; every state that one of them was in, and every delta. */
    private static final class Past {
        final List<Crdt<?>> replicas, states = new ArrayList<>(), deltas = new ArrayList<>();

        Past(Kind kind, Draws draws) {
            replicas = new ArrayList<>(Collections.nCopies(3, kind.empty));
            for (int step = 0; step < STEPS; step++) {
                int i = draws.nextInt(3);
                Crdt<?> before = replicas.get(i), news = replicas.get(draws.nextInt(3));
                if (draws.chance(0.6)) {
                    news = kind.delta(before, NodeId.of(i), draws.nextInt(Kind.CHOICES));
                    deltas.add(news);
                }
                Crdt<?> after = Kind.merge(before, news);
                assertEquals(after, Kind.merge(after, before), "an update only adds to what was known");
                replicas.set(i, after);
                states.add(after);
            }
        }
    }

    @ParameterizedTest @EnumSource @DisplayName("merges in any order, in any company, any number of times, and its updates only add")
    void lattice(Kind kind) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Draws draws = Keyed.stream(seed, 33, kind.ordinal());
            var past = new Past(kind, draws);
            for (int i = 0; i < STEPS; i++) {
                Crdt<?> a = draws.pick(past.states), b = draws.pick(past.states), c = draws.pick(past.states);
                assertEquals(Kind.merge(a, b), Kind.merge(b, a));
                assertEquals(Kind.merge(Kind.merge(a, b), c), Kind.merge(a, Kind.merge(b, c)));
                assertEquals(a, Kind.merge(a, a));
            }
        }
    }

    @ParameterizedTest @EnumSource @DisplayName("is the sum of its deltas, in any order")
    void deltas(Kind kind) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Draws draws = Keyed.stream(seed, 34, kind.ordinal());
            var past = new Past(kind, draws);
            Crdt<?> whole = past.replicas.stream().reduce(kind.empty, Kind::merge, Kind::merge);
            assertEquals(whole, draws.shuffled(past.deltas).stream().reduce(kind.empty, Kind::merge, Kind::merge));
        }
    }

    /** A replica that tells its updates to all: n0 adds, then removes, while n1 adds the same and n2 removes it, each when it likes. */
    private static final class Copy extends Node<Copy.Msg> {
        sealed interface Msg {}
        record Update(int which) implements Msg {}
        record News(String name, Crdt<?> delta) implements Msg {}

        private final Kind kind;
        private Crdt<?> value;
        private final TreeSet<String> heard = new TreeSet<>();

        Copy(Kind kind) {
            this.kind = kind;
            value = kind.empty;
        }

        @Override protected void start() {
            after(ms(1), new Update(1));
        }

        @Override protected void receive(NodeId from, Msg msg) {
            switch (msg) {
                case Update(int which) -> {
                    var news = new News(id() + " " + which, kind.delta(value, id(), which == 2 || id().index() == 2 ? 2 : 0));
                    hear(news);
                    broadcast(news);
                    if (id().index() == 0 && which == 1) after(ms(1), new Update(2));
                }
                case News news -> hear(news);
            }
        }

        private void hear(News news) {
            heard.add(news.name());
            value = Kind.merge(value, news.delta());
        }

        static boolean agree(State<Copy> s) {
            for (Copy a : s.nodes()) for (Copy b : s.nodes()) if (a.heard.equals(b.heard) && !a.value.equals(b.value)) return false;
            return true;
        }
    }

    @ParameterizedTest @EnumSource @DisplayName("is equal wherever the same updates were heard, in every order, also twice")
    void everyOrder(Kind kind) {
        var all = explore(3, () -> new Copy(kind)).duplicating().always("equal", Copy::agree)
                .sometimes("all heard all", s -> s.nodes().stream().allMatch(n -> n.heard.size() == 4)).run();
        assertTrue(all.isExhaustive() && all.holds("equal") && all.holds("all heard all"), all::text);
    }
}
