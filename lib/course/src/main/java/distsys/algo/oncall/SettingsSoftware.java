package distsys.algo.oncall;

import java.util.List;

/** The decisions of a Raft server. Each server has its own instance. Times are in milliseconds, and every count includes the server. */
public interface SettingsSoftware extends Handover {

    /** Where a log ends: the term of its last entry, and its length. */
    record Position(int term, int length) {}

    /**
     * Follower or candidate: how long to wait for a leader. {@code attempts} counts its timeouts since it last heard one, and
     * {@code random} is between 0 and 1.
     */
    default long electionTimeout(long configured, int attempts, double random) {
        return (long) (configured * (1 + random));
    }

    /**
     * After a timeout: how many servers must be willing to vote for this one before it starts a new term. If that is more than one, it
     * polls the others first. A poll changes no server's term or vote.
     */
    default int supportersNeeded(int servers) {
        return 1;
    }

    /**
     * Voter: whether to read a poll or a vote request at all. Reading a vote request from a later term makes it a follower in that term.
     * {@code sinceHeartbeat} is the time since it last heard a leader; for a leader it is 0.
     */
    default boolean listens(long sinceHeartbeat) {
        return true;
    }

    /** Voter: whether it supports a candidate. {@code hasVoted} is true if another server already has its vote in that term. */
    default boolean supports(Position candidate, Position own, boolean hasVoted) {
        if (hasVoted) return false;
        return candidate.term() != own.term() ? candidate.term() > own.term() : candidate.length() >= own.length();
    }

    /** Candidate: how many votes make it the leader. */
    default int votesNeeded(int servers) {
        return servers / 2 + 1;
    }

    /** Leader: how many servers must have stored a write before it is acknowledged. */
    default int copiesNeeded(int servers) {
        return servers / 2 + 1;
    }

    /** Leader, before each heartbeat: whether to stay in office. {@code silences} has the time since each follower last responded. */
    default boolean keepsLeading(List<Long> silences) {
        return true;
    }
}
