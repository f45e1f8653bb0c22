package distsys.run.manual;

import distsys.model.NodeId;
import java.time.Duration;

/** One thing that a {@link ManualNode}'s code does, apart from changing its fields and writing. */
public sealed interface NodeEffect {

    /** Sends a message. */
    record Send(NodeId to, Object message) implements NodeEffect {}

    /** Sets a timer, or restarts the one that equals it. */
    record SetTimer(Duration delay, Object timer) implements NodeEffect {}

    /** Cancels a timer, which need not be set. */
    record CancelTimer(Object timer) implements NodeEffect {}

    /** Logs a line. */
    record LogLine(String text) implements NodeEffect {}

    /** Makes its writes durable. */
    record Sync() implements NodeEffect {}
}
