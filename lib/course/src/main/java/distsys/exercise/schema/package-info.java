/**
 * The exercise of lesson 32: the delegate with which all servers of a database know the same tables. {@link Defining} makes the runs on
 * which it is judged. What is judged is made of {@link distsys.algo.schema}.
 */
package distsys.exercise.schema;
