/**
 * What is asked of learners about SWIM: the answers are plugged into {@link distsys.algo.swim.Swim}, and judged in the runs of a
 * cluster.
 */
package distsys.exercise.swim;
