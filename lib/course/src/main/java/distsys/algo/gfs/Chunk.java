package distsys.algo.gfs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * What one replica of a chunk holds, in blocks of a megabyte. Of a block only the name of the record is kept that it is part of; where
 * nothing was ever written it is a {@link #GAP}.
 */
public record Chunk(List<String> blocks) {

    /** A chunk has 64 MB at most (§2.5). */
    public static final int BLOCKS = 64;
    /** How many bytes a block stands for. */
    public static final long BYTES = 1_000_000;
    /** Nothing was written here, or padding. */
    public static final String GAP = "·";
    /** As a chunk begins. */
    public static final Chunk EMPTY = new Chunk(List.of());

    public Chunk {
        if (blocks.size() > BLOCKS) throw new IllegalArgumentException("a chunk has " + BLOCKS + " blocks, not " + blocks.size());
        blocks = List.copyOf(blocks);
    }

    /** How many blocks it has, gaps among them. */
    public int length() {
        return blocks.size();
    }

    /** The same with this data from {@code offset} on, in the place of what was there. */
    public Chunk with(int offset, Data data) {
        return with(offset, Collections.nCopies(data.blocks(), data.name()));
    }

    /** The same with these blocks from {@code offset} on. */
    Chunk with(int offset, List<String> fresh) {
        var changed = new ArrayList<>(blocks);
        while (changed.size() < offset + fresh.size()) changed.add(GAP);
        for (int i = 0; i < fresh.size(); i++) changed.set(offset + i, fresh.get(i));
        return new Chunk(changed);
    }

    /** The blocks from {@code offset} on, at most {@code count}; fewer where the chunk ends. */
    public List<String> from(int offset, int count) {
        return blocks.subList(Math.min(offset, length()), Math.min(offset + count, length()));
    }

    /** Its blocks in a line. */
    @Override public String toString() {
        return String.join(" ", blocks);
    }
}
