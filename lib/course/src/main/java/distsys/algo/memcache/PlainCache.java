package distsys.algo.memcache;

import distsys.model.NodeId;
import java.util.TreeMap;

/** Keeps what it is given, whoever gives it. */
public final class PlainCache extends Cache {

    private final TreeMap<Integer, Long> values = new TreeMap<>();

    @Override protected void get(NodeId from, int key) {
        Long value = values.get(key);
        send(from, value == null ? new Miss(key, 0) : new Hit(key, value));
    }

    @Override protected void put(int key, long value, long token) {
        values.put(key, value);
    }

    @Override protected void delete(int key) {
        values.remove(key);
    }

    /** What it has for this key; null if nothing. */
    public Long value(int key) {
        return values.get(key);
    }
}
