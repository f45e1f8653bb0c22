package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static distsys.Lab.uniform;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.explore.Monitor;
import distsys.run.explore.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Calls that add nodes keep their order, since that gives the nodes their indices. So do calls that
 * add to a fault plan. All others may come anywhere.
 */
@DisplayName("The order of independent builder calls never changes a verdict")
class BuilderOrderTest {

    private static final int PROGRAMS = Depth.of(60, 1_000), ORDERS = 4;

    /** Greets everyone once, and counts the greetings. */
    static final class Greeter extends Node<String> {
        int heard;

        @Override protected void start() {
            broadcast("hello");
        }

        @Override protected void receive(NodeId from, String text) {
            if (heard < 3) heard++;
        }
    }

    /** Counts the deliveries, up to four. */
    private record Deliveries() implements Monitor<Integer, Boolean> {
        @Override public Integer initial() {
            return 0;
        }

        @Override public Boolean observe(Step step) {
            return step.received() == null ? null : true;
        }

        @Override public Integer next(Integer count, Boolean delivered) {
            return Math.min(4, count + 1);
        }
    }

    private static int heard(List<Node<?>> nodes) {
        return nodes.stream().mapToInt(node -> node instanceof Greeter one ? one.heard : 0).sum();
    }

    /** Some of the calls, as one program in which they keep their order. */
    private static <T> List<UnaryOperator<T>> some(Random random, List<UnaryOperator<T>> calls) {
        return calls.stream().filter(_ -> random.nextBoolean()).toList();
    }

    /** Each of the calls as a sequence of its own. */
    private static <T> List<List<UnaryOperator<T>>> each(List<UnaryOperator<T>> calls) {
        return new ArrayList<>(calls.stream().map(List::of).toList());
    }

    private static <T> T interleaved(T start, List<List<UnaryOperator<T>>> sequences,
                                     Random order) {
        var turns = new ArrayList<Deque<UnaryOperator<T>>>();
        for (List<UnaryOperator<T>> sequence : sequences) {
            turns.addAll(Collections.nCopies(sequence.size(), new ArrayDeque<>(sequence)));
        }
        Collections.shuffle(turns, order);
        T built = start;
        for (Deque<UnaryOperator<T>> sequence : turns) built = sequence.remove().apply(built);
        return built;
    }

    private static List<List<UnaryOperator<Cluster<Node<?>>>>> clusterCalls(Random random) {
        int most = 2 + random.nextInt(10);
        long seed = random.nextInt(100);
        List<List<UnaryOperator<Cluster<Node<?>>>>> calls = each(some(random, List.of(
                c -> c.seed(seed), c -> c.loss(0.2), c -> c.duplication(0.2), Cluster::fifo,
                c -> c.latency(uniform(ms(1), ms(40))), c -> c.skew(ms(5)), Cluster::strict,
                c -> c.until(ms(30)), c -> c.until(nodes -> heard(nodes) > most + 1),
                c -> c.probe("heard", ms(5), BuilderOrderTest::heard),
                Cluster::withSplits, Cluster::crashesInside)));
        calls.add(List.of(c -> c.always("quiet", nodes -> heard(nodes) <= most)));
        calls.add(some(random, List.of(c -> c.with(1, Greeter::new),
                c -> c.withClients(1, Greeter::new), c -> c.with(2, Greeter::new),
                c -> c.client("ann", ann -> ann.tell(ann.node(0), "hello")))));
        calls.add(some(random, List.of(c -> c.crash(1, ms(2), ms(6)),
                c -> c.partition(ms(1), ms(8), 0), c -> c.randomFaults(ms(20)),
                c -> c.split(ms(3), ms(9), 1), c -> c.randomSplits(ms(20)),
                c -> c.crash(node -> heard(List.of(node)) > 1, ms(7)),
                c -> c.split(node -> heard(List.of(node)) > 0, ms(4), ms(9)))));
        return calls;
    }

    @Test void ofACluster() {
        int failed = 0;
        for (int seed = 0; seed < PROGRAMS; seed++) {
            var random = new Random(seed);
            var calls = clusterCalls(random);
            Cluster<Node<?>> start = cluster(2, Greeter::new);
            Run<?> first = interleaved(start, calls, random).run();
            if (first.failed()) failed++;
            for (int i = 0; i < ORDERS; i++) {
                assertEquals(first.text(), interleaved(start, calls, random).run().text(),
                        "seed " + seed);
            }
        }
        assertTrue(failed > PROGRAMS / 10 && failed < PROGRAMS * 9 / 10, failed + " fail");
    }

    private static List<List<UnaryOperator<Exploration<Node<?>>>>> explorerCalls(Random random) {
        int most = 1 + random.nextInt(7), crashes = random.nextInt(2);
        List<List<UnaryOperator<Exploration<Node<?>>>>> calls = each(some(random, List.of(
                e -> e.restarts(1), e -> e.losses(1), Exploration::fifo, Exploration::noOps,
                Exploration::crashesBetween, e -> e.crashing(List.of(1)), e -> e.names("a", "b"),
                e -> e.within(s -> heard(s.nodes()) < 6))));
        calls.addAll(each(List.of(e -> e.crashes(crashes), e -> e.monitor(new Deliveries()),
                e -> e.budget(2_000),
                e -> e.always("quiet", s -> heard(s.nodes()) + (int) s.monitor() <= 2 * most))));
        calls.add(some(random, List.of(e -> e.with(1, Greeter::new),
                e -> e.client("ann", ann -> ann.tell(ann.node(0), "hello")),
                e -> e.commands(1, "hello"))));
        return calls;
    }

    @Test void ofAnExploration() {
        int failed = 0;
        for (int seed = 0; seed < PROGRAMS; seed++) {
            var random = new Random(seed);
            var calls = explorerCalls(random);
            Exploration<Node<?>> start = explore(2, Greeter::new);
            Exploration<?> first = interleaved(start, calls, random);
            if (first.hasViolation()) failed++;
            for (int i = 0; i < ORDERS; i++) {
                assertEquals(first.text(), interleaved(start, calls, random).text(),
                        "seed " + seed);
            }
        }
        assertTrue(failed > PROGRAMS / 10 && failed < PROGRAMS * 9 / 10, failed + " fail");
    }
}
