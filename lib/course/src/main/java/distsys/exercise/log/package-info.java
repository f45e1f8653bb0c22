/**
 * The exercise on logs and their readers: {@link distsys.exercise.log.ConsumerExercise}, judged on runs of a {@link
 * distsys.exercise.log.Shift}, in which consumers come and crash while there is work to do.
 */
package distsys.exercise.log;
