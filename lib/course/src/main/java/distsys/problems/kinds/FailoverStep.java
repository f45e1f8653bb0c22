package distsys.problems.kinds;

/**
 * An event of one failover. In its texts, {old} is the old primary, {ahead} and {behind} are the
 * backups with the longer and the shorter log (if they differ), and {write} is the write at stake.
 */
enum FailoverStep {
    SHIP_AHEAD("{old}’s log reaches {ahead}"),
    SHIP_BEHIND("{old}’s log reaches {behind}"),
    ASK_AHEAD("{ahead} reports its log’s length"),
    ASK_BEHIND("{behind} reports its log’s length"),
    FENCE_AHEAD("{ahead} is fenced, and replies"),
    FENCE_BEHIND("{behind} is fenced, and replies"),
    RESTART("{behind} crashes and restarts"),
    PROMOTE("The controller promotes a backup"),
    CHECK("{old} checks its epoch with {behind}"),
    GRANT("The grant reaches {old}"),
    SHORT_WAIT("4 seconds pass"),
    LONG_WAIT("8 seconds pass"),
    FAIL_OVER("The controller fences both backups and promotes one"),
    WRITE("The new primary copies {write} to the remaining backup and acknowledges it"),
    NOTICE("The new primary’s log reaches {old}"),
    RESPONSE("{old}’s acknowledgement of {write} reaches Ann"),
    RETRY("Ann times out, and her retry reaches the new primary"),
    READ("Ann reads from {old}");

    final String words;

    FailoverStep(String words) {
        this.words = words;
    }
}
