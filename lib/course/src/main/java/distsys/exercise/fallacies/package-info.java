/**
 * The exercise of lesson 12: a client on a network for which none of the eight fallacies holds.
 *
 * <p>{@link Reporting} is the firm around it, and says what reached the books. What is judged is made of {@link
 * distsys.algo.fallacies}.
 */
package distsys.exercise.fallacies;
