/**
 * The exercise on Spanner's commit: {@link distsys.exercise.spanner.CommitWaitExercise}, judged on customers who buy one thing after
 * another from leaders whose clocks differ, and on reports that are read meanwhile.
 */
package distsys.exercise.spanner;
