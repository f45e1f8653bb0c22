/**
 * Chapter: a cache that is larger than any of its machines.
 *
 * <p>A database answers in 50 ms, a cache beside it in 1 ms, as long as what is asked for is in there. One machine's memory is soon
 * full. So the keys are divided among several: each member holds the same list of who is alive, makes the same
 * {@linkplain distsys.algo.hashing.Ring ring} of it, and passes a request on to the key's owner. Nobody is in charge, and nobody is asked
 * where a key is. When a member comes or goes, the ring changes, and with it the owner of some of the keys; whoever holds a key that is no
 * longer its own hands it over.
 *
 * <p>Cast: {@link distsys.algo.cache.CacheNode}, a member; {@link distsys.algo.cache.Lru}, the entries of one member, which are never more
 * than it has room for; {@link distsys.algo.cache.Asked}, what clients say and hear.
 *
 * <pre>{@code
 * import distsys.algo.cache.*;
 * cluster(5, () -> new CacheNode(100))
 *     .client("c", c -> { c.call(c.node(0), new Asked.Put(1, "x", 7), seconds(1)); c.call(c.node(3), new Asked.Get(2, "x"), seconds(1)); })
 *     .run(seconds(2)).spaceTime()
 * }</pre>
 *
 * <p>Sources: D. Karger et al., "Consistent hashing and random trees", STOC 1997, for the ring; coocood/freecache, {@code segment.go}, for
 * a bounded cache in use. Notebook: {@code 34-lab-gossip-store}.
 *
 * <p>Simplified: one copy of a key, so a crash loses what the member held, which a cache may. Entries do not expire. A node has one
 * thread, so its cache needs no segments; freecache has 256, each with its own lock, so that threads seldom wait for each other.
 */
package distsys.algo.cache;
