/**
 * The exercise of lesson 01: which replica may serve which request while the network is cut.
 *
 * <p>{@link Market} is the shop whose replicas ask the answer. What is judged is made of {@link distsys.algo.cap}.
 */
package distsys.exercise.cap;
