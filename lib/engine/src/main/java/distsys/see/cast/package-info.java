/**
 * What looks the same in every picture: people, servers, messages, crashes and partitions.
 *
 * <p>{@link distsys.see.cast.Cast} draws them. {@link distsys.see.cast.Casting} decides who is
 * what, from a trace and the author's {@link distsys.see.cast.Hints}, so that all pictures of a run
 * agree. {@code docs/look.md} has the rules. Internal.
 */
package distsys.see.cast;
