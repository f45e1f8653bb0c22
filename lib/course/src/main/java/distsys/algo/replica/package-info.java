/**
 * One server of a replicated service, with a hole where the agreement goes: a learner fills it in lab 46, and puts a store on top of it in
 * lab 60.
 *
 * <p>Begin with {@link distsys.algo.replica.Replica}. {@link distsys.algo.replica.RaftReplica} has the hole filled in, for those who want
 * to begin with the store.
 */
package distsys.algo.replica;
