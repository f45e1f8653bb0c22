package distsys.problems.kinds;

/** What can happen in a {@link CommitRun}, and why it may be impossible. */
enum CommitStep {
    PREPARE("A receives “prepare” and votes", "A has already voted."),
    VOTE("C receives A’s vote", "No vote is in flight."),
    LOSE_VOTE("A’s vote is lost", "No vote is in flight."),
    COMMIT_A("A receives “commit”", "No “commit” is in flight to A."),
    ABORT_A("A receives “abort”", "No “abort” is in flight to A."),
    COMMIT_B("B receives “commit”", "No “commit” is in flight to B."),
    ABORT_B("B receives “abort”", "No “abort” is in flight to B."),
    LOSE_DECISION("C’s decision to A is lost", "No decision is in flight to A."),
    TIMEOUT_C("C times out waiting for A’s vote", "C is no longer waiting for votes."),
    TIMEOUT_A("A times out while in doubt", "A is not in doubt."),
    RESTART_C("C crashes and restarts", ""),
    RESTART_A("A crashes and restarts", "");

    final String label, objection;

    CommitStep(String label, String objection) {
        this.label = label;
        this.objection = objection;
    }
}
