/**
 * The exercise on consistent hashing: {@link distsys.exercise.ring.RingExercise}. It asks a learner's {@link
 * distsys.algo.hashing.Directory} where keys lie, before and after servers come and go, and never how it finds that out: an answer that
 * uses no ring, such as rendezvous hashing, passes as well.
 */
package distsys.exercise.ring;
