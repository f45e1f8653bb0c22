/**
 * The exercises on MapReduce: {@link distsys.exercise.mapreduce.IndexExercise}, the functions that a user writes, and
 * {@link distsys.exercise.mapreduce.MasterExercise}, the node that hands out tasks, judged on runs of a
 * {@link distsys.exercise.mapreduce.Shift}.
 */
package distsys.exercise.mapreduce;
