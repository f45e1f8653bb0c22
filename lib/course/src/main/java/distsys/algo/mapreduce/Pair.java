package distsys.algo.mapreduce;

/** A key and one of its values. */
public record Pair<V>(String key, V value) {

    @Override public String toString() {
        return key + ": " + value;
    }
}
