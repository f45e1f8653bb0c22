/**
 * The exercise on transactions that nobody sees half done: {@link distsys.exercise.hat.AtomicViewExercise}, judged on the pages that
 * readers get who ask another server each time.
 */
package distsys.exercise.hat;
