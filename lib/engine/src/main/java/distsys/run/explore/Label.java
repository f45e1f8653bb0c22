package distsys.run.explore;

import distsys.model.NodeId;
import java.util.List;

/**
 * What happens in a step, as people read it.
 *
 * @param kind    what
 * @param node    where; for a message the node it is for
 * @param from    who sent the message, else null
 * @param payload canonical text of the message or timer, or which unsynced writes a crash spares; else empty
 * @param draws   what the handler drew; where the network then settles, also what the handlers after it drew
 * @param wrong   what goes wrong while the network then settles, such as {@code n0 is cut off}; before what the node crashes in the middle,
 *                such as {@code before sync}; else empty
 * @param halt    after how many sends and syncs the node crashes in the middle; {@link #WHOLE} if it does not
 */
public record Label(Kind kind, NodeId node, NodeId from, String payload, List<Integer> draws, String wrong, int halt) implements Comparable<Label> {

    /** The handler runs to its end. */
    public static final int WHOLE = -1;

    /** The kinds of steps, in the order in which counterexamples prefer them. */
    public enum Kind {
        /** A message arrives. */ DELIVER("receives"),
        /** A timer fires. */ FIRE("timer"),
        /** A clock advances. */ TICK("clock"),
        /** A message is lost. */ LOSE("loses"),
        /** A message is doubled. */ DOUBLE("doubled"),
        /** A node crashes. */ CRASH("crashes"),
        /** A crashed node starts again. */ RESTART("restarts"),
        /** What the nodes sent when they started arrives. */ SETTLE("settles");

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    public Label(Kind kind, NodeId node, NodeId from, String payload, List<Integer> draws) {
        this(kind, node, from, payload, draws, "");
    }

    public Label(Kind kind, NodeId node, NodeId from, String payload, List<Integer> draws, String wrong) {
        this(kind, node, from, payload, draws, wrong, WHOLE);
    }

    /** The same step, but the node crashes in the middle of it. @param before see {@link distsys.trace.Detail.Halt} */
    public Label halted(int effects, String before) {
        return new Label(kind, node, from, payload, draws, before, effects);
    }

    boolean isHalted() {
        return halt != WHOLE;
    }

    @Override public int compareTo(Label other) {
        int order = wrong.isEmpty() == other.wrong.isEmpty() ? 0 : wrong.isEmpty() ? -1 : 1;
        if (order == 0) order = kind.compareTo(other.kind);
        if (order == 0) order = node.compareTo(other.node);
        if (order == 0) order = Integer.compare(from == null ? -1 : from.index(), other.from == null ? -1 : other.from.index());
        if (order == 0) order = payload.compareTo(other.payload);
        if (order == 0) order = wrong.compareTo(other.wrong);
        if (order == 0) order = Integer.compare(halt, other.halt);
        return order != 0 ? order : draws.toString().compareTo(other.draws.toString());
    }

    /** {@code n1 receives Vote(1) from n0}. */
    @Override public String toString() {
        String drawn = draws.isEmpty() ? "" : ", drawing " + draws.toString().replaceAll("[\\[\\]]", "");
        String what = switch (kind) {
            case DELIVER -> node + " receives " + payload + " from " + from + drawn;
            case FIRE -> "timer " + payload + " of " + node + drawn;
            case TICK -> "the clock of " + node + " advances";
            case LOSE -> payload + " from " + from + " to " + node + " is lost";
            case DOUBLE -> payload + " from " + from + " to " + node + " is doubled";
            case CRASH -> node + " crashes" + (payload.isEmpty() ? "" : ", " + payload);
            case RESTART -> node + " restarts" + drawn;
            case SETTLE -> "what was sent at the start arrives" + drawn;
        };
        if (isHalted()) return what + " and crashes " + wrong;
        return wrong.isEmpty() ? what : what + ", while " + wrong;
    }
}
