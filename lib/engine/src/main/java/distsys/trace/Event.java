package distsys.trace;

import distsys.model.NodeId;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One thing that happened.
 *
 * @param seq     number of the event in its run, from 0, without gaps in a whole trace
 * @param time    when, in nanoseconds since the run began
 * @param node    where; for what happens in the network ({@link Kind#atNode()} is false) the node it was meant for, or null
 * @param kind    what
 * @param cause   the {@code seq} of the send or of the timer's setting that led to it, or {@link #NONE}
 * @param from    the sender of a message, else null
 * @param to      the receiver of a message, else null
 * @param payload canonical text of the message, timer or line; empty if there is none
 * @param detail  the facts of a fault's event, whose payload only puts them into words; {@link Detail#NONE} for all other events
 */
public record Event(long seq, long time, NodeId node, Kind kind, long cause, NodeId from, NodeId to, String payload, Detail detail) {

    /** {@link #cause} of an event that nothing in the trace led to. */
    public static final long NONE = -1;

    /** An event as a file has it. */
    public Event(long seq, long time, NodeId node, Kind kind, long cause, NodeId from, NodeId to, String payload) {
        this(seq, time, node, kind, cause, from, to, payload, DetailText.read(kind, payload));
    }

    /** An event that has no message, timer or line. */
    public static Event of(long seq, long time, NodeId node, Kind kind, Detail detail) {
        return new Event(seq, time, node, kind, NONE, null, null, detail.text(), detail);
    }

    /** The same event with other words for its message, timer or line. */
    public Event withPayload(String text) {
        return new Event(seq, time, node, kind, cause, from, to, text, detail);
    }

    /** The same event among nodes that are numbered differently. @param ids is also given null, for no node */
    public Event among(UnaryOperator<NodeId> ids) {
        return new Event(seq, time, ids.apply(node), kind, cause, ids.apply(from), ids.apply(to), payload, detail);
    }

    /** Those of a {@link Kind#CUT} or a {@link Kind#HEAL}. A heal without any ends every partition. */
    public Sides sides() {
        return detail instanceof Sides sides ? sides : new Sides(List.of(List.of()), false);
    }

    /** Whether this is a crash inside a handler. */
    public boolean isHalt() {
        return detail instanceof Detail.Halt;
    }

    /** The message's type: {@code Hello} of {@code Hello(clock=3)}. */
    public String type() {
        return typeOf(payload);
    }

    /** The type of the message with this canonical text. */
    public static String typeOf(String payload) {
        int end = payload.indexOf('(');
        return end < 0 ? payload : payload.substring(0, end);
    }

    /** The message's type and fields, read from its text. */
    public MessageText message() {
        return MessageText.of(payload);
    }

    /** Whether it is of this kind, and about a message or timer of this {@linkplain #type type}. */
    public boolean is(Kind kind, String type) {
        return this.kind == kind && type().equals(type);
    }

    /** Its time in milliseconds, as a chart's axis has it. */
    public double millis() {
        return time / 1e6;
    }

    /** True for an event that a message travelled to or from. */
    public boolean isMessage() {
        return from != null && to != null;
    }

    /** Without the detail, which the payload repeats. */
    @Override public String toString() {
        return "Event[seq=" + seq + ", time=" + time + ", node=" + node + ", kind=" + kind + ", cause=" + cause + ", from=" + from
                + ", to=" + to + ", payload=" + payload + "]";
    }
}
