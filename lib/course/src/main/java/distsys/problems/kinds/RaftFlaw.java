package distsys.problems.kinds;

import distsys.algo.raft.Log;
import distsys.algo.raft.Options;
import distsys.algo.raft.Raft;

/** One changed rule that lets Raft lose a committed entry. */
enum RaftFlaw {

    LENGTH_ONLY("Normally, a voter compares the logs’ last terms, and then their lengths. "
            + "The flaw: it only checks that the candidate’s log is at least as long as its own.",
            "the first leader replicates to just one follower, and the third server then wins because its log is at least as "
                    + "long as that follower’s"),
    LATE_SYNC("Normally, a follower syncs new entries to disk before it acknowledges them. "
            + "The flaw: it syncs them much later, after your run. All else, including deletions, is synced immediately.",
            "a follower crashes after the leader has counted its copy, and a server without the entry then gets two votes"),
    TERM_ONLY("Normally, a voter compares the logs’ last terms, and then their lengths. "
            + "The flaw: it only checks that the candidate’s last term is not earlier than its own.",
            "one follower gets only the leader’s first new entry, and wins after the other follower has got the second"),
    UNCHECKED_TERM("A leader first sends only its new entries, and steps back after each rejection. Normally, a follower must "
            + "have the preceding entry, with the same term. The flaw: any entry at that index will do.",
            "a follower accepts the leader’s entries on top of a conflicting one, and then wins");

    final String rule;
    /** Completes "Any order works if". */
    final String condition;

    RaftFlaw(String rule, String condition) {
        this.rule = rule;
        this.condition = condition;
    }

    Raft server(Options options) {
        return switch (this) {
            case LENGTH_ONLY -> new Raft(options) {
                @Override protected boolean isUpToDate(int theirTerm, int theirIndex, int term, int index) {
                    return theirIndex >= index;
                }
            };
            case TERM_ONLY -> new Raft(options) {
                @Override protected boolean isUpToDate(int theirTerm, int theirIndex, int term, int index) {
                    return theirTerm >= term;
                }
            };
            case UNCHECKED_TERM -> new Raft(options) {
                @Override protected boolean isConsistent(int prevLogIndex, int prevLogTerm, Log log) {
                    return prevLogIndex <= log.lastIndex();
                }
            };
            // A subclass cannot skip the sync, so RaftHost's disk plays this flaw.
            case LATE_SYNC -> new Raft(options);
        };
    }
}
