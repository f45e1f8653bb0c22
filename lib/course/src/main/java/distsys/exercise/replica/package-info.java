/**
 * The exercises of lesson 46: Raft in four parts, each judged on the same class.
 *
 * <p>Most mistakes in a Raft show only in a certain run. {@link Play} makes such runs: it looks who leads, and then cuts off, crashes or
 * asks
 * just that server. {@link Seen} reads what the servers said in a run, {@link Claims} says what is wrong with it.
 */
package distsys.exercise.replica;
