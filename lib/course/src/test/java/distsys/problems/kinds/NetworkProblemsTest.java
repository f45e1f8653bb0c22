package distsys.problems.kinds;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.problems.kinds.Agreement.assertAnswer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import distsys.algo.rpc.Remembering;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.problems.kinds.ClockOffset.Exchange;
import distsys.problems.kinds.Retries.Step;
import distsys.problems.kinds.RetryServer.Call;
import distsys.problems.kinds.RetryServer.Flaw;
import distsys.run.Fault;
import distsys.see.problem.Ordering;
import distsys.see.problem.Part;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The problems of unit 1. */
class NetworkProblemsTest {

    @Test void stampsAgreeWithPathsThroughTheDiagram() {
        Agreement.check(new Stamping(), (instance, parts) -> {
            StampDiagram run = instance.run();
            assertAnswer(List.of(longestChain(run, instance.lamport())), parts.get(0));
            assertAnswer(IntStream.range(0, 3).mapToObj(process -> StampDiagram.events()
                    .filter(event -> run.process(event) == process && reaches(run, event, instance.vector())).count())
                    .toList(), parts.get(1));
            assertSet(StampDiagram.events()
                    .filter(event -> !reaches(run, event, instance.concurrent()) && !reaches(run, instance.concurrent(), event))
                    .mapToObj(run::name).toList(), parts.get(2));
        });
    }

    private static IntStream causes(StampDiagram run, int event) {
        return IntStream.range(0, event)
                .filter(other -> run.process(other) == run.process(event) || run.dots().get(event).send() == other);
    }

    private static int longestChain(StampDiagram run, int event) {
        return 1 + causes(run, event).map(cause -> longestChain(run, cause)).max().orElse(0);
    }

    private static boolean reaches(StampDiagram run, int from, int to) {
        return from == to || causes(run, to).anyMatch(cause -> reaches(run, from, cause));
    }

    @Test void clockOffsetsAgreeWithASearchAndASimulatedClock() {
        Agreement.check(new ClockOffset(), (exchange, parts) -> {
            List<Integer> possible = IntStream.range(-500, 500)
                    .filter(offset -> Math.min(requestDelay(exchange, offset), replyDelay(exchange, offset)) >= exchange.fastest())
                    .boxed().toList();
            int symmetric = possible.stream().filter(offset -> requestDelay(exchange, offset) == replyDelay(exchange, offset))
                    .findFirst().orElseThrow();
            assertAnswer(List.of(exchange.heard() + symmetric), parts.get(0));
            assertAnswer(List.of(exchange.heard() + possible.getFirst(), exchange.heard() + possible.getLast()), parts.get(1));
            int worst = possible.stream().mapToInt(offset -> Math.abs(offset - symmetric)).max().orElseThrow();
            long lifetime = Long.parseLong(parts.get(2).answer().getFirst());
            assertEquals(exchange.tolerance(), errorAfter(lifetime, worst, exchange.drift()), 0.001);
        });
    }

    private static int requestDelay(Exchange exchange, int offset) {
        return exchange.received() - (exchange.asked() + offset);
    }

    private static int replyDelay(Exchange exchange, int offset) {
        return exchange.heard() + offset - exchange.replied();
    }

    private static final class Idle extends Node<Object> {
        @Override protected void receive(NodeId from, Object msg) {}
    }

    /** Errors are in milliseconds. */
    private static double errorAfter(long seconds, int initialError, int partsPerMillion) {
        Trace trace = cluster(1, Idle::new)
                .fault(new Fault.ClockJump(ms(0), 0, ms(initialError)), new Fault.ClockDrift(ms(0), 0, partsPerMillion / 1e6))
                .run(seconds(seconds)).trace();
        long now = seconds(seconds).toNanos();
        return (trace.clock(trace.nodes().getFirst(), now) - now) / 1e6;
    }

    @Test void timeoutsAgreeWithACountdownAndAllGroupsOfReplicas() {
        Agreement.check(new Timeouts(), (instance, parts) -> {
            assertSet(suspicions(instance, instance.timeout()).stream().filter(time -> time < instance.crash()).toList(), parts.get(0));
            int detected = IntStream.range(1, 100).map(timeout -> suspicions(instance, timeout).getFirst())
                    .filter(time -> time >= instance.crash()).findFirst().orElseThrow();
            assertAnswer(List.of(detected - instance.crash()), parts.get(1));
            assertAnswer(List.of(mostCrashes(instance.replicas(), instance.writeQuorum())), parts.get(2));
        });
    }

    private static List<Integer> suspicions(Timeouts.Instance instance, int timeout) {
        var times = new ArrayList<Integer>();
        int left = timeout;
        for (int now = instance.arrivals().getFirst(); now < 200; now++) {
            left = instance.arrivals().contains(now) ? timeout : left - 1;
            if (left == 0) times.add(now);
        }
        return times;
    }

    /** Groups are bit sets. The survivors must contain some write quorum, and overlap every one. */
    private static int mostCrashes(int replicas, int write) {
        int all = (1 << replicas) - 1;
        List<Integer> quorums = IntStream.rangeClosed(0, all).filter(group -> Integer.bitCount(group) == write).boxed().toList();
        return IntStream.range(0, replicas).filter(crashes -> {
            int alive = all >> crashes;
            return quorums.stream().anyMatch(group -> (group & alive) == group) && quorums.stream().allMatch(group -> (group & alive) != 0);
        }).max().orElseThrow();
    }

    @Test void retriesAgreeWithTheRealFilter() {
        Agreement.check(new Retries(), (instance, parts) -> {
            List<List<Step>> runs = possibleRuns(instance.steps());
            List<Integer> correct = runs.stream().map(run -> finalNumber(instance, null, run)).toList();
            assertSet(correct, parts.get(0));
            assertFalse(correct.contains(instance.goal()));
            assertEquals(runs.stream().filter(run -> finalNumber(instance, instance.flaw(), run) == instance.goal())
                    .map(run -> run.stream().map(instance.steps()::indexOf).toList()).collect(Collectors.toSet()),
                    Set.copyOf(((Ordering) parts.get(1)).solutions()));
        });
    }

    private static List<List<Step>> possibleRuns(List<Step> steps) {
        return Agreement.orders(steps.size()).stream().map(order -> order.stream().map(steps::get).toList())
                .filter(run -> run.indexOf(Step.ANN_1) < Math.min(run.indexOf(Step.ANN_1_AGAIN), run.indexOf(Step.ANN_2)))
                .filter(run -> run.indexOf(Step.ANN_2) < run.indexOf(Step.ANN_2_AGAIN)).toList();
    }

    /** @param flaw null for a correct server */
    private static int finalNumber(Retries.Instance instance, Flaw flaw, List<Step> run) {
        var filter = new Remembering();
        var number = new AtomicInteger(instance.initial());
        var executed = new ArrayList<Call>();
        for (Step step : run) {
            if (step == Step.CRASH) {
                if (flaw == Flaw.TABLE_IN_MEMORY) filter = new Remembering();
                if (flaw == Flaw.NUMBER_IN_MEMORY) number.set(instance.initial());
                continue;
            }
            Call call = instance.calls().get(step.call);
            String name = isForgotten(flaw, call, executed) ? "a stranger" : call.client();
            filter.handle(name, call.id(), 0, () -> {
                executed.add(call);
                return number.updateAndGet(old -> old * call.factor() + call.addend());
            });
        }
        return number.get();
    }

    private static boolean isForgotten(Flaw flaw, Call call, List<Call> executed) {
        if (!executed.contains(call)) return false;
        List<Call> since = executed.subList(executed.indexOf(call) + 1, executed.size());
        return switch (flaw) {
            case TWO_ENTRIES -> since.size() >= 2;
            case ONE_PER_CLIENT -> since.stream().anyMatch(later -> later.client().equals(call.client()));
            case FORGETS_ACKNOWLEDGED -> since.stream().anyMatch(later -> later.client().equals(call.client()) && later.id() > call.id());
            case null, default -> false;
        };
    }

    private static void assertSet(Collection<?> expected, Part part) {
        assertAnswer(expected.stream().map(String::valueOf).distinct().sorted().toList(), part);
    }
}
