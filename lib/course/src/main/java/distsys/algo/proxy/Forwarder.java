package distsys.algo.proxy;

import distsys.model.Node;
import distsys.model.NodeId;

/** A proxy between readers and a {@link Backend}, which is the last node of the cluster. It keeps nothing: that is a cache's business. */
public abstract class Forwarder extends Node<Object> {

    /** Somebody wants this key. */
    public record Ask(String key) {}

    /** The value of that key; null if it could not be had. */
    public record Answer(String key, String value) {}

    /** A reader asks for a key. */
    protected abstract void asked(NodeId reader, String key);

    /** The store has answered; {@code value} is null if it has failed. */
    protected abstract void fetched(String key, String value);

    /** Asks the store. {@link #fetched} is called later. */
    protected final void fetch(String key) {
        send(members().getLast(), new Backend.Fetch(key));
    }

    /** Answers a reader; null says that the key could not be had. */
    protected final void answer(NodeId reader, String key, String value) {
        send(reader, new Answer(key, value));
    }

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Ask(String key) -> asked(from, key);
            case Backend.Fetched(String key, String value) -> fetched(key, value);
            default -> throw new IllegalArgumentException("the proxy does not understand " + message);
        }
    }
}
