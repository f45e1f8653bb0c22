/**
 * Pictures that the reader changes by hand, and that need no kernel.
 *
 * <p>Such a picture has finitely many {@link distsys.see.interactive.States states}. When its cell
 * runs, Java visits them all: it asks a real run or checker for each outcome, and draws it. The
 * page gets the drawings and a table of where each {@link distsys.see.interactive.Control} leads.
 * So a touch takes effect immediately, and {@code live/interactive.js} knows no protocol.
 *
 * <table><caption>The kinds</caption>
 *   <tr><th>the reader<th>class<th>lesson
 *   <tr><td>picks two groups of servers<td>{@link distsys.see.interactive.Groups}<td>14
 *   <tr><td>drags bars along a time axis<td>{@link distsys.see.interactive.TimeBars}<td>50
 *   <tr><td>adds machines, and the load moves<td>{@link distsys.see.interactive.Loads}<td>10
 *   <tr><td>adds servers, and the keys move<td>{@link distsys.see.interactive.KeyRing}<td>56
 *   <tr><td>steps through one of several runs<td>{@link distsys.see.interactive.Scenarios}<td>45
 *   <tr><td>acts on logs with buttons<td>{@link distsys.see.interactive.LogActions}<td>23
 * </table>
 *
 * <p>Plain viewers show only the first state, so choose one that makes the point. A picture has at
 * most 2,100 states, and a browser tab must be able to compute them all: keep each run short.
 */
package distsys.see.interactive;
