/**
 * The code that is served. {@code StoreCompiler} turns a learner's cells into a {@code Program}, which is
 * saved with the recording. {@code Host} is all that its node can observe, in a server and in a replay.
 */
package distsys.serve.code;
