package distsys.problems.kinds;

import static distsys.problems.kinds.Agreement.assertAnswer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import distsys.Lab;
import distsys.algo.gossip.Exchange;
import distsys.algo.swim.Belief;
import distsys.algo.swim.Swim;
import distsys.model.NodeId;
import distsys.problems.kinds.CounterStep.Add;
import distsys.problems.kinds.CounterStep.Merge;
import distsys.see.problem.Ordering;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class GossipProblemsTest {

    @Test void swimAgreesWithARankingAndWithRealProbes() {
        var probes = new HashMap<Integer, List<Integer>>();
        Agreement.check(new SwimUpdates(), (instance, parts) -> {
            var accepted = new ArrayList<String>();
            Belief best = instance.initial();
            for (Belief update : instance.updates()) {
                if (rank(update) <= rank(best)) continue;
                best = update;
                accepted.add(String.valueOf(instance.updates().indexOf(update) + 1));
            }
            assertEquals(accepted, parts.get(0).answer());
            List<Integer> targets = probes.computeIfAbsent(instance.pass().members(), GossipProblemsTest::targetsOfOneNode);
            assertAnswer(List.of(latestProbe(instance.pass(), targets)), parts.get(1));
        });
    }

    private static int rank(Belief belief) {
        return 10 * belief.incarnation() + belief.status().ordinal();
    }

    private static List<Integer> targetsOfOneNode(int others) {
        var targets = new ArrayList<Integer>();
        Lab.cluster(others + 1, () -> new Swim() {
            @Override protected void receive(NodeId from, Object message) {
                if (message instanceof Ping && from.index() == 0) targets.add(id().index());
                if (!(message instanceof Period) || id().index() == 0) super.receive(from, message);
            }
        }).withoutFields().run(Lab.seconds(60L * others));
        return targets;
    }

    /** The worst case among all observed passes and members that fit the drawing. */
    private static int latestProbe(SwimUpdates.Pass pass, List<Integer> targets) {
        int done = pass.probed().size(), longest = 0;
        for (int start = 0; start + 2 * pass.members() <= targets.size(); start += pass.members()) {
            for (int member = 1; member <= pass.members(); member++) {
                if (targets.subList(start, start + done).indexOf(member) != pass.probed().indexOf(pass.crashed())) continue;
                longest = Math.max(longest, targets.subList(start + done, targets.size()).indexOf(member));
            }
        }
        return pass.first() + done + longest;
    }

    @Test void gossipAgreesWithIntegerStampsAndExactProbabilities() {
        Agreement.check(new GossipRounds(), (instance, parts) -> {
            int[] stamps = {10, 10, 10, 10};        // the tens are the number, and the ones the writer
            var values = new TreeMap<>(Map.of(10, "milk"));
            for (var event : instance.events()) {
                switch (event) {
                    case GossipRounds.Write(int site, String value) -> {
                        stamps[site] = (stamps[site] / 10 + 1) * 10 + site;
                        values.put(stamps[site], value);
                    }
                    case GossipRounds.Call(int caller, int partner) -> {
                        int newer = Math.max(stamps[caller], stamps[partner]);
                        if (instance.how() != Exchange.PULL) stamps[partner] = newer;
                        if (instance.how() != Exchange.PUSH) stamps[caller] = newer;
                    }
                }
            }
            assertAnswer(Arrays.stream(stamps).mapToObj(values::get).toList(), parts.get(0));
            assertAnswer(List.of(values.lastEntry().getValue()), parts.get(1));
            assertAnswer(List.of(rounds(instance.tail())), parts.get(2));
        });
    }

    /** Without the approximations for large clusters. */
    private static int rounds(GossipRounds.Tail tail) {
        double others = tail.sites() - 1;
        int rounds = 0;
        for (double left = tail.missing(); left >= 1; rounds++) {
            left *= tail.pulls() ? (left - 1) / others : Math.pow(1 - 1 / others, tail.sites() - left);
        }
        return rounds;
    }

    @Test void countersAgreeWithTracingEachTotalBackwards() {
        Agreement.check(new CounterMerge(), (instance, parts) -> {
            var totals = new ArrayList<>(Collections.nCopies(6, 0));
            for (Add add : reaching(1, instance.steps())) {
                int at = add.server() + (add.amount() < 0 ? 3 : 0);
                totals.set(at, totals.get(at) + Math.abs(add.amount()));
            }
            assertAnswer(totals.subList(0, 3), parts.get(0));
            assertAnswer(totals.subList(3, 6), parts.get(1));
        });
    }

    @Test void miscountsAgreeWithThePathsOfTheUpdates() {
        Agreement.check(new Miscount(), (instance, parts) -> {
            var found = new HashSet<List<Integer>>();
            for (List<Integer> order : Agreement.orders(6)) firstMiscount(instance, order).ifPresent(found::add);
            assertEquals(found, Set.copyOf(((Ordering) parts.get(0)).solutions()));
        });
    }

    /** The updates that happened before the server's last state. */
    private static List<Add> reaching(int server, List<CounterStep> steps) {
        var sources = new HashSet<>(List.of(server));
        var updates = new ArrayList<Add>();
        for (CounterStep step : steps.reversed()) {
            if (step instanceof Merge(int from, int to) && sources.contains(to)) sources.add(from);
            if (step instanceof Add add && sources.contains(add.server())) updates.add(add);
        }
        return updates;
    }

    private static Optional<List<Integer>> firstMiscount(Miscount.Instance goal, List<Integer> order) {
        List<CounterStep> steps = order.stream().map(goal.steps()::get).toList();
        for (int length = 1; length <= steps.size(); length++) {
            List<CounterStep> run = steps.subList(0, length);
            if (reaching(0, run).size() == 3 && shown(goal.rule(), paths(0, run)) == goal.shown()) {
                assertNotEquals(weight(run, _ -> true), goal.shown());
                return Optional.of(order.subList(0, length));
            }
        }
        return Optional.empty();
    }

    /** Every path through the run's diagram that ends at this server. Those through later messages come first. */
    private static List<List<CounterStep>> paths(int server, List<CounterStep> run) {
        if (run.isEmpty()) return List.of(List.of());
        List<CounterStep> before = run.subList(0, run.size() - 1);
        UnaryOperator<List<CounterStep>> extend = path -> Stream.concat(path.stream(), Stream.of(run.getLast())).toList();
        List<List<CounterStep>> local = paths(server, before);
        return switch (run.getLast()) {
            case Add add when add.server() == server -> local.stream().map(extend).toList();
            case Merge(int from, int to) when to == server ->
                    Stream.concat(paths(from, before).stream().map(extend), local.stream()).toList();
            default -> local;
        };
    }

    /** A maximum picks the heaviest path, overwriting the latest, and a sum counts an update once per route. */
    private static int shown(Miscount.Rule rule, List<List<CounterStep>> paths) {
        return switch (rule) {
            case ONE_NUMBER -> heaviest(paths, _ -> true);
            case SIGNED -> IntStream.range(0, 3).map(owner -> heaviest(paths, server -> server == owner)).sum();
            case OVERWRITE -> IntStream.range(0, 3).map(owner -> latest(paths, owner)).sum();
            case SUM -> paths.stream()
                    .flatMap(path -> IntStream.range(0, path.size()).mapToObj(at -> path.subList(at, path.size())))
                    .distinct().mapToInt(route -> route.getFirst() instanceof Add add ? add.amount() : 0).sum();
        };
    }

    private static int heaviest(List<List<CounterStep>> paths, IntPredicate owners) {
        return paths.stream().mapToInt(path -> weight(path, owners)).max().orElseThrow();
    }

    private static int latest(List<List<CounterStep>> paths, int owner) {
        return paths.stream().filter(path -> !path.isEmpty() && path.getFirst() instanceof Add add && add.server() == owner)
                .mapToInt(path -> weight(path, server -> server == owner)).findFirst().orElse(0);
    }

    private static int weight(List<CounterStep> path, IntPredicate owners) {
        return path.stream().mapToInt(step -> step instanceof Add add && owners.test(add.server()) ? add.amount() : 0).sum();
    }
}
