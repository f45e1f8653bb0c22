package distsys.algo.gfs;

/**
 * What a client writes or appends: a record of so many blocks, each a megabyte.
 *
 * @param name   tells it from all others; the same if it is sent again
 * @param blocks at least 1
 */
public record Data(String name, int blocks) {

    public Data {
        if (blocks < 1) throw new IllegalArgumentException("data has at least one block, not " + blocks);
    }

    /** So many blocks of nothing. */
    public static Data padding(int blocks) {
        return new Data(Chunk.GAP, blocks);
    }
}
