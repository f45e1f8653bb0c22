/**
 * A node without an engine. The caller of a {@link distsys.run.manual.ManualNode} plays the
 * network and the clock, as Raft's scenarios, generated problems and many tests do. This is the
 * only part of {@code distsys.run} that a protocol's package may use.
 */
package distsys.run.manual;
