package distsys.game;

import distsys.run.explore.Label;
import java.util.List;

/**
 * One move of the player.
 *
 * @param text   as in {@code n0>n1 Vote(1)}, {@code lose n0>n1 Vote(1)}, {@code n0 Timeout} or {@code n0 crash}
 * @param steps  what happens in it, message by message
 * @param isIdle whether it only removes a message; that never helps, because the message could just as well stay in flight
 */
public record Turn(String text, List<Label> steps, Position to, boolean isIdle) {}
