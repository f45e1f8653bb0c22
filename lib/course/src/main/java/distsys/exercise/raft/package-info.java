/**
 * What is asked of learners about Raft: the answers are plugged into {@link distsys.algo.raft.Raft}, and judged in the runs of a cluster.
 */
package distsys.exercise.raft;
