/**
 * A graded exercise of lesson 14: name the failure class of a process from its answers.
 *
 * <p>{@link Examination} lets something go wrong and knows what. What is judged is made of {@link distsys.algo.failure}.
 */
package distsys.exercise.failure;
