package distsys.model;

import java.util.List;

/**
 * What survives a crash: a small key–value store per node. A write is visible to its node at once, but durable only after
 * {@link #sync()}; when the node crashes, each unsynced write is lost or kept, one by one, as the run's seed says. A deletion is a write, too.
 * A crash inside a handler ({@code Fault.CrashInside}) loses all of them, unless the node's writes are torn.
 *
 * <p>A disk keeps a value as it was when it was written. Changing the original afterwards, or what {@link #read} returned, does not change
 * the disk. So a write or a read takes time in proportion to the value's size. What cannot be copied is refused.
 *
 * <h2>What is copied</h2>
 *
 * <p>Writing and reading copy whatever can change, through records, arrays, collections and your own classes. A copy is not {@code ==} to
 * its original, so make a constant, such as a no-op command, an enum or a record. Messages, by contrast, are not copied: changing one that
 * is in flight fails the run.
 *
 * <p>If a copy would behave differently, the write throws, because later changes to a shared value would survive a crash. This
 * happens if the value holds:
 * <ul>
 * <li>a comparator or a lambda that can reach something mutable, such as another field of its owner
 * <li>a {@code newSetFromMap} of a map with rules of its own, such as a size limit
 * <li>a node, a thread, a {@code Random}, or another class of the JDK whose fields cannot be read
 * <li>mutable elements in a collection subclass that overrides the JDK's methods
 * <li>a {@code HashMap} or {@code HashSet} that its own elements refer to, if a copy would have another order
 * <li>anything mutable that is nested more than 200 records or collections deep
 * <li>a record whose constructor changes its arguments. A change deeper inside an argument goes unnoticed, and each copy repeats it.
 * <li>a {@code subList}, a {@code descendingSet} or a map's entry, beside the collection that it shows or another that has its elements
 * </ul>
 *
 * <p>Some views go on showing their collection, if that is in the value too: a map's {@code keySet()} and {@code values()}, a reversed
 * list, and an unmodifiable or synchronized wrapper. Without its collection, a view becomes a value of its own.
 */
public interface Disk {

    /** The disk is full: the write was refused, what was there before stays. A node may catch it and go on. */
    final class Full extends RuntimeException {
        private static final long serialVersionUID = 1;

        public Full(String key) {
            super("the disk is full: \"" + key + "\" was not written");
        }
    }

    /**
     * Writes {@code value}, which is not null, under {@code key}. Not durable before {@link #sync()}.
     *
     * @throws Full                     if the disk has no room
     * @throws IllegalArgumentException if the value cannot be copied
     */
    void write(String key, Object value);

    /** Deletes what is under {@code key}, if there is anything. Not durable before {@link #sync()}: until then a crash may bring it back. */
    void delete(String key);

    /** The value last written under {@code key}, or {@code otherwise} if there is none. */
    <T> T read(String key, T otherwise);

    /** Makes every earlier write durable. */
    void sync();

    /** The keys that hold a value, sorted. */
    List<String> keys();

    /** Files on this disk, for what grows at its end: logs, tables. */
    default DiskFiles files() {
        return new DiskFiles(this);
    }

    /** What may be written under {@code key}, for whoever hands it to {@link #write}. */
    static Object value(String key, Object value) {
        if (value != null) return value;
        throw new IllegalArgumentException("disk().write(\"" + key + "\", null): a disk holds values, not null; to have nothing there, call disk().delete(\""
                + key + "\")");
    }
}
