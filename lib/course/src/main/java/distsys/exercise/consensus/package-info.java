/**
 * The exercises of lesson 40: checkers for the properties of consensus, and the adversary that keeps a protocol undecided.
 *
 * <p>{@link Protocols} makes the protocols that the adversary plays against. What is judged is made of {@link distsys.algo.consensus}.
 */
package distsys.exercise.consensus;
