package distsys.problems.kinds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Lab;
import distsys.algo.commit.Party;
import distsys.algo.commit.TwoPhase;
import distsys.model.Context;
import distsys.model.Lifecycle;
import distsys.model.NodeId;
import distsys.problems.kinds.CommitRun.Phase;
import distsys.run.world.NodeDisk;
import distsys.see.problem.Ordering;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CommitRecoveryTest {

    private static final int C = 0, A = 1, B = 2;

    @Test void actionsAreSafeInEveryStateOfTheRealProtocol() {
        Set<List<Phase>> worlds = reachableDisks();
        Agreement.check(new CommitRecovery(), (instance, parts) -> {
            assertTrue(worlds.contains(instance.disks()));
            assertEquals(Stream.of(1, 2, 3, 4).map(node -> safeAction(instance, node, worlds)).toList(), parts.get(0).answer());
        });
    }

    @Test void runsFailOnRealNodes() {
        Agreement.check(new BrokenCommit(), (instance, parts) -> {
            var failures = new HashMap<List<Integer>, String>();
            findFailures(instance, List.of(), failures);
            assertEquals(failures.keySet(), Set.copyOf(((Ordering) parts.get(0)).solutions()));
            assertEquals(failures.values().stream().distinct().toList(), parts.get(1).answer());
        });
    }

    private static Set<List<Phase>> reachableDisks() {
        var worlds = new HashSet<List<Phase>>();
        Lab.<TwoPhase>explore(5, Unasking::new).threads(1).always("is recorded", state -> {
            worlds.add(state.nodes().stream().map(CommitRecoveryTest::phase).toList());
            return true;
        }).orThrow();
        return worlds;
    }

    /** Questions would multiply the states, and lead to no other disks. */
    private static final class Unasking extends TwoPhase {
        @Override protected void late() {
            if (coordinates()) super.late();
            else patience(ms(100));
        }
    }

    private static Phase phase(TwoPhase node) {
        if (node.finished() == null) return node.isPrepared() ? Phase.PREPARED : Phase.NOTHING;
        return node.finished() ? Phase.COMMITTED : Phase.ABORTED;
    }

    /** An action is safe if it is right in every state that looks the same from the node's rack. */
    private static String safeAction(CommitRecovery.Instance instance, int node, Set<List<Phase>> worlds) {
        List<Integer> rack = Stream.of(0, 1, 2, 3, 4)
                .filter(other -> instance.racks().get(other).equals(instance.racks().get(node))).toList();
        List<String> outcomes = worlds.stream()
                .filter(world -> rack.stream().allMatch(other -> world.get(other) == instance.disks().get(other)))
                .map(world -> world.contains(Phase.COMMITTED) ? "commit" : "abort").distinct().toList();
        return outcomes.size() == 1 ? outcomes.getFirst() : "wait";
    }

    private static void findFailures(BrokenCommit.Instance instance, List<Integer> order, Map<List<Integer>, String> failures) {
        var run = new RealRun(instance.change());
        if (!order.stream().map(instance.steps()::get).allMatch(run::take)) return;
        if (run.isTorn()) {
            failures.put(order, "safety");
        } else if (run.staysInDoubt()) {
            failures.put(order, "liveness");
        } else {
            IntStream.range(0, instance.steps().size()).filter(step -> !order.contains(step)).forEach(step ->
                    findFailures(instance, Stream.concat(order.stream(), Stream.of(step)).toList(), failures));
        }
    }

    /** The library's node with the problem's assumptions and one changed rule. */
    private static final class Changed extends TwoPhase {
        private final CommitChange change;
        private boolean restarted;

        Changed(CommitChange change) {
            this.change = change;
        }

        @Override protected void prepare() {
            super.prepare();
            if (change == CommitChange.UNSAVED_VOTE) disk().delete("prepared");
        }

        @Override protected void decide(boolean commit) {
            super.decide(commit);
            if (change == CommitChange.UNSAVED_DECISION) disk().delete("finished");
        }

        @Override protected void late() {
            if (coordinates()) super.late();
            else if (change == CommitChange.ABORTS_IN_DOUBT) finish(false);
            else if (change == CommitChange.COMMITS_IN_DOUBT) finish(true);
            else if (change == CommitChange.NO_QUESTION_AFTER_RESTART && restarted) patience(ms(100));
            else if (change != CommitChange.ASKS_ONCE || !disk().read("asked", false)) super.late();
            disk().write("asked", true);
        }

        @Override protected void question(NodeId from) {
            if (change == CommitChange.SILENT_AFTER_RESTART && restarted) return;
            if (change != CommitChange.FORGETS_ABORTS || Boolean.TRUE.equals(finished())) super.question(from);
        }

        @Override protected void recover() {
            restarted = true;
            if (finished() != null) return;
            if (coordinates()) super.recover();
            else if (!isPrepared()) finish(false);
            else patience(ms(100));
        }
    }

    /** Three such nodes, whose messages and timers wait until a step asks for them. */
    private static final class RealRun {
        private record Mail(int from, int to, Object body) {}

        private static final List<NodeId> IDS = Stream.of(C, A, B).map(NodeId::of).toList();

        private final CommitChange change;
        private final TwoPhase[] nodes = new TwoPhase[3];
        private final List<NodeDisk> disks = IDS.stream().map(_ -> new NodeDisk(IDS, () -> { })).toList();
        private final Map<Integer, Object> timers = new HashMap<>();
        private final List<Mail> mail = new ArrayList<>();

        RealRun(CommitChange change) {
            this.change = change;
            List.of(C, A, B).forEach(this::boot);
            fire(C);
            deliver(C, B, new Party.Prepare());
            deliver(B, C, new Party.Vote(true));
        }

        /** False if the step is impossible. */
        boolean take(CommitStep step) {
            return switch (step) {
                case PREPARE -> deliver(C, A, new Party.Prepare());
                case VOTE -> deliver(A, C, new Party.Vote(true)) || deliver(A, C, new Party.Vote(false));
                case LOSE_VOTE -> mail.removeIf(sent -> sent.body() instanceof Party.Vote);
                case COMMIT_A, ABORT_A -> deliver(C, A, new Party.Decision(step == CommitStep.COMMIT_A));
                case COMMIT_B, ABORT_B -> deliver(C, B, new Party.Decision(step == CommitStep.COMMIT_B));
                case LOSE_DECISION -> mail.removeIf(sent -> sent.to() == A && sent.body() instanceof Party.Decision);
                case TIMEOUT_C -> fire(C);
                case TIMEOUT_A -> fire(A);
                case RESTART_C, RESTART_A -> {
                    boot(step == CommitStep.RESTART_C ? C : A);
                    yield true;
                }
            };
        }

        boolean isTorn() {
            return nodes[A].finished() != null && Boolean.valueOf(!nodes[A].finished()).equals(nodes[B].finished());
        }

        /** Continues the run without faults. */
        boolean staysInDoubt() {
            List<TwoPhase> inDoubt = Stream.of(nodes).filter(TwoPhase::isPrepared).toList();
            for (int node : List.of(C, A, B)) {
                fire(node);
                deliverFrom(0);
            }
            return inDoubt.stream().anyMatch(TwoPhase::isPrepared);
        }

        private boolean fire(int node) {
            if (!timers.containsKey(node)) return false;
            int older = mail.size();
            Lifecycle.receive(nodes[node], IDS.get(node), timers.remove(node));
            if (node != C) deliverFrom(older);      // a question and its answer take no time
            return true;
        }

        private void deliverFrom(int position) {
            while (mail.size() > position) {
                Mail sent = mail.remove(position);
                Lifecycle.receive(nodes[sent.to()], IDS.get(sent.from()), sent.body());
            }
        }

        private boolean deliver(int from, int to, Object body) {
            if (!mail.remove(new Mail(from, to, body))) return false;
            Lifecycle.receive(nodes[to], IDS.get(from), body);
            return true;
        }

        private void boot(int node) {
            InvocationHandler engine = (_, method, args) -> switch (method.getName()) {
                case "id" -> IDS.get(node);
                case "members" -> IDS;
                case "disk" -> disks.get(node);
                case "send" -> mail.add(new Mail(node, ((NodeId) args[0]).index(), args[1]));
                case "after" -> timers.put(node, args[1]);
                case "cancel" -> timers.remove(node);
                case "log" -> null;
                default -> throw new UnsupportedOperationException(method.getName());
            };
            var context = (Context) Proxy.newProxyInstance(Context.class.getClassLoader(), new Class<?>[] {Context.class}, engine);
            timers.remove(node);
            nodes[node] = Lifecycle.create(context, () -> new Changed(change));
            Lifecycle.start(nodes[node]);
        }
    }
}
