package distsys.algo.memcache;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;

/** A server that keeps values for others. What it does with them a subclass says. */
public abstract class Cache extends Node<Object> {

    /** After so long a lease is over: its holder may have crashed. In the paper it is 10 s. */
    public static final Duration LEASE = Duration.ofMillis(200);

    public record Get(int key) {}

    /** Here it is. */
    public record Hit(int key, long value) {}

    /** It is not here. Who fetches it may put it here with this token. */
    public record Miss(int key, long token) {}

    /** It is not here, and somebody is fetching it: ask again in a few ms. */
    public record Wait(int key) {}

    public record Put(int key, long value, long token) {}

    public record Delete(int key) {}

    /** The key was deleted. */
    public record Deleted(int key) {}

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Get get -> get(from, get.key());
            case Put put -> put(put.key(), put.value(), put.token());
            case Delete delete -> {
                delete(delete.key());
                send(from, new Deleted(delete.key()));
            }
            default -> throw new IllegalArgumentException("a cache does not understand " + message);
        }
    }

    /** Somebody wants the value of this key: answer with {@link Hit}, {@link Miss} or {@link Wait}. */
    protected abstract void get(NodeId from, int key);

    /** Somebody has fetched the value of this key. */
    protected abstract void put(int key, long value, long token);

    /** The value has changed in the database. */
    protected abstract void delete(int key);
}
