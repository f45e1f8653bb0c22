package distsys.algo.bigtable;

import distsys.model.Keyed;
import java.util.BitSet;

/**
 * A Bloom filter (§6): a few bits for each key of a file. If it says no, the key is not there; if it says yes, it may be. Each key sets
 * some bits at places that depend on nothing but the key.
 */
public final class Bloom {

    private final BitSet bits = new BitSet();
    private final int size, hashes;

    /**
     * @param keys       how many will be added
     * @param bitsPerKey at least 1
     */
    public Bloom(int keys, int bitsPerKey) {
        if (keys < 1 || bitsPerKey < 1) {
            throw new IllegalArgumentException("a filter needs a key and a bit, not " + keys + " and " + bitsPerKey);
        }
        size = keys * bitsPerKey;
        hashes = hashes(bitsPerKey);
    }

    /** So many places a key should have: with ln 2 times the bits per key about half of all bits are set, which is best. */
    static int hashes(int bitsPerKey) {
        return Math.max(1, (int) Math.round(bitsPerKey * StrictMath.log(2)));
    }

    /** The share of other keys for which it says yes, if places are drawn evenly. */
    public static double falsePositives(int bitsPerKey) {
        int hashes = hashes(bitsPerKey);
        return StrictMath.pow(1 - StrictMath.exp(-(double) hashes / bitsPerKey), hashes);
    }

    public void add(String key) {
        for (int i = 0; i < hashes; i++) bits.set(place(key, i));
    }

    /** False only if the key was never added. */
    public boolean mayHave(String key) {
        for (int i = 0; i < hashes; i++) if (!bits.get(place(key, i))) return false;
        return true;
    }

    private int place(String key, int i) {
        long hash = 0;
        for (int at = 0; at < key.length(); at++) hash = Keyed.mix(hash + key.charAt(at) + 1);
        return (int) Long.remainderUnsigned(Keyed.draw(hash, i), size);
    }
}
