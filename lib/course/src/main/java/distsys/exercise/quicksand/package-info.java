/**
 * The exercise on a cart that survives any order: {@link distsys.exercise.quicksand.CartExercise}, judged on copies that hear of changes
 * late, twice, and in any order.
 */
package distsys.exercise.quicksand;
