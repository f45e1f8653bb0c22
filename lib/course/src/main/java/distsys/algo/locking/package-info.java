/**
 * Chapter: concurrency control, or how shards keep transactions that run at the same time apart.
 *
 * <p>A client reads keys from several shards, buffers its writes, and ends with two-phase commit. The shards decide which reads have to
 * wait and which transactions have to abort. Locking, optimistic control and snapshot isolation differ only in those two decisions.
 *
 * <p>Cast: {@link distsys.algo.locking.Shard} with its messages, and {@link distsys.algo.locking.Txn}. The protocols are in the notebook
 * {@code 50c-concurrency-control}. Paper: Rosenkrantz, Stearns and Lewis, TODS 3(2), 1978.
 */
package distsys.algo.locking;
