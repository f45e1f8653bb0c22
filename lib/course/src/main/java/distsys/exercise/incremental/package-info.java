/**
 * The exercise on results that follow their input: {@link distsys.exercise.incremental.WordCountExercise}, judged on runs of an {@link
 * distsys.exercise.incremental.Index}, in which pages change, come twice and come late.
 * {@link distsys.exercise.incremental.SplitExercise} is the same lesson's small task on sharding metadata.
 */
package distsys.exercise.incremental;
