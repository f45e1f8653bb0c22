/**
 * Transactions over many machines whose timestamps keep to real time. If one has ended before another begins, anywhere in the world, its
 * timestamp is smaller; so a report as of one moment shows no effect without its cause.
 *
 * <p>Clocks alone cannot do that, for no two agree. Spanner's clocks say how wrong they may be, and whoever commits waits until the
 * timestamp is surely over. The same knowledge lets readers see the past without locks.
 *
 * <ul>
 * <li>{@link distsys.algo.spanner.GroupLeader}: the leader of a group, which trusts its clock, and what such leaders and their clients say
 * <li>{@link distsys.algo.spanner.TrueTimeLeader}: one that does not, and waits
 * <li>{@link distsys.algo.spanner.Spanserver}: a machine with replicas of many groups, to measure what a commit costs
 * </ul>
 *
 * <p>Corbett et al., "Spanner: Google's globally-distributed database", OSDI 2012. Notebook: {@code 58-spanner}.
 *
 * <p>Simplified: leaders are fixed, so there are no elections and no leases; transactions do not conflict, so none waits for another's lock
 * and none is aborted; only the leader answers reads.
 */
package distsys.algo.spanner;
