/** The exercise on chain replication: {@link distsys.exercise.chain.ChainRepairExercise}, judged on the messages of a crashing chain. */
package distsys.exercise.chain;
