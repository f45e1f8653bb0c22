/**
 * The exercises of lessons 50 and 50b: decide whether a register's history is linearizable, and write histories that tell two models apart.
 *
 * <p>The library's own checkers are the judges. What is judged is made of {@link distsys.algo.consistency}.
 */
package distsys.exercise.consistency;
