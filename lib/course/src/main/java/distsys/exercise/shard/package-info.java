/**
 * The exercises on a store in shards: {@link distsys.exercise.shard.BalanceExercise}, judged by what moves, and {@link
 * distsys.exercise.shard.ShardsExercise}, judged by what clients find when shards have moved while they wrote.
 */
package distsys.exercise.shard;
