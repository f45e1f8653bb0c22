/**
 * The two exercises of lesson 00: count the messages of one addition, and write a client of a shared counter that loses nothing and
 * counts nothing twice.
 *
 * <p>Runs are read off the trace of the store: {@link Counting} says what was added, lost and refused. What is judged is made of {@link
 * distsys.algo.counter}.
 */
package distsys.exercise.counter;
