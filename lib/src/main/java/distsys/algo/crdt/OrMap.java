package distsys.algo.crdt;

import distsys.model.NodeId;
import java.util.List;

/**
 * The observed-remove map: under each key stands what an {@link MvRegister} would hold, and a removal takes away what its replica has
 * seen there.
 */
public record OrMap<K, V>(Dotted<OrMap.Pair<K, V>> dots) implements Crdt<OrMap<K, V>> {

    /** A key and what stands there. */
    public record Pair<K, V>(K key, V value) {}

    /** The map in which nothing was ever put. */
    public static <K, V> OrMap<K, V> empty() {
        return new OrMap<>(Dotted.empty());
    }

    /** The keys under which something stands, each once. */
    public List<K> keys() {
        return dots.values().stream().map(Pair::key).distinct().toList();
    }

    /** What stands under {@code key}: nothing, one value, or several that were put there at the same time. */
    public List<V> get(K key) {
        return dots.values().stream().filter(p -> p.key().equals(key)).map(Pair::value).toList();
    }

    /** The map after {@code who} has put {@code value} under {@code key}. */
    public OrMap<K, V> put(NodeId who, K key, V value) {
        return merge(putDelta(who, key, value));
    }

    /** A delta with only that change. */
    public OrMap<K, V> putDelta(NodeId who, K key, V value) {
        return new OrMap<>(dots.replaceDelta(who, p -> p.key().equals(key), new Pair<>(key, value)));
    }

    /** The map after what stands under {@code key} was removed. */
    public OrMap<K, V> remove(K key) {
        return merge(removeDelta(key));
    }

    /** A delta with only that change. */
    public OrMap<K, V> removeDelta(K key) {
        return new OrMap<>(dots.removeDelta(p -> p.key().equals(key)));
    }

    @Override public OrMap<K, V> merge(OrMap<K, V> other) {
        return new OrMap<>(dots.merge(other.dots));
    }
}
