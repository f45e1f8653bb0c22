package distsys.algo.gossip;

import distsys.model.NodeId;

/**
 * What is known of a key, and how new that is. Demers et al. 1987, section 1: an item is a value and a timestamp, and the newest wins.
 *
 * <p>Their timestamps are clock times. Here it is a number, one more than that of the item it replaces: no clock can be wrong then, and
 * two writers who know nothing of each other may have the same number. Then the later node wins, which is as good as any other rule as
 * long as all follow it.
 *
 * @param value null if the key was deleted: a <em>death certificate</em> (section 2), which must be kept, for who lacks it would take
 * the old value for news
 */
public record Item(Object value, int number, NodeId by) {

    /** Whether this replaces {@code other}, which may be null. */
    public boolean isNewerThan(Item other) {
        return other == null || version().compareTo(other.version()) > 0;
    }

    /** How new it is. */
    public Version version() {
        return new Version(number, by);
    }

    /** How new an item is: by number, and among equals by writer. Two items of a key with one version are the same item. */
    public record Version(int number, NodeId by) implements Comparable<Version> {
        @Override public int compareTo(Version other) {
            return number != other.number ? Integer.compare(number, other.number) : by.compareTo(other.by);
        }
    }
}
