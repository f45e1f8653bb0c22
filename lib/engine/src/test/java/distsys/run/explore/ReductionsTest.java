package distsys.run.explore;

import static distsys.Lab.explore;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.Exploration;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.explore.Finding.Verdict;
import distsys.run.explore.Machine.Act;
import distsys.run.explore.Machine.Table;
import java.util.EnumMap;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Leaving out steps without effect never changes the explorer's verdict")
class ReductionsTest {

    private static final int PROGRAMS = Depth.of(250, 5_000), MOST_STATES = 1_500;

    /** Counts, up to two, how often one node has handled one kind of message or timer. */
    private record Tally(int node, int kind) implements Monitor<Integer, Boolean> {
        @Override public Integer initial() {
            return 0;
        }

        @Override public Boolean observe(Step step) {
            boolean counts = step.node().index() == node
                    && step.received() instanceof Machine.Msg msg && msg.kind() == kind;
            return counts ? true : null;
        }

        @Override public Integer next(Integer count, Boolean seen) {
            return Math.min(2, count + 1);
        }
    }

    /** A program in which about half of all messages are ignored. */
    private static Table ignoringMany(Random random, int nodes) {
        Table table = Table.of(random.nextLong(), nodes);
        for (int state = 0; state < Machine.STATES; state++) {
            for (int kind = 0; kind < Machine.KINDS; kind++) {
                if (random.nextBoolean()) continue;
                table.messages()[state][kind] = new Act(state, List.of(), -1, -1, -1, false, -1);
            }
        }
        return table;
    }

    private static Predicate<State<Machine>> condition(Random random) {
        int state = random.nextInt(Machine.STATES), count = 1 + random.nextInt(2);
        Predicate<State<Machine>> condition = switch (random.nextInt(4)) {
            case 0 -> s -> s.node(0).state == state;
            case 1 -> s -> s.node(1).state == state && s.messages().isEmpty();
            case 2 -> s -> s.node(0).state == state && (int) s.monitor() >= count;
            default -> s -> (int) s.monitor() >= count;
        };
        return random.nextBoolean() ? condition : condition.negate();
    }

    private static Exploration<Machine> program(Random random) {
        int nodes = 2 + random.nextInt(2);
        Table table = ignoringMany(random, nodes);
        Exploration<Machine> e = explore(nodes, () -> new Machine(table)).budget(MOST_STATES)
                .monitor(new Tally(random.nextInt(nodes), random.nextInt(Machine.KINDS)));
        int network = random.nextInt(6);
        e = network == 0 ? e.fifo() : network == 1 ? e.duplicating() : e;
        if (random.nextInt(3) == 0) e = e.crashes(1).restarts(random.nextInt(2));
        if (random.nextInt(4) == 0) e = e.losses(1);
        if (random.nextInt(4) == 0) e = e.duplicates(1);
        if (random.nextInt(4) == 0) e = e.within(s -> s.messages().size() <= 2);
        return switch (random.nextInt(6)) {
            case 0 -> e.sometimes("claim", condition(random));
            case 1 -> e.eventually("claim", condition(random));
            case 2 -> e.alwaysPossibly("claim", condition(random));
            default -> e.always("claim", condition(random));
        };
    }

    @Test void onRandomProgramsWithMonitors() {
        var verdicts = new EnumMap<Verdict, Integer>(Verdict.class);
        for (int seed = 0; seed < PROGRAMS; seed++) {
            Exploration<Machine> reduced = program(new Random(31L * seed)), whole = reduced.noOps();
            if (whole.states() > MOST_STATES || reduced.states() > MOST_STATES) continue;
            Verdict verdict = whole.finding("claim").verdict();
            assertEquals(verdict, reduced.finding("claim").verdict(),
                    "seed " + seed + "\n" + whole + "\n" + reduced);
            verdicts.merge(verdict, 1, Integer::sum);
        }
        assertTrue(verdicts.get(Verdict.HOLDS) > PROGRAMS / 10
                && verdicts.get(Verdict.FAILS) > PROGRAMS / 10, verdicts::toString);
    }

    record Put(int value) {}
    record Get() {}
    record Ok() {}
    record Got(int value) {}

    static final class Forgetful extends Node<Object> {
        @Override protected void receive(NodeId from, Object request) {
            send(from, request instanceof Put ? new Ok() : new Got(0));
        }
    }

    /** Does nothing with the reply to its read. */
    static final class Caller extends Node<Object> {
        @Override protected void start() {
            send(members().getFirst(), new Put(1));
        }

        @Override protected void receive(NodeId from, Object reply) {
            if (reply instanceof Ok) send(from, new Get());
        }
    }

    @Test void aStoreThatForgetsEveryWriteIsNotLinearizable() {
        var register = Linearizable.<Integer>of(0,
                (value, op) -> op instanceof Put(int put) ? new Linearizable.Effect<>(put, new Ok())
                        : new Linearizable.Effect<>(value, new Got(value)),
                step -> step.node().index() == 0 ? null : new Seen(step.node(), step.received(),
                        step.sent().isEmpty() ? null : step.sent().getFirst().message()));
        var store = explore(1, Forgetful::new).with(1, Caller::new).monitor(register)
                .always("linearizable", Linearizable::holds);
        assertFalse(store.holds("linearizable"));
        assertEquals(4, store.finding("linearizable").steps());
    }
}
