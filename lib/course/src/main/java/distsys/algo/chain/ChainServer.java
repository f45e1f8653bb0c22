package distsys.algo.chain;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;

/** A server that knows its place in a chain. A subclass says what it does with each message. */
public abstract class ChainServer extends Node<Object> {

    /** From a client to the head. The client numbers its requests. */
    public record Write(int request, String key, int value) {}

    /** From a client to the tail. */
    public record Read(int request, String key) {}

    /** To a client: the value that its request wrote or read. A key that has never been written has the value 0. */
    public record Reply(int request, int value) {}

    /** A client's write on its way down the chain. The head numbers updates 1, 2, 3 and so on, in {@code seq}. */
    public record Update(int seq, NodeId client, int request, String key, int value) {}

    /** Up the chain: the tail has applied every update up to and including this one. */
    public record Ack(int seq) {}

    /** To a new predecessor: the sender has every update up to and including this one. It says nothing about the tail. */
    public record Have(int seq) {}

    /** From the master: these servers now form the chain, head first. */
    public record NewChain(List<NodeId> servers) {
        public NewChain {
            servers = List.copyOf(servers);
        }
    }

    /** The chain as this server knows it, head first. At the start it consists of all servers. */
    @SuppressWarnings("this-escape")                // group() is final, and touches nothing of a subclass
    protected List<NodeId> chain = group();

    /** Whether this server is the first in {@link #chain}. */
    protected final boolean isHead() {
        return chain.getFirst().equals(id());
    }

    /** Whether this server is the last in {@link #chain}. */
    protected final boolean isTail() {
        return chain.getLast().equals(id());
    }

    /** The next server towards the head; null if there is none. */
    protected final NodeId predecessor() {
        return neighbour(-1);
    }

    /** The next server towards the tail; null if there is none. */
    protected final NodeId successor() {
        return neighbour(1);
    }

    private NodeId neighbour(int direction) {
        int mine = chain.indexOf(id()), other = mine + direction;
        return mine < 0 || other < 0 || other == chain.size() ? null : chain.get(other);
    }
}
