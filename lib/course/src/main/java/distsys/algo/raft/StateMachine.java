package distsys.algo.raft;

import distsys.model.NodeId;
import java.util.TreeMap;

/**
 * What the log is for: a map from keys to values, the same on every server that has applied the same entries.
 *
 * @param data     what is stored
 * @param sessions by client, the latest request that was carried out, and its answer; all servers must agree on these, too (§8)
 */
public record StateMachine(TreeMap<String, Object> data, TreeMap<NodeId, Session> sessions) {

    /** A client's latest request that was carried out, and the answer. */
    public record Session(int sequenceNum, Messages.Reply reply) {}

    StateMachine() {
        this(new TreeMap<>(), new TreeMap<>());
    }

    /** A copy of its own: what is done to one is not done to the other. */
    StateMachine copy() {
        return new StateMachine(new TreeMap<>(data), new TreeMap<>(sessions));
    }

    /** What is stored under {@code key}, or null. */
    public Object get(String key) {
        return data.get(key);
    }

    /** Carries out an operation. */
    Messages.Reply apply(Messages.Operation operation) {
        return switch (operation) {
            case Messages.Get(String key) -> new Messages.Value(data.getOrDefault(key, ""));
            case Messages.Put(String key, Object value) -> {
                data.put(key, value);
                yield new Messages.Ok();
            }
            case Messages.Append(String key, String text) -> {
                data.merge(key, text, (now, more) -> now.toString() + more);
                yield new Messages.Ok();
            }
            case LinKv.Request request -> LinKv.apply(request, data);
        };
    }

    /** The number of the client's latest request that was carried out; 0 if there was none. */
    int latest(NodeId client) {
        return sessions.containsKey(client) ? sessions.get(client).sequenceNum() : 0;
    }

    /** Carries out a client's numbered request, and remembers the answer in case the client asks again. */
    Messages.Reply apply(Messages.Numbered request) {
        Messages.Reply reply = apply(request.operation());
        sessions.put(request.client(), new Session(request.sequenceNum(), reply));
        return reply;
    }

    /** What the client was answered to its latest request. */
    Messages.Reply latestReply(NodeId client) {
        return sessions.get(client).reply();
    }
}
