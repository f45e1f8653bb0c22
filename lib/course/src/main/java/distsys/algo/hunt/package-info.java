/**
 * Chapter: a lock service, and those who test it.
 *
 * <p>A server lends a lock for a while. It makes three promises: two never have the lock at a time; each time the lock is lent its token is
 * greater than all before; who wants the lock gets it, also if others crash.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.hunt.LockService}</td><td>the server</td></tr>
 * <tr><td>{@link distsys.algo.hunt.Worker}</td><td>a client that wants the lock three times</td></tr>
 * <tr><td>{@link distsys.algo.hunt.Stay}</td><td>the time that a client had the lock, as the trace tells it</td></tr>
 * <tr><td>{@link distsys.algo.hunt.Hunter}</td><td>a test: what goes wrong, and what must hold nevertheless</td></tr>
 * <tr><td>{@link distsys.algo.hunt.Plan}</td><td>what goes wrong in a run</td></tr>
 * </table>
 *
 * <p>Paper: C. Gray and D. Cheriton, "Leases: an efficient fault-tolerant mechanism for distributed file cache consistency", SOSP 1989.
 * Notebook: {@code 71-capstone}.
 *
 * <p>Simplified: the server is one machine with a disk. A client that is paused while it has the lock overstays, as with each lock of this
 * kind; the token is what a storage needs to notice it.
 */
package distsys.algo.hunt;
