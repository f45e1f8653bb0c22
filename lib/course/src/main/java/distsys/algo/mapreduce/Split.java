package distsys.algo.mapreduce;

/**
 * A piece of the input, for one map task.
 *
 * @param bytes how long it takes to read and to send. The text may be a sample of so much
 */
public record Split(String name, String text, long bytes) {

    /** What the paper makes of a file: pieces of 64 MB (§3.1). */
    public static final long USUAL = 64_000_000;

    public Split {
        if (bytes < 0) throw new IllegalArgumentException("a piece of the input has at least 0 bytes, not " + bytes);
    }

    public Split(String name, String text) {
        this(name, text, USUAL);
    }
}
