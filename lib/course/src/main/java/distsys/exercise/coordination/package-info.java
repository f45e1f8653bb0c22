/** The exercise on a lock made of entries: {@link distsys.exercise.coordination.LockRecipeExercise}, judged by who is inside when. */
package distsys.exercise.coordination;
