/**
 * The exercise on failover: {@link distsys.exercise.failover.FailoverExercise}, judged on the writes that were acknowledged, while the
 * primary crashes, is cut off from the controller, or is merely slow to answer.
 */
package distsys.exercise.failover;
