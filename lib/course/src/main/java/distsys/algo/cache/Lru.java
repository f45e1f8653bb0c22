package distsys.algo.cache;

import java.util.LinkedHashMap;
import java.util.List;

/**
 * A map with room for so many entries. If there are more, the one goes that was neither read nor written for the longest time: the
 * <em>least recently used</em>. All operations take constant time, but {@link #keys}.
 *
 * @param <V> the values
 */
public final class Lru<V> {

    private final int room;
    /** In order of use, the latest last. */
    private final LinkedHashMap<String, V> entries = new LinkedHashMap<>();

    /** @throws IllegalArgumentException if there is no room for a single entry */
    public Lru(int room) {
        if (room < 1) throw new IllegalArgumentException("a cache needs room for at least one entry, not " + room);
        this.room = room;
    }

    /** What is there under this key, which is used by that; null if nothing is. */
    public V get(String key) {
        V value = entries.remove(key);
        if (value != null) entries.put(key, value);
        return value;
    }

    /** Keeps {@code value}, which is not null, and if need be drops another. */
    public void put(String key, V value) {
        if (value == null) throw new IllegalArgumentException("null stands for nothing, so it cannot be kept under “" + key + "”");
        entries.remove(key);
        entries.put(key, value);
        if (entries.size() > room) entries.remove(entries.firstEntry().getKey());
    }

    /** Takes out what is there and returns it; null if nothing is. */
    public V remove(String key) {
        return entries.remove(key);
    }

    /** How many entries there are. */
    public int size() {
        return entries.size();
    }

    /** All keys, the one that would go next first. */
    public List<String> keys() {
        return List.copyOf(entries.keySet());
    }

    @Override public String toString() {
        return entries.toString();
    }
}
