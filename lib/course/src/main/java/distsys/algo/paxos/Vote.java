package distsys.algo.paxos;

/** A value that an acceptor has accepted, and in which ballot. */
public record Vote(Ballot ballot, String value) {}
