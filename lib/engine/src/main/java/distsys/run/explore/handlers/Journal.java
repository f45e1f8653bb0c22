package distsys.run.explore.handlers;

import distsys.model.Node;
import distsys.model.NodeId;

/** Hears what a handler does while it does it; for writing traces. */
public interface Journal {

    /** Hears nothing. */
    Journal NONE = new Journal() {};

    /** The node and its message have been copied, and the handler is next. */
    default void begins() {}

    /** The handler has returned or thrown; {@code node} is null if it could not be created. */
    default void ends(Node<?> node) {}

    default void sent(NodeId from, NodeId to, Object message) {}

    default void set(NodeId node, Object timer) {}

    default void cancelled(NodeId node, Object timer) {}

    default void logged(NodeId node, String text) {}

    default void synced(NodeId node) {}
}
