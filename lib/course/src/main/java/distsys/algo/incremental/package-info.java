/**
 * Chapter: a result that follows its input, change by change.
 *
 * <p>MapReduce computes a result from all of its input. If one page in a million has changed, it reads the million again. Google's search
 * index was made so until 2010, and was days old. Since then a page that has been crawled changes the index at once. For that the system
 * must remember what the page said before, and tell the difference to whoever keeps the sums. The difference, a <em>delta</em>, must be
 * added exactly once, although messages are sent until they are acknowledged.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.incremental.Page}</td><td>what was found at an address, and which version it is</td></tr>
 * <tr><td>{@link distsys.algo.incremental.Delta}</td><td>so many more of a word, or fewer</td></tr>
 * <tr><td>{@link distsys.algo.incremental.WordCounter}</td><td>a machine that remembers pages and counts words; its subclass does both
 * </td></tr>
 * <tr><td>{@link distsys.algo.incremental.Crawler}</td><td>brings pages, and asks for words</td></tr>
 * </table>
 *
 * <p>Paper: Peng, Dabek, "Large-scale Incremental Processing Using Distributed Transactions and Notifications", OSDI 2010. Notebook:
 * {@code 24-after-gfs}.
 *
 * <p>Simplified: machines do not crash, so they may keep everything in fields. In the paper a change of several rows is a transaction in
 * a database that survives crashes (§2.2), and <em>observers</em> run when a row has changed (§2.4). Here a message calls a method.
 */
package distsys.algo.incremental;
