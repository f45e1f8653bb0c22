package distsys.problems.kinds;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Two-phase commit with a changed rule, one step at a time. The coordinator C has B's yes, and its
 * "prepare" is in flight to A. This is a model, because the library's protocol has no such variants.
 */
final class CommitRun {

    /** How far a node has come. */
    enum Phase {
        NOTHING("is undecided"), PREPARED("is in doubt"), COMMITTED("has committed"), ABORTED("has aborted");

        private final String text;

        Phase(String text) {
            this.text = text;
        }

        boolean isFinal() {
            return this == COMMITTED || this == ABORTED;
        }
    }

    private final CommitChange change;
    /** Each message is named by the step that delivers it. */
    private final Set<CommitStep> inFlight = EnumSet.of(CommitStep.PREPARE);
    private Phase coordinator = Phase.NOTHING, a = Phase.NOTHING, b = Phase.PREPARED;
    private boolean votedYes, hasAsked, aRestarted, coordinatorRestarted;

    /** The state after these steps, each of which must be possible. */
    CommitRun(CommitChange change, List<CommitStep> steps) {
        this.change = change;
        steps.forEach(this::take);
    }

    boolean allows(CommitStep step) {
        return switch (step) {
            case PREPARE, VOTE, COMMIT_A, ABORT_A, COMMIT_B, ABORT_B -> inFlight.contains(step);
            case LOSE_VOTE -> allows(CommitStep.VOTE);
            case LOSE_DECISION -> isDecisionInFlight();
            case TIMEOUT_C -> !coordinator.isFinal();
            case TIMEOUT_A -> a == Phase.PREPARED;
            case RESTART_C, RESTART_A -> true;
        };
    }

    void take(CommitStep step) {
        inFlight.remove(step);
        switch (step) {
            case PREPARE -> vote();
            case VOTE -> decide(votedYes);
            case LOSE_VOTE -> inFlight.remove(CommitStep.VOTE);
            case COMMIT_A -> a = moved(a, Phase.COMMITTED);
            case ABORT_A -> a = moved(a, Phase.ABORTED);
            case COMMIT_B -> b = moved(b, Phase.COMMITTED);
            case ABORT_B -> b = moved(b, Phase.ABORTED);
            case LOSE_DECISION -> inFlight.removeAll(List.of(CommitStep.COMMIT_A, CommitStep.ABORT_A));
            case TIMEOUT_C -> decide(false);
            case TIMEOUT_A -> {
                a = afterTimeout();
                hasAsked = true;
            }
            case RESTART_C -> {
                coordinatorRestarted = true;
                if (change == CommitChange.UNSAVED_DECISION) coordinator = Phase.NOTHING;
                decide(false);
            }
            case RESTART_A -> {
                aRestarted = true;
                if (a == Phase.NOTHING || change == CommitChange.UNSAVED_VOTE) a = moved(a, Phase.ABORTED);
            }
        }
    }

    boolean isTorn() {
        return a.isFinal() && b.isFinal() && a != b;
    }

    /** Whether A stays in doubt even if nothing else fails. B cannot: its messages are never lost. */
    boolean isStuck() {
        if (a != Phase.PREPARED || !coordinator.isFinal() || isDecisionInFlight()) return false;
        return !afterTimeout().isFinal();
    }

    String describe() {
        return "C %s, A %s, and B %s.".formatted(coordinator.text, a == Phase.NOTHING ? "has not voted" : a.text, b.text);
    }

    /** The cause, given that the last step has put both failures out of reach of the offered steps. */
    String whyDeadEnd() {
        if (a == Phase.ABORTED && !votedYes) return "A has aborted without voting yes, so C and B can only abort too.";
        if (!coordinator.isFinal()) return "Without A’s vote, C will time out, and its “abort” will reach A and B.";
        if (a == coordinator) return "A " + a.text + ", like C. So A is not in doubt, and B gets the same outcome.";
        boolean sentCommit = b == Phase.COMMITTED || inFlight.contains(CommitStep.COMMIT_B);
        return switch (change) {
            case UNSAVED_VOTE, ABORTS_IN_DOUBT -> "C has aborted, and the flaw can only make A abort too.";
            case COMMITS_IN_DOUBT -> "C has committed, and the flaw can only make A commit too.";
            case UNSAVED_DECISION -> sentCommit
                    ? "The “abort” for A is lost. A would get another by asking, but that step is not offered."
                    : "C has aborted before sending any “commit”, so no participant can commit.";
            case ASKS_ONCE -> "C has decided before A has used its one question, so that question would be answered.";
            case FORGETS_ABORTS -> "C has committed, so it will answer when A asks.";
            case NO_QUESTION_AFTER_RESTART, SILENT_AFTER_RESTART ->
                    throw new IllegalStateException("A restart and a loss can still leave A in doubt.");
        };
    }

    private boolean isDecisionInFlight() {
        return inFlight.contains(CommitStep.COMMIT_A) || inFlight.contains(CommitStep.ABORT_A);
    }

    private void vote() {
        a = moved(a, Phase.PREPARED);
        votedYes = a == Phase.PREPARED;
        inFlight.add(CommitStep.VOTE);
    }

    private void decide(boolean commit) {
        if (coordinator.isFinal()) return;
        coordinator = commit ? Phase.COMMITTED : Phase.ABORTED;
        inFlight.add(commit ? CommitStep.COMMIT_A : CommitStep.ABORT_A);
        inFlight.add(commit ? CommitStep.COMMIT_B : CommitStep.ABORT_B);
    }

    private Phase afterTimeout() {
        Phase answered = coordinator.isFinal() ? coordinator : a;
        return switch (change) {
            case ABORTS_IN_DOUBT -> Phase.ABORTED;
            case COMMITS_IN_DOUBT -> Phase.COMMITTED;
            case ASKS_ONCE -> hasAsked ? a : answered;
            case SILENT_AFTER_RESTART -> coordinatorRestarted ? a : answered;
            case FORGETS_ABORTS -> coordinator == Phase.ABORTED ? a : answered;
            case NO_QUESTION_AFTER_RESTART -> aRestarted ? a : answered;
            case UNSAVED_VOTE, UNSAVED_DECISION -> answered;
        };
    }

    private static Phase moved(Phase from, Phase to) {
        return from.isFinal() ? from : to;
    }
}
