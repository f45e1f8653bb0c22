package distsys.algo.hat;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;

/**
 * A server of a store in which each write travels by itself. When a write is shown, and to whom, is its subclass's matter (Bailis et al.,
 * §5.1.2, and the algorithm for monotonic atomic view in the extended version's appendix).
 */
public abstract class AtomicServer extends Node<Object> {

    /** A client wants this written. The other writes of its transaction come to any server, before it or later. */
    public record Put(Write write) {}

    /** One write, for another server. */
    public record Copy(Write write) {}

    /** The sender has all writes of this transaction. */
    public record Complete(int transaction) {}

    /** What does this key hold? Of this transaction's writes or of a later one's. */
    public record Read(String key, int atLeast) {}

    /** What the key holds; null if nothing. */
    public record Holds(String key, Write write) {}

    /** A write has come to this server: each once, in any order. */
    protected abstract void arrived(Write write);

    /** This server has said by {@link #tellAll} that it has all writes of this transaction; of yours you hear, too. */
    protected abstract void complete(int transaction, NodeId server);

    /** Somebody wants to know what this key holds, and has seen transaction {@code atLeast}, which wrote it; 0 if none. */
    protected abstract void read(NodeId reader, String key, int atLeast);

    /** Tells all servers, this one too, that all writes of this transaction are here. */
    protected final void tellAll(int transaction) {
        for (NodeId s : servers()) send(s, new Complete(transaction));
    }

    /** Answers a read; null says that the key holds nothing yet. */
    protected final void answer(NodeId reader, String key, Write write) {
        send(reader, new Holds(key, write));
    }

    /** All servers of the store. */
    protected final List<NodeId> servers() {
        return group().size() > 1 ? group() : members();                // a check makes each server by itself, and shows it no clients
    }

    @Override protected final void start() {}

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Put(Write write) -> {
                for (NodeId s : servers()) send(s, new Copy(write));
            }
            case Copy(Write write) -> arrived(write);
            case Complete(int transaction) -> complete(transaction, from);
            case Read(String key, int atLeast) -> read(from, key, atLeast);
            default -> throw new IllegalArgumentException("a server does not understand " + message);
        }
    }
}
