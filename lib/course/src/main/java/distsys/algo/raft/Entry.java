package distsys.algo.raft;

/** An entry of the log: a command for the state machine, and the term in which a leader received it (§5.3). */
public record Entry(int term, Messages.Command command) {}
