package distsys.algo.log;

/**
 * A message in its log.
 *
 * @param offset the place of its first byte in the log
 * @param bytes  how long it is there
 */
public record Entry(long offset, int bytes, String text) {

    /** Where the next message begins. Offsets grow, but not by one (§3.1, "Simple storage"). */
    public long next() {
        return offset + bytes;
    }
}
