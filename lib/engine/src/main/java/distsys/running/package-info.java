/**
 * What {@code Cluster}, {@code Sweep} and the other entry points need in order to start a run and
 * to vouch for it: faults that depend on the finished cluster, and reasons to doubt a run that has
 * not failed. Cells do not import this package.
 */
package distsys.running;
