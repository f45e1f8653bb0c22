/**
 * Chapter: several people edit one text, and none of them waits for the network.
 *
 * <p>An {@link distsys.algo.editing.Editor} is one person's copy. A {@link distsys.algo.editing.SharedText} is an editor whose messages
 * are those of a replicated growable array (RGA) with causal delivery. The algorithms are in the lesson.
 *
 * <p>Reading: M. Kleppmann, "Distributed Systems", lecture notes, University of Cambridge; H.-G. Roh and others, "Replicated abstract
 * data types: building blocks for collaborative applications", JPDC 71(3), 2011.
 *
 * <p>Notebook: {@code 55b-two-people-one-text}.
 */
package distsys.algo.editing;
