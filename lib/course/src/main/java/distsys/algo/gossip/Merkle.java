package distsys.algo.gossip;

import distsys.model.Keyed;
import java.util.SortedMap;

/**
 * A tree of hashes over a database: each leaf covers the keys that fall into it, each inner part its 16 children, the root all. Equal
 * hashes mean equal items below, but for a chance of one in 2⁶⁴; so only where two trees differ there is anything to look at. R.
 * Merkle, "A digital signature based on a conventional encryption function", CRYPTO 1987. Dynamo compares replicas so (DeCandia et al.
 * 2007, section 4.7).
 */
public final class Merkle {

    /** The root is level 0; there are 16^level parts on a level. */
    public static final int LEAVES = 2;

    private static final int FAN_OUT = 16;

    private final long[][] hashes = new long[LEAVES + 1][];

    /** The tree of these items. It takes a look at each. */
    public Merkle(SortedMap<String, Item> items) {
        for (int level = 0; level <= LEAVES; level++) hashes[level] = new long[parts(level)];
        items.forEach((key, item) -> {
            long[] leaves = hashes[LEAVES];
            int leaf = part(key, LEAVES);
            long one = Keyed.mix(Keyed.mix(hash(key) + item.number()) + item.by().index());      // a version stands for its value
            leaves[leaf] = Keyed.mix(leaves[leaf] + one);
        });
        for (int level = LEAVES; level > 0; level--) {
            for (int part = 0; part < hashes[level].length; part++) {
                long[] above = hashes[level - 1];
                above[part / FAN_OUT] = Keyed.mix(above[part / FAN_OUT] + hashes[level][part]);
            }
        }
    }

    /** The hash of a part. */
    public long hash(int level, int part) {
        return hashes[level][part];
    }

    /** In which part of a level {@code key} falls. */
    public static int part(String key, int level) {
        return (int) Long.remainderUnsigned(hash(key), parts(LEAVES)) / parts(LEAVES - level);
    }

    /** The parts of the next level below a part: from this one on, as many as {@link #fanOut}. */
    static int firstChild(int part) {
        return part * FAN_OUT;
    }

    static int fanOut() {
        return FAN_OUT;
    }

    private static int parts(int level) {
        int parts = 1;
        for (int i = 0; i < level; i++) parts *= FAN_OUT;
        return parts;
    }

    private static long hash(String key) {
        long hash = 0;
        for (int i = 0; i < key.length(); i++) hash = Keyed.mix(hash + key.charAt(i));
        return hash;
    }
}
