package distsys.algo.raft;

/**
 * What takes the place of a log's first entries (§7, figure 12): the state they led to, and the latest membership among them.
 *
 * @param lastIncludedIndex the last entry it stands for
 * @param lastIncludedTerm  that entry's term
 * @param state             a copy that nobody changes any more; the clients' sessions belong to it (§8)
 */
public record Snapshot(int lastIncludedIndex, int lastIncludedTerm, Configuration configuration, StateMachine state) {}
