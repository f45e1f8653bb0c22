/**
 * The messages with which the checks of labs 46 and 60 steer a replica. They are no part of the
 * API, but only records below {@code distsys.algo} can reach a submission in another process.
 */
package distsys.algo.replica.internal;
