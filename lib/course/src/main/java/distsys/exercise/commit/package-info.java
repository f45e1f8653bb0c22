/**
 * The exercise on two-phase commit: {@link distsys.exercise.commit.CommitExercise}, judged on transactions in which machines crash,
 * messages are lost, and the coordinator does not come back.
 */
package distsys.exercise.commit;
