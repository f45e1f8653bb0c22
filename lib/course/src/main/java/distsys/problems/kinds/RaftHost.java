package distsys.problems.kinds;

import distsys.algo.raft.Entry;
import distsys.algo.raft.Raft;
import distsys.algo.raft.Role;
import distsys.model.NodeId;
import distsys.run.manual.ManualNode;
import distsys.run.manual.NodeEffect;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** One server of a {@link DrivenRaft}. No timer fires by itself, and only its latest message to each peer is kept. */
final class RaftHost {

    private final ManualNode<Raft> server;
    private final Map<NodeId, Object> outbox = new HashMap<>();
    private boolean syncsLate;

    RaftHost(NodeId id, List<NodeId> members, Supplier<Raft> factory) {
        server = new ManualNode<>(id, members, factory, this::before);
        restart();
    }

    /** The server starts as a follower, with what its disk holds. */
    void restart() {
        server.start();
    }

    /** From now on, the entries that it receives as a follower stay in its memory only. */
    void syncLate() {
        syncsLate = true;
    }

    private void before(NodeEffect effect) {
        if (effect instanceof NodeEffect.Send(NodeId to, Object message)) outbox.put(to, message);
        if (effect instanceof NodeEffect.Sync && syncsLate && raft().role() == Role.FOLLOWER) {
            var disk = server.disk();
            disk.spare(disk.unsynced().stream().filter(key -> !(disk.read(key, null) instanceof Entry)).collect(Collectors.toSet()));
        }
    }

    NodeId id() {
        return server.id();
    }

    Raft raft() {
        return server.node();
    }

    /** Lets the server handle a timer or a client's command. */
    void trigger(Object event) {
        server.deliver(id(), event);
    }

    /** Delivers a request to the peer and its reply to this server, and returns the reply. */
    Object call(RaftHost peer, Object request) {
        peer.server.deliver(id(), request);
        Object reply = peer.takeMessageFor(this);
        server.deliver(peer.id(), reply);
        return reply;
    }

    /** Null if there is none. */
    Object takeMessageFor(RaftHost peer) {
        return outbox.remove(peer.id());
    }
}
