package distsys.algo.raft;

import java.util.List;

/**
 * When an entry counts as committed: the last rule for leaders in figure 2, and the last step of AppendEntries (§5.3, §5.4.2). Both are
 * functions; what a server knows is in their argument. {@link CommitRuledRaft} is a server that obeys one.
 */
public interface CommitRule {

    /**
     * What a leader knows.
     *
     * @param currentTerm the term it leads
     * @param commitIndex up to which entry it has taken its log for committed
     * @param terms       its own log, which is saved: the terms of its entries
     * @param matchIndex  for each <em>other</em> server, up to which entry that server's log is known to be the leader's
     */
    record Leader(int currentTerm, int commitIndex, List<Integer> terms, List<Integer> matchIndex) {

        /** The index of the last entry of its log; the first entry has index 1. */
        public int lastIndex() {
            return terms.size();
        }

        /** The term of the entry with this index; 0 at index 0. */
        public int termAt(int index) {
            return index == 0 ? 0 : terms.get(index - 1);
        }
    }

    /**
     * What a follower knows once it has stored what a message of its leader brought.
     *
     * @param commitIndex  up to which entry it has taken its log for committed
     * @param leaderCommit what the message says of the leader's own commit index
     * @param lastNewEntry the last entry that the message has shown to be the leader's; what the log holds behind it may come from others
     */
    record Follower(int commitIndex, int leaderCommit, int lastNewEntry) {}

    /** The leader's commit index from now on. */
    int leader(Leader now);

    /** The follower's commit index from now on. */
    int follower(Follower now);
}
