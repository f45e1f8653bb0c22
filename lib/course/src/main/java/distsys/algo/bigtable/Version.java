package distsys.algo.bigtable;

/**
 * What a key had from some time on (§2): of two versions of a key the one with the greater time counts.
 *
 * @param key   row and column
 * @param time  greater than that of all versions before
 * @param value null if it was deleted: then this is a <em>tombstone</em>, which hides older versions (§5.4)
 */
public record Version(String key, long time, String value) {

    /** Whether the key was deleted. */
    public boolean deletes() {
        return value == null;
    }

    @Override public String toString() {
        return key + (deletes() ? " deleted" : "=" + value) + "@" + time;
    }
}
