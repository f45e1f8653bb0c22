/**
 * The exercises on gossip. {@link distsys.exercise.gossip.AntiEntropyExercise}: a node that keeps a copy of what all have.
 */
package distsys.exercise.gossip;
