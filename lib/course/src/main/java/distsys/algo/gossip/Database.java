package distsys.algo.gossip;

import distsys.model.NodeId;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** One node's copy of a database that all nodes have: keys and their items. Demers et al. 1987, section 1. */
public final class Database {

    private final TreeMap<String, Item> items = new TreeMap<>();

    /** Lets {@code key} have {@code value}, or none if that is null, as {@code writer} wants it. */
    public void put(String key, Object value, NodeId writer) {
        Item old = items.get(key);
        items.put(key, new Item(value, old == null ? 1 : old.number() + 1, writer));
    }

    /** The value of {@code key}; null if there is none. */
    public Object get(String key) {
        Item item = items.get(key);
        return item == null ? null : item.value();
    }

    /** Takes over what is newer than what is here; how many items that were. */
    public int merge(Map<String, Item> theirs) {
        int news = 0;
        for (var e : theirs.entrySet()) {
            if (!e.getValue().isNewerThan(items.get(e.getKey()))) continue;
            items.put(e.getKey(), e.getValue());
            news++;
        }
        return news;
    }

    /** All items, by key, death certificates among them. A view. */
    public SortedMap<String, Item> items() {
        return java.util.Collections.unmodifiableSortedMap(items);
    }

    /** Another copy with the same items. */
    public Database copy() {
        var copy = new Database();
        copy.items.putAll(items);
        return copy;
    }
}
