package distsys.algo.dynamo;

/**
 * One version of a key's value. No two writes have the same server and number.
 *
 * @param server the one that took the write
 * @param number the how manieth of this key it took, from 1 on
 * @param seen   what the writer had read
 */
public record Version(Object value, String server, int number, Seen seen) {

    /** What one has seen who has read this version: the clock that the paper writes beside it. */
    public Seen clock() {
        return seen.with(server, number);
    }

    @Override public String toString() {
        return value + " " + clock();
    }
}
