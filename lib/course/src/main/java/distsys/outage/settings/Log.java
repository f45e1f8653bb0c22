package distsys.outage.settings;

import distsys.algo.oncall.SettingsSoftware.Position;
import java.util.ArrayList;
import java.util.List;

/** A server's Raft log. It survives a restart. */
final class Log {

    private static final int BATCH = 64;

    record Entry(int term, int request) {}

    private final List<Entry> entries = new ArrayList<>();

    List<Entry> entries() {
        return entries;
    }

    Position at(int length) {
        return new Position(length == 0 ? 0 : entries.get(length - 1).term(), length);
    }

    Position end() {
        return at(entries.size());
    }

    List<Entry> batchAfter(int length) {
        return List.copyOf(entries.subList(length, Math.min(entries.size(), length + BATCH)));
    }

    /** Stores the batch in place of any conflicting entries, provided that this log contains {@code after}. */
    boolean store(Position after, List<Entry> batch) {
        if (after.length() > entries.size() || !at(after.length()).equals(after)) return false;
        for (int i = 0; i < batch.size(); i++) {
            int index = after.length() + i;
            if (index < entries.size() && entries.get(index).equals(batch.get(i))) continue;
            entries.subList(index, entries.size()).clear();
            entries.add(batch.get(i));
        }
        return true;
    }

    /** Where the leader should try next after a batch was refused. */
    int retryFrom(Position refused) {
        return Math.clamp(refused.length() - BATCH, 0, entries.size());
    }
}
