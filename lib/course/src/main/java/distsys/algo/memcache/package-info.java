/**
 * Chapter: a cache beside the database, and who may fill it.
 *
 * <p>Web servers ask a cache first. Who finds nothing there asks the database, and puts the answer into the cache; who changes the database
 * deletes the key from the cache. Each step is right, and still an old value may stay for ever: read before the change, put there after the
 * deletion. And if many read a key that was just deleted, all of them go to the database at once. One word of permission cures both: a
 * <em>lease</em>, which the cache gives to the first who misses, and which a deletion takes back.
 *
 * <p>Cast: {@link distsys.algo.memcache.Cache} with its messages, {@link distsys.algo.memcache.PlainCache} and
 * {@link distsys.algo.memcache.LeaseCache}; {@link distsys.algo.memcache.Database}; {@link distsys.algo.memcache.Web}, who uses them.
 *
 * <p>Paper: R. Nishtala and others, "Scaling memcache at Facebook", NSDI 2013: leases, section 3.2.1; gutter, section 3.3.
 *
 * <p>Simplified: nothing is thrown out of a cache for want of room; a value is the number of its write. Notebook: {@code 57-memcache}.
 */
package distsys.algo.memcache;
