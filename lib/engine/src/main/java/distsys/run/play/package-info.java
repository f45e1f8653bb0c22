/**
 * An exploration as a game in which the player is the network. {@link distsys.run.play.Rules} says what a move is,
 * {@link distsys.run.play.Effects} has what each event does to one node, {@link distsys.run.play.Game} combines those into the
 * {@link distsys.run.play.Turn}s from a {@link distsys.run.play.Position}, and {@link distsys.run.play.Solution} searches them.
 *
 * <p>A level's output carries the explorer's {@code HandlerTable}, not its graph of states.
 * {@code Game} and the page's {@code see/play/rules.js} compute the same moves from that table, and
 * {@code LevelsTest} compares them.
 */
package distsys.run.play;
