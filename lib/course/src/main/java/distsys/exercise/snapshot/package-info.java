/**
 * The exercise on a snapshot of a bank that goes on working: {@link distsys.exercise.snapshot.SnapshotExercise}, judged by what really was
 * on its way.
 */
package distsys.exercise.snapshot;
