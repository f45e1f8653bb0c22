package distsys.algo.raft;

import distsys.algo.raft.Messages.Operation;
import distsys.algo.raft.Messages.Reply;
import distsys.model.NodeId;
import java.util.Map;
import java.util.Objects;

/**
 * What the clients of Maelstrom's workload lin-kv say, and are told, so that it can be run against Raft servers:
 * {@code workload("lin-kv", Raft::new)}. The requests and error codes are those of Maelstrom's documents workloads.md and protocol.md.
 */
public final class LinKv {

    private static final int TEMPORARILY_UNAVAILABLE = 11, KEY_DOES_NOT_EXIST = 20, PRECONDITION_FAILED = 22;

    private LinKv() {}

    /** A request; its answer carries its number. */
    public sealed interface Request extends Operation {
        /** The client's number for it. */
        int msgId();
    }

    /** What does {@code key} have? */
    public record Read(int msgId, Object key) implements Request {}

    /** Let {@code key} have {@code value}. */
    public record Write(int msgId, Object key, Object value) implements Request {}

    /** Let {@code key} have {@code to} if it has {@code from}. */
    public record Cas(int msgId, Object key, Object from, Object to) implements Request {}

    /** The answer to {@link Read}. */
    public record ReadOk(int inReplyTo, Object value) implements Reply {}

    /** The answer to {@link Write}. */
    public record WriteOk(int inReplyTo) implements Reply {}

    /** The answer to {@link Cas}, if it was done. */
    public record CasOk(int inReplyTo) implements Reply {}

    /** Nothing was done. */
    public record Error(int inReplyTo, int code, String text) implements Reply {}

    /** A request that reached a server which does not lead. The leader answers the client itself. */
    public record Forwarded(NodeId client, Request request) implements Messages.Msg {}

    /** What a client is told where nobody is known to lead. */
    static Reply refusal(Request request) {
        return new Error(request.msgId(), TEMPORARILY_UNAVAILABLE, "I know of no leader");
    }

    /** Carries out a request. */
    static Reply apply(Request request, Map<String, Object> data) {
        return switch (request) {
            case Read(int id, Object key) when data.containsKey(key.toString()) -> new ReadOk(id, data.get(key.toString()));
            case Read(int id, Object key) -> new Error(id, KEY_DOES_NOT_EXIST, "there is no key " + key);
            case Write(int id, Object key, Object value) -> {
                data.put(key.toString(), value);
                yield new WriteOk(id);
            }
            case Cas(int id, Object key, Object _, Object _) when !data.containsKey(key.toString()) ->
                    new Error(id, KEY_DOES_NOT_EXIST, "there is no key " + key);
            case Cas(int id, Object key, Object from, Object _) when !isSame(data.get(key.toString()), from) ->
                    new Error(id, PRECONDITION_FAILED, key + " has " + data.get(key.toString()) + ", not " + from);
            case Cas(int id, Object key, Object _, Object to) -> {
                data.put(key.toString(), to);
                yield new CasOk(id);
            }
        };
    }

    /** A number is what it is, whether it came in 32 bits or in 64. */
    private static boolean isSame(Object a, Object b) {
        return a instanceof Number one && b instanceof Number two ? one.longValue() == two.longValue() : Objects.equals(a, b);
    }
}
