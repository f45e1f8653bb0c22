/** The exercise on concurrency control: {@link distsys.exercise.locking.WoundWaitExercise}, judged on its shards' messages. */
package distsys.exercise.locking;
