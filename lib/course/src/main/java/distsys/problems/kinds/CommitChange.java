package distsys.problems.kinds;

import java.util.List;

/** A changed rule of two-phase commit. Each costs either safety or liveness, but not both. */
enum CommitChange {
    UNSAVED_VOTE("a participant does not save its yes vote",
            "A votes yes, forgets that in a crash, and aborts, while C counts the vote and B commits.",
            CommitStep.PREPARE, CommitStep.RESTART_A, CommitStep.VOTE, CommitStep.COMMIT_B),
    UNSAVED_DECISION("C does not save its decision",
            "C sends “commit”, forgets that in a crash, and sends “abort”, so that B commits and A aborts.",
            CommitStep.PREPARE, CommitStep.VOTE, CommitStep.COMMIT_B, CommitStep.RESTART_C, CommitStep.ABORT_A),
    ABORTS_IN_DOUBT("a participant in doubt aborts at a timeout, instead of asking",
            "A votes yes and aborts at its timeout, while C counts the vote and B commits.",
            CommitStep.PREPARE, CommitStep.VOTE, CommitStep.TIMEOUT_A, CommitStep.COMMIT_B),
    COMMITS_IN_DOUBT("a participant in doubt commits at a timeout, instead of asking",
            "A votes yes and commits at its timeout, while C aborts without that vote and B obeys.",
            CommitStep.PREPARE, CommitStep.TIMEOUT_A, CommitStep.TIMEOUT_C, CommitStep.ABORT_B),
    NO_QUESTION_AFTER_RESTART("a participant that has restarted never asks for the decision",
            "A restarts while in doubt, and the decision sent to it is lost. It never asks for another copy.",
            CommitStep.PREPARE, CommitStep.VOTE, CommitStep.RESTART_A, CommitStep.LOSE_DECISION),
    ASKS_ONCE("a participant asks only once in a transaction, even if it restarts",
            "A uses up its question before C has decided, and then the decision sent to it is lost.",
            CommitStep.PREPARE, CommitStep.TIMEOUT_A, CommitStep.VOTE, CommitStep.LOSE_DECISION),
    SILENT_AFTER_RESTART("after a restart, C ignores questions",
            "A votes yes, the decision sent to it is lost, and C restarts before it has answered a question.",
            CommitStep.PREPARE, CommitStep.VOTE, CommitStep.LOSE_DECISION, CommitStep.RESTART_C),
    FORGETS_ABORTS("C answers questions only if it has committed",
            "A votes yes, C aborts without that vote, and the “abort” sent to A is lost. C never repeats it.",
            CommitStep.PREPARE, CommitStep.TIMEOUT_C, CommitStep.LOSE_DECISION);

    final String rule, failure;
    /** One run that goes wrong. Its steps are always offered. */
    final List<CommitStep> example;

    CommitChange(String rule, String failure, CommitStep... example) {
        this.rule = rule;
        this.failure = failure;
        this.example = List.of(example);
    }
}
