/**
 * The exercises on generals of whom some are traitors: {@link distsys.exercise.byzantine.OralExercise} and {@link
 * distsys.exercise.byzantine.SignedExercise}, judged by what all loyal ones do.
 */
package distsys.exercise.byzantine;
