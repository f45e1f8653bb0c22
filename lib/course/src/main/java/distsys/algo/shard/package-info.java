/**
 * Chapter: a store that is cut into shards, each kept by a group of servers.
 *
 * <p>One group has one leader, and all that it can do passes through that machine. So the keys are cut into shards, and the shards are
 * spread over several groups. When a group comes or goes, shards move. Then two groups must never answer for one key, nobody's request
 * may be done twice, and nothing may stay behind.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.shard.Config}</td><td>which group has which shard, and how many configurations there were before</td></tr>
 * <tr><td>{@link distsys.algo.shard.Controller}</td><td>says who comes and goes; a {@link distsys.algo.shard.Balance} divides</td></tr>
 * <tr><td>{@link distsys.algo.shard.Shards}</td><td>what a group does with what its servers have agreed on: yours to write</td></tr>
 * <tr><td>{@link distsys.algo.shard.Group}</td><td>a server of a group, which agrees by Raft; {@link distsys.algo.shard.Solo} is a group of
 * one machine that never fails, for many quick runs</td></tr>
 * <tr><td>{@link distsys.algo.shard.Buyer}</td><td>a client, who finds the group that has its key</td></tr>
 * </table>
 *
 * <p>After lab 4 of MIT's course 6.824 until 2023, "Sharded key/value service". Notebook: {@code 61-lab-sharded-kv}.
 *
 * <p>Simplified: the controller is one machine that does not fail; in the lab it is kept on several, like any other store.
 */
package distsys.algo.shard;
