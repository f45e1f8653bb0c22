package distsys.algo.raft;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.Collections;
import java.util.List;

/**
 * The rules on which Raft's safety rests, one method each. They look at nothing but what they are given. Override one in a subclass of
 * {@link Raft} and see what it was for.
 */
public abstract class Rules extends Node<Messages.Msg> implements Messages {

    Rules() {}

    /**
     * Whether a server in {@code currentTerm} votes for {@code candidate}: only in its own term, only for one candidate a term, and only
     * for one whose log is up to date (§5.2, §5.4.1).
     *
     * @param votedFor whom it has voted for in this term, or null
     */
    protected boolean grantsVote(int term, int currentTerm, NodeId votedFor, NodeId candidate, boolean isUpToDate) {
        return term >= currentTerm && (votedFor == null || votedFor.equals(candidate)) && isUpToDate;
    }

    /**
     * Whether a candidate's log is at least as up to date as the voter's: its last term is later, or the same and the log no shorter
     * (§5.4.1).
     */
    protected boolean isUpToDate(int candidateLastTerm, int candidateLastIndex, int lastTerm, int lastIndex) {
        return candidateLastTerm > lastTerm || candidateLastTerm == lastTerm && candidateLastIndex >= lastIndex;
    }

    /**
     * The consistency check: whether the follower has the entry that precedes the new ones (§5.3). What its snapshot holds is committed,
     * so it has that.
     */
    protected boolean isConsistent(int prevLogIndex, int prevLogTerm, Log log) {
        return prevLogIndex < log.snapshotIndex() || log.termAt(prevLogIndex) == prevLogTerm;
    }

    /** What a follower says when that check fails: how far back its log differs at least (end of §5.3). */
    protected Conflict conflict(int prevLogIndex, Log log) {
        if (prevLogIndex > log.lastIndex()) return new Conflict(0, log.lastIndex() + 1);
        int term = log.termAt(prevLogIndex), first = prevLogIndex;
        while (log.termAt(first - 1) == term) first--;
        return new Conflict(term, first);
    }

    /**
     * From where on a leader tries next after such a failure: behind its own last entry of the follower's term, or where that term began
     * if it has none (end of §5.3). Without a hint, one entry earlier.
     */
    protected int nextIndexAfter(Conflict conflict, int nextIndex, Log log) {
        if (conflict == null) return nextIndex - 1;
        for (int index = nextIndex - 1; index > log.snapshotIndex() && log.termAt(index) >= conflict.term(); index--) {
            if (log.termAt(index) == conflict.term()) return index + 1;
        }
        return conflict.firstIndex();
    }

    /**
     * From which index on a follower deletes its entries before it stores the new ones: the first whose term differs from the new one's;
     * 0 if none does. What merely goes on behind the new entries stays, for the message may be an old one (§5.3).
     */
    protected int firstConflict(int prevLogIndex, List<Entry> entries, Log log) {
        int index = prevLogIndex;
        for (Entry entry : entries) {
            index++;
            if (index > log.snapshotIndex() && index <= log.lastIndex() && log.termAt(index) != entry.term()) return index;
        }
        return 0;
    }

    /**
     * The leader's new commit index: the greatest index that a majority has stored, if the entry there is of the leader's own term. Older
     * entries are committed with it, never by being counted (§5.3, §5.4.2).
     *
     * @param matchIndex up to where each server's log is known to be the leader's, the leader's own included
     */
    protected int leaderCommitIndex(int commitIndex, int currentTerm, List<Integer> matchIndex, Log log) {
        Collections.sort(matchIndex);
        int onMajority = matchIndex.get((matchIndex.size() - 1) / 2);
        return onMajority > commitIndex && log.termAt(onMajority) == currentTerm ? onMajority : commitIndex;
    }

    /**
     * A follower's new commit index: the leader's, but never beyond the last entry that this message has shown to be the leader's (§5.3).
     */
    protected int followerCommitIndex(int commitIndex, int leaderCommit, int lastNewEntry) {
        return Math.max(commitIndex, Math.min(leaderCommit, lastNewEntry));
    }

    /**
     * Whether a leader may begin to change who the servers are: the last change is committed, and so is an entry of the leader's own
     * term. The second condition is missing in the thesis (4.1); Ongaro added it in 2015, on the raft-dev mailing list.
     */
    protected boolean mayChangeServers(int configurationIndex, int commitIndex, int committedTerm, int currentTerm) {
        return configurationIndex <= commitIndex && committedTerm == currentTerm;
    }

    /**
     * Whether a leader may answer reads from memory: only when it has committed an entry of its own term it knows all that is committed
     * (§8).
     */
    protected boolean mayRead(int committedTerm, int currentTerm) {
        return committedTerm == currentTerm;
    }

    /** Whether a request was carried out before: a client numbers its requests, and has given up those before its latest (§8). */
    protected boolean isRepeated(int sequenceNum, int latest) {
        return sequenceNum <= latest;
    }
}
