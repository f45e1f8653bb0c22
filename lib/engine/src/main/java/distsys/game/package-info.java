/**
 * An exploration as a game in which the player is the network. {@link distsys.game.Rules} says what
 * a move is, {@link distsys.game.Effects} has what each event does to one node,
 * {@link distsys.game.Game} combines those into the {@link distsys.game.Turn}s from a
 * {@link distsys.game.Position}, and {@link distsys.game.Solution} searches them.
 *
 * <p>A level's output carries the explorer's {@code HandlerTable}, not its graph of states.
 * {@code Game} and the page's {@code see/play/rules.js} compute the same moves from that table, and
 * {@code LevelsTest} compares them.
 */
package distsys.game;
