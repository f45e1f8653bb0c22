package distsys.algo.glomers;

import distsys.model.NodeId;
import java.util.List;
import java.util.Map;

/**
 * What clients ask in the workload {@code broadcast}, and what they are told, with values of any kind; {@link Flood} and {@link Hub} hear
 * it.
 */
sealed interface Asked extends Flood.Msg, Hub.Msg {

    record Topology(int msgId, Map<NodeId, List<NodeId>> topology) implements Asked {}
    record Broadcast(int msgId, Object message) implements Asked {}
    record Read(int msgId) implements Asked {}

    record TopologyOk(int inReplyTo) {}
    record BroadcastOk(int inReplyTo) {}
    record ReadOk(int inReplyTo, List<Object> messages) {}
}
