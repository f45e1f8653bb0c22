package distsys.see.view;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Sides;
import java.util.ArrayList;
import java.util.List;

/** One run of a handler with all that it did, or one loss or fault. {@link Playback} makes it, and {@link Narrator} adds the words. */
final class Step {

    final int index;
    /** The event with which it begins; null for the first step, which holds all that happened before the view begins. */
    final Event event;
    /** In nanoseconds. */
    final long time;
    final List<Flight> sent = new ArrayList<>();
    /** The message that arrived or was lost, or null. */
    Flight message;
    /** The step that sent that message or set the timer, or null. */
    Step cause;
    /** What the node showed before and after it; null if nothing changed. */
    Face before, after;
    /** The field that holds the word on the card, if that word is data and not a state; otherwise empty. */
    String holder = "";
    /** The partitions that are in force after it. */
    List<Sides> partitions = List.of();
    /** What the node wrote with {@code log}, or an empty string. */
    String quote = "";
    Description.Mark mark;

    /** What happened; the same together with the like steps just before it; and what it changed. */
    String sentence = "", caption = "", detail = "";
    /** Whether it gets a caption, and whether stepping stops at it. */
    boolean isTold, isStop;
    /** Its place in the playback, in hundredths of a second. */
    int at;

    Step(int index, Event event, long time) {
        this.index = index;
        this.event = event;
        this.time = time;
    }

    /** False if it ends a partition while an equal one lasts. */
    boolean heals() {
        return kind() == Kind.HEAL && !partitions.contains(event.sides());
    }

    Kind kind() {
        return event == null ? Kind.START : event.kind();
    }

    /** Null for the first step and for faults of the network. */
    NodeId node() {
        return event == null ? null : event.node();
    }

    boolean isFault() {
        return !kind().runsHandler() && kind() != Kind.DROP || kind() == Kind.RESTART;
    }

    boolean changesCard() {
        return after != null && kind() != Kind.START;
    }
}
