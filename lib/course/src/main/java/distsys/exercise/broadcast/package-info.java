/**
 * The exercises of lessons 04 to 06: a node that keeps what it hears, one that spreads it, one that loses nothing when the network
 * breaks, and the exit test of the crash course.
 *
 * <p>{@link Keeping}, {@link Spreading} and {@link Outage} are the loads and the faults. What is judged is made of {@link
 * distsys.algo.broadcast}.
 */
package distsys.exercise.broadcast;
