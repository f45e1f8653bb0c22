/**
 * The exercises of lesson 15: Lamport's clock, the vector clock, and the lock that needs no server.
 *
 * <p>{@link Conversation} stamps drawn runs with the clock under test; {@link Stamper} and {@link Replayed} let the explorer try every
 * order. What is judged is made of {@link distsys.algo.clock}.
 */
package distsys.exercise.clock;
