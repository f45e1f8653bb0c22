/**
 * The exercises of lesson 60: a key-value store on a replicated log, in three parts, each judged on the same class.
 *
 * <p>{@link Customer} asks, and asks again elsewhere if nobody answers. {@link Serving} is a run of the store with such customers while
 * something goes wrong; {@link Weather} says what. Only what customers are told is judged, so any Raft will do.
 * {@link AbstractRuns} replace the library's Raft by an {@link AbstractLog}.
 */
package distsys.exercise.kv;
