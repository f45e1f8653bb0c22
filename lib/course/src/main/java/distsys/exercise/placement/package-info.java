/**
 * What is asked of learners about the places of servers: they write a {@link distsys.algo.placement.Placement}, and it is asked about maps
 * that are drawn anew for each run. The same lesson's small task on reads is here too.
 */
package distsys.exercise.placement;
