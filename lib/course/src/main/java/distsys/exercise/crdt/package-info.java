/**
 * The exercises of lesson 33: a counter that only grows, as a value; and a counter on top of membership, which may shrink.
 *
 * <p>{@link Telling} has copies of the value tell each other their totals, {@link Counted} has clients add to nodes while links are cut
 * and nodes crash. What is judged is made of {@link distsys.algo.crdt} and {@link distsys.algo.swim}.
 */
package distsys.exercise.crdt;
