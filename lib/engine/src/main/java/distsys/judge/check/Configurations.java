package distsys.judge.check;

import java.util.Arrays;

/** A set of rows of equal length. The rows lie in blocks, which never move, and a hash table holds their numbers. */
final class Configurations {

    /** The bytes that a budget grants so many states keep the table within what an array can hold. */
    static final long MOST = 1 << 27;

    /** Most searches are tiny, and the smallest block must be too. */
    private static final int BLOCK = 32;

    private final int width;
    private long[][] blocks = new long[4][];
    /** A row's hash in the upper half, and its number plus one in the lower; 0 in a free slot. */
    private long[] table = new long[64];
    private int size;

    Configurations(int width) {
        this.width = width;
    }

    /** Adds {@code rows[from … from + width)}; false if it is there already. */
    boolean add(long[] rows, int from) {
        if (2 * size >= table.length) grow();
        long mixed = 0;
        for (int i = 0; i < width; i++) mixed = (mixed ^ rows[from + i]) * 0x9E3779B97F4A7C15L + (mixed >>> 29);
        int hash = (int) (mixed >>> 32 ^ mixed), mask = table.length - 1, slot = hash & mask;
        for (; table[slot] != 0; slot = slot + 1 & mask) {
            if ((int) (table[slot] >>> 32) != hash) continue;
            int row = (int) table[slot] - 1, at = row % BLOCK * width;
            if (Arrays.equals(blocks[row / BLOCK], at, at + width, rows, from, from + width)) return false;
        }
        if (size / BLOCK == blocks.length) blocks = Arrays.copyOf(blocks, 2 * blocks.length);
        if (size % BLOCK == 0) blocks[size / BLOCK] = new long[BLOCK * width];
        System.arraycopy(rows, from, blocks[size / BLOCK], size % BLOCK * width, width);
        table[slot] = (long) hash << 32 | ++size;
        return true;
    }

    int size() {
        return size;
    }

    long bytes() {
        return Long.BYTES * ((long) size * width + Budget.ofArray(table.length, 2 * size >= table.length));
    }

    private void grow() {
        long[] old = table;
        table = new long[2 * old.length];
        int mask = table.length - 1;
        for (long entry : old) {
            if (entry == 0) continue;
            int slot = (int) (entry >>> 32) & mask;
            while (table[slot] != 0) slot = slot + 1 & mask;
            table[slot] = entry;
        }
    }
}
