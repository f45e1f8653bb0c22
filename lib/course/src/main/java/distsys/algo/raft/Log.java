package distsys.algo.raft;

import distsys.model.Disk;
import java.util.ArrayList;
import java.util.List;

/**
 * The log of one server: entries from 1 on, of which a snapshot may have taken the place of the first ones (§5.3, §7). Each entry has a
 * key of its own on the disk, so that adding one costs the same however long the log is.
 *
 * <p>Of what is written and not synced a crash keeps any part. An entry behind a gap would then look like one of the log, though it may
 * come from another leader than the one before it. Two rules prevent that: what is cut off is gone for good before anything takes its
 * place, and whoever starts deletes what lies behind a gap.
 */
public final class Log {

    /** The term of an entry that is not there. */
    public static final int NONE = -1;

    private static final String SNAPSHOT = "snapshot", ENTRY = "log ";

    private int snapshotIndex, snapshotTerm;
    private final List<Entry> entries = new ArrayList<>();
    /** How many of them, at the end, a crash may still take. */
    private int unsaved;

    /** What the disk holds of it. */
    Log(Disk disk) {
        if (disk.read(SNAPSHOT, null) instanceof Snapshot snapshot) {
            snapshotIndex = snapshot.lastIncludedIndex();
            snapshotTerm = snapshot.lastIncludedTerm();
        }
        while (disk.read(ENTRY + (lastIndex() + 1), null) instanceof Entry next) entries.add(next);
        boolean isWhole = true;
        for (String key : disk.keys()) {
            if (!key.startsWith(ENTRY)) continue;
            int index = Integer.parseInt(key.substring(ENTRY.length()));
            if (index > snapshotIndex && index <= lastIndex()) continue;
            disk.delete(key);
            isWhole = false;
        }
        if (!isWhole) disk.sync();
    }

    /** The index of the last entry, 0 if there is none. */
    public int lastIndex() {
        return snapshotIndex + entries.size();
    }

    /** The term of the last entry, 0 if there is none. */
    public int lastTerm() {
        return termAt(lastIndex());
    }

    /** The index of the last entry that only the snapshot holds, 0 without one. */
    public int snapshotIndex() {
        return snapshotIndex;
    }

    /** The term of the entry with this index; 0 at index 0, {@link #NONE} where there is no entry, or none any more. */
    public int termAt(int index) {
        if (index == snapshotIndex) return snapshotTerm;
        return index < snapshotIndex || index > lastIndex() ? NONE : entry(index).term();
    }

    /** The entry with this index, which is behind the snapshot. */
    public Entry entry(int index) {
        return entries.get(index - snapshotIndex - 1);
    }

    /** The entries from this index on, as they are now; O(their number). */
    public List<Entry> from(int index) {
        return List.copyOf(entries.subList(Math.min(index - snapshotIndex - 1, entries.size()), entries.size()));
    }

    /** The index up to which no crash takes anything. */
    public int savedIndex() {
        return lastIndex() - unsaved;
    }

    /** Adds an entry at the end; not durable before {@link #save}. */
    void append(Disk disk, Entry entry) {
        disk.write(ENTRY + (lastIndex() + 1), entry);
        entries.add(entry);
        unsaved++;
    }

    /** Makes all of it durable. */
    void save(Disk disk) {
        if (unsaved == 0) return;
        disk.sync();
        unsaved = 0;
    }

    /** Deletes the entry with this index and all that follow it, for good. */
    void truncate(Disk disk, int from) {
        for (int index = lastIndex(); index >= from; index--) {
            disk.delete(ENTRY + index);
            entries.removeLast();
        }
        disk.sync();
        unsaved = 0;
    }

    /** The snapshot that the disk holds, or null. */
    static Snapshot snapshot(Disk disk) {
        return disk.read(SNAPSHOT, null);
    }

    /**
     * Puts a snapshot in the place of the entries it stands for (§7). Those behind it stay if the log holds its last entry; otherwise they
     * come from another leader, and go first: a crash must not find them behind the snapshot.
     */
    void compact(Disk disk, Snapshot snapshot) {
        int last = snapshot.lastIncludedIndex();
        if (termAt(last) != snapshot.lastIncludedTerm() && last < lastIndex()) truncate(disk, last + 1);
        disk.write(SNAPSHOT, snapshot);
        disk.sync();
        unsaved = 0;
        int gone = Math.min(last, lastIndex()) - snapshotIndex;
        for (int i = 1; i <= gone; i++) disk.delete(ENTRY + (snapshotIndex + i));
        entries.subList(0, gone).clear();
        snapshotIndex = last;
        snapshotTerm = snapshot.lastIncludedTerm();
        disk.sync();
    }

    /** The latest of the entries up to {@code index} that is a configuration: its own index, or 0 if they hold none. */
    int latestConfiguration(int index) {
        int at = index;
        while (at > snapshotIndex && !(entry(at).command() instanceof Configuration)) at--;
        return at > snapshotIndex ? at : 0;
    }
}
