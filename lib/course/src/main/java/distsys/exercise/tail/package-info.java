/**
 * The exercise on slow answers: {@link distsys.exercise.tail.HedgeExercise}, judged on runs of a {@link distsys.exercise.tail.Rush}, in
 * which servers are held up far more often than in life.
 */
package distsys.exercise.tail;
