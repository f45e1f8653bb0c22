package distsys.game;

import java.util.List;

/**
 * What a level's author has decided about its moves.
 *
 * @param opening  the moves that are made before the player's first
 * @param actions  the classes of timers that stand for a user's action, and so cost no timeout
 * @param crashing the names of the nodes that may crash; empty for all
 */
public record Rules(Pace pace, String opening, List<Class<?>> actions, List<String> crashing) {

    /** How much one move does. */
    public enum Pace {
        /** One message arrives. */
        MESSAGES,
        /** Its sender and its receiver then finish talking. */
        CONVERSATIONS,
        /** Moreover, a timeout loses all messages in flight. */
        ROUNDS
    }
}
