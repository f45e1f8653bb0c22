/**
 * Chapter: a store that takes every write.
 *
 * <p>A customer who cannot put a book into the cart buys nothing. So each of a key's servers takes writes by itself, whatever it can reach.
 * Then two customers may write without having seen each other's version. Both are kept, and whoever reads next gets both and settles it.
 * To know what was seen, each version carries what its writer had read.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.dynamo.Version}</td><td>a value, which write made it, and what its writer had seen</td></tr>
 * <tr><td>{@link distsys.algo.dynamo.Seen}</td><td>by server the last of its writes that somebody has seen: a version vector</td></tr>
 * <tr><td>{@link distsys.algo.dynamo.Versions}</td><td>what a copy keeps of a key; {@link distsys.algo.dynamo.Siblings} does it
 * right</td></tr>
 * <tr><td>{@link distsys.algo.dynamo.Server}</td><td>asks N copies, waits for R or W, repairs what is old, and stands in for
 * others</td></tr>
 * <tr><td>{@link distsys.algo.dynamo.Shopper}</td><td>reads a cart, adds to it, and notes how long it took and what was stale</td></tr>
 * </table>
 *
 * <p>Paper: DeCandia et al., "Dynamo: Amazon's highly available key-value store", SOSP 2007, sections 4.4 to 4.6. Its clocks have one
 * number a server for each version; where two customers write through one server, the second write then seems to follow the first. So here
 * a version also says which write it was: a dotted version vector (Preguiça et al., "Brief announcement: efficient causality tracking in
 * distributed storage systems with dotted version vectors", PODC 2012), as in Riak since version 2.0.
 *
 * <p>Notebook: {@code 56-dynamo-and-cassandra}.
 *
 * <p>Simplified: every server has the same share of the ring, and one that does not keep a key refuses its writes; in the paper it passes
 * them on to one that does.
 */
package distsys.algo.dynamo;
