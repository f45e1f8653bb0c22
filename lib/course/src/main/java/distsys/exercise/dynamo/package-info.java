/**
 * The exercise on versions that nobody may lose: {@link distsys.exercise.dynamo.VersionsExercise}, judged by who had seen which write.
 */
package distsys.exercise.dynamo;
