/**
 * The exercise on finding faults by tests: {@link distsys.exercise.hunt.HuntExercise}. {@link distsys.exercise.hunt.Suspects} has the
 * services.
 */
package distsys.exercise.hunt;
