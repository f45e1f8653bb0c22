/**
 * The exercise on collaborative editing: {@link distsys.exercise.editing.SharedTextExercise}, judged on the texts that copies of the
 * learner's class show while their messages arrive late, out of order and twice.
 */
package distsys.exercise.editing;
