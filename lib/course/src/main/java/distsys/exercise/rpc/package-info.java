/** The exercise on a call that is done once: {@link distsys.exercise.rpc.StubExercise}, judged by how often the work was done. */
package distsys.exercise.rpc;
