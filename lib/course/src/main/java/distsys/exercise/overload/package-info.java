/**
 * The exercise on overload: {@link distsys.exercise.overload.RetryBudgetExercise}, which judges a client's retries and a server's
 * admissions, first separately and then together after an outage.
 */
package distsys.exercise.overload;
