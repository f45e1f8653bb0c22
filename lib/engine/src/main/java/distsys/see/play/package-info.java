/**
 * Shows a game of {@code distsys.game} as a level that needs no engine. {@link distsys.see.play.TableJson} writes its table, with
 * each {@link distsys.see.play.NodeCard}; {@link distsys.see.play.Excerpt} finds the code beside it; and
 * {@link distsys.see.play.Board} makes the output, also for the {@link distsys.see.play.WalkTable} of a walk.
 * The scripts are in {@code resources/distsys/see/play}.
 */
package distsys.see.play;
