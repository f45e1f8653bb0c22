package distsys.problems.kinds;

import distsys.see.problem.Choice;
import distsys.see.problem.Ordering;
import distsys.see.problem.Ordering.Verdict;
import distsys.see.problem.Problem;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Asks for a run in which two-phase commit with a flaw goes wrong. The answers come from the model
 * {@link CommitRun}; the test plays every order on the library's nodes, with the same flaw.
 */
public final class BrokenCommit implements Generator<BrokenCommit.Instance> {

    private static final int STEPS = 6;

    record Instance(CommitChange change, List<CommitStep> steps) {}

    @Override public Instance draw(Random random) {
        CommitChange change = Lists.pick(List.of(CommitChange.values()), random);
        return new Instance(change, drawSteps(change, random));
    }

    /** A loss and a decision for B are always offered, or the steps would give away what the change costs. */
    private static List<CommitStep> drawSteps(CommitChange change, Random random) {
        Set<CommitStep> offered = EnumSet.copyOf(change.example);
        offered.add(CommitStep.LOSE_DECISION);
        offered.add(offered.contains(CommitStep.VOTE) ? CommitStep.COMMIT_B : CommitStep.ABORT_B);
        offered.add(CommitStep.VOTE);
        while (offered.size() < STEPS) offered.add(Lists.pick(List.of(CommitStep.values()), random));
        return Lists.shuffled(offered, random);
    }

    @Override public Optional<Problem> pose(Instance instance) {
        CommitChange change = instance.change();
        return Optional.of(new Problem()
                .tell("In two-phase commit, coordinator C has B’s yes. C’s “prepare” is in flight to A, which is "
                        + "able to commit. Messages in flight survive crashes.")
                .tell("Normally, nodes save their yes votes and decisions, and a node that restarts with nothing saved "
                        + "aborts. C aborts if a vote is overdue, and sends each decision once to A and B. A participant "
                        + "in doubt asks only C, and only when it times out, which it does repeatedly. C answers "
                        + "immediately if it has decided, and otherwise not at all.")
                .tell("The flaw: " + change.rule + ".")
                .ask(askRun(change, instance.steps())).ask(askCost(change)));
    }

    private static Ordering askRun(CommitChange change, List<CommitStep> steps) {
        String question = "Build a run that ends with one participant committed and the other aborted, or with "
                + "one in doubt that will never learn the decision, even if nothing else fails.";
        return DeadEndJudge.ordering(question, steps, step -> step.label, taken -> judge(change, taken),
                taken -> new CommitRun(change, taken).whyDeadEnd(), "Any order works if " + change.failure);
    }

    private static Verdict judge(CommitChange change, List<CommitStep> steps) {
        var run = new CommitRun(change, steps.subList(0, steps.size() - 1));
        CommitStep last = steps.getLast();
        if (!run.allows(last)) return Verdict.refused(last.objection + " " + run.describe());
        run.take(last);
        return run.isTorn() || run.isStuck() ? Verdict.SOLVED : Verdict.OPEN;
    }

    private static Choice askCost(CommitChange change) {
        boolean tears = new CommitRun(change, change.example).isTorn();
        String reason = tears
                ? "Both participants still finish, but they can disagree. That violates safety: no later step can undo it."
                : "No node contradicts C’s one saved decision, so safety holds. But A may never learn it, which violates liveness.";
        return Choice.one("Which kind of property does the flaw violate?")
                .option("safety", tears, reason).option("liveness", !tears, reason);
    }
}
