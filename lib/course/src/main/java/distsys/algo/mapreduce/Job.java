package distsys.algo.mapreduce;

import java.util.List;

/**
 * All that a user of MapReduce writes: what to make of a piece of the input, and what to make of all values of one key. These are
 * functions: what they give depends on what they are given, and on nothing else. Then it does no harm to call them again, on whatever
 * machine.
 *
 * @param <V> the values
 * @see "Dean, Ghemawat 2004, §2"
 */
public interface Job<V> {

    /** The pairs that come of this piece of the input. */
    List<Pair<V>> map(String name, String text);

    /** What the result says for this key: mostly one value; none leaves the key out. Values come in the order of the input. */
    List<V> reduce(String key, List<V> values);

    /**
     * Puts values of one map task together before they are sent: fewer of them, from which {@link #reduce} makes the same (§4.3). If
     * this is not said, they are sent as they are.
     */
    default List<V> combine(String key, List<V> values) {
        return values;
    }

    /** Into which part of the result, from 0, this key goes (§4.1). It must be the same on every machine. */
    default int partition(String key, int parts) {
        return Math.floorMod(key.hashCode(), parts);                        // Java defines a string's hash code: it is the same everywhere
    }
}
