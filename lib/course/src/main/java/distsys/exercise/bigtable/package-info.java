/**
 * What is asked of learners about Bigtable: a tablet's files, such that every read is right whenever the power fails. The words are those
 * of {@link distsys.algo.bigtable}; the lesson is {@code 23-bigtable}.
 */
package distsys.exercise.bigtable;
