/**
 * The exercise on load balancing: {@link distsys.exercise.routing.BalancerExercise}, judged on what happens to the requests when load
 * figures are stale and servers are slow, broken or cold.
 */
package distsys.exercise.routing;
