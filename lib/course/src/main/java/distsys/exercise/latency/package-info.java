/** The exercise on percentiles that can be added up: {@link distsys.exercise.latency.TimingsExercise}, judged against all times, sorted. */
package distsys.exercise.latency;
