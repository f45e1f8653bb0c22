/**
 * The exercise on record appends: {@link distsys.exercise.gfs.AppendExercise}, judged on runs in which a disk refuses to write now and then
 * and the primary changes.
 */
package distsys.exercise.gfs;
