/**
 * The exercise on session guarantees: {@link distsys.exercise.session.SessionExercise}, judged on the answers that a client with the
 * learner's session gets from servers that lag behind.
 */
package distsys.exercise.session;
