/**
 * Chapter: a small store that others lean on.
 *
 * <p>Who leads? Who has the lock? Which servers are there? Many programs need an answer that all share, and few want to run consensus for
 * it. So one service does, and offers the rest something that looks like a few small files: entries that vanish with whoever made them,
 * numbers that grow, and a message when something has changed.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.coordination.Registry}</td><td>keeps entries, and removes those of clients that are silent</td></tr>
 * <tr><td>{@link distsys.algo.coordination.Locker}</td><td>a client that wants a lock now and then; how it gets one, a subclass
 * says</td></tr>
 * <tr><td>{@link distsys.algo.coordination.InLine}</td><td>waits for the one before it in the line</td></tr>
 * </table>
 *
 * <p>Papers: M. Burrows, "The Chubby lock service for loosely-coupled distributed systems", OSDI 2006; P. Hunt, M. Konar, F. Junqueira and
 * B. Reed, "ZooKeeper: wait-free coordination for internet-scale systems", USENIX ATC 2010, section 2.4. Notebook: {@code
 * 49-coordination-services}.
 *
 * <p>Simplified: the registry is one machine that does not fail; lesson 48 says what makes it several.
 */
package distsys.algo.coordination;
