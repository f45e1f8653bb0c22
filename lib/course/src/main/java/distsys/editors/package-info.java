/**
 * Two people edit one text, over a link that the reader can cut.
 *
 * <pre>{@code
 * editors("BC", name -> new ByPosition())
 *         .cut().insert("Ann", 0, "A").insert("Bob", 2, "D").reconnect()
 * }</pre>
 *
 * <p>The copies are the lesson's or the learner's {@link distsys.algo.editing.Editor}s. See docs/touch.md.
 */
package distsys.editors;
