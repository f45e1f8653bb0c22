package distsys.algo.paxos;

import distsys.model.NodeId;

/** The number of an attempt. Ballots are ordered by round, and no two servers share one. */
public record Ballot(int round, NodeId by) implements Comparable<Ballot> {

    /** Whether this is before {@code other}; nothing is before null. */
    public boolean isBefore(Ballot other) {
        return other != null && compareTo(other) < 0;
    }

    @Override public int compareTo(Ballot other) {
        return round != other.round ? Integer.compare(round, other.round) : by.compareTo(other.by);
    }

    @Override public String toString() {
        return round + "." + by;
    }
}
