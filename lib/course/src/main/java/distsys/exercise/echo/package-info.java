/**
 * The exercises of lesson 02: an echo server, Maelstrom's protocol by hand, and the reading of a test's results.
 *
 * <p>{@link Echoing} and {@link Dialogue} are the clients, the network and the store around the answer. What is judged is made of
 * {@link distsys.algo.echo}.
 */
package distsys.exercise.echo;
