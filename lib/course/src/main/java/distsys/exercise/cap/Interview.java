package distsys.exercise.cap;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.cap.Op;
import distsys.algo.cap.Policy;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.NodeId;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** Asks a policy directly, about clusters that are too small or too large for a {@link Market}, and for longer than a market lasts. */
final class Interview {

    /** Up to this size, every size is tried with every number of reachable replicas. */
    private static final int SMALL = 13;
    private static final List<Integer> LARGE = List.of(16, 17, 32, 33, 64, 65, 100, 101, 128, 129, 256, 257, 1_000, 1_001);
    /** One replica is asked this often on each side of a long partition. */
    private static final int LONG = 1_100;

    private final Trial<Policy> trial;
    private final Draws draws;
    private final BiPredicate<Op, Boolean> judged;

    private Interview(Trial<Policy> trial, BiPredicate<Op, Boolean> judged) {
        this.trial = trial;
        this.judged = judged;
        draws = trial.draws(2);
    }

    /** @param judged whether the property is about this kind of request, with or without a majority */
    static void hold(Trial<Policy> trial, BiPredicate<Op, Boolean> judged) {
        var interview = new Interview(trial, judged);
        for (int size = 1; size <= SMALL; size++) interview.upAndDown(size, IntStream.rangeClosed(1, size).boxed().toList());
        for (int size : LARGE) interview.upAndDown(size, List.of(1, size / 2, size / 2 + 1, size - 1, size));
        var counts = new ArrayList<>(Collections.nCopies(LONG, 3));
        counts.addAll(Collections.nCopies(LONG, 2));
        counts.addAll(List.of(3, 3, 3));
        interview.ask(5, 0, counts, false);
    }

    private void upAndDown(int size, List<Integer> counts) {
        ask(size, 0, counts, true);
        ask(size, size - 1, counts.reversed(), true);
    }

    /** Every request is made, even if it is not judged: a policy may remember it. */
    private void ask(int size, int self, List<Integer> counts, boolean everyOp) {
        List<NodeId> members = IntStream.range(0, size).mapToObj(NodeId::of).toList();
        List<NodeId> others = members.stream().filter(member -> member.index() != self).toList();
        Policy policy = trial.make(members);
        int asked = 0;
        for (int count : counts) {
            var reachable = new ArrayList<>(draws.shuffled(others).subList(0, count - 1));
            reachable.add(members.get(self));
            Collections.sort(reachable);
            boolean majority = 2 * count > size;
            for (Op op : everyOp ? List.of(Op.values()) : List.of(Op.values()[asked % Op.values().length])) {
                boolean served = policy.mayServe(op, List.copyOf(reachable));
                asked++;
                if (!judged.test(op, majority) || served == (majority || op == Op.BROWSE)) continue;
                throw broken(served ? "served-without-majority" : "refused-although-could-served",
                        served ? "It was served without a majority." : "It was refused although it could be served.",
                        "In a cluster of " + Plural.of(size, "replica") + ", n" + self + " could reach " + count + ", itself included"
                        + (size <= SMALL ? ": " + reachable : "") + ". Its request number " + asked + " was a " + op + ".")
                        .expected(served ? "refused" : "served", served ? "served" : "refused")
                        .becauseOfCall(trial.lastCall(), "At request number " + asked + ", n" + self + " reaches " + count + " of "
                                + Plural.of(size, "replica") + ", so it must " + (served ? "refuse" : "serve") + " this " + op + ".");
            }
        }
    }
}
