/**
 * Chapter: answers that are mostly quick, and what to do about the slow ones.
 *
 * <p>A server that answers in a millisecond takes half a second now and then: it tidies up, and whoever asks meanwhile stands in the queue
 * behind that. Nobody can remove all such causes. But the same data is on another server, which is probably not tidying up at the same
 * moment. So a front end that has waited longer than usual asks there, too, takes the first answer, and calls the other request back: it
 * hedges.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.tail.FrontEnd}</td><td>gets requests from an application and answers from servers; what it does between is
 * up to its
 *     subclass</td></tr>
 * <tr><td>{@link distsys.algo.tail.Hedging}</td><td>one that hedges after a given time, or never</td></tr>
 * <tr><td>{@link distsys.algo.tail.Replica}</td><td>a server with one processor and some housekeeping</td></tr>
 * </table>
 *
 * <p>Paper: Dean and Barroso, "The Tail at Scale", Communications of the ACM 56(2), 2013 ("Hedged requests"). Notebook: {@code
 * 19-queues-and-tails}.
 *
 * <p>Simplified: every server has all the data, and housekeeping comes by chance, not when there is much to tidy up. Values are left out,
 * for only times matter here.
 */
package distsys.algo.tail;
