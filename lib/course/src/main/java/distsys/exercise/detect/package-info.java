/**
 * A graded exercise of lesson 14: a failure detector that keeps to a budget of false alarms.
 *
 * <p>{@link Vigil} is the night it watches through. What is judged is made of {@link distsys.algo.detect}.
 */
package distsys.exercise.detect;
