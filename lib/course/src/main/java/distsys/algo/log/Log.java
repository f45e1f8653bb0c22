package distsys.algo.log;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** One partition of a topic: messages are added at its end, and none is changed or taken out (§3.1). */
public final class Log {

    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private long end;

    /** Adds a message of so many bytes. */
    public Entry append(int bytes, String text) {
        if (bytes < 1) throw new IllegalArgumentException("a message has at least 1 byte, not " + bytes);
        var entry = new Entry(end, bytes, text);
        entries.put(end, entry);
        end = entry.next();
        return entry;
    }

    /**
     * What begins at this offset or after it, in order: at most so many bytes, but one message at least, if there is one. Where no message
     * begins at the offset, it goes on with the next one, as Kafka does today where old messages have been cleared away.
     */
    public List<Entry> read(long from, long bytes) {
        var found = new ArrayList<Entry>();
        for (Entry entry : entries.tailMap(from).values()) {
            if (!found.isEmpty() && entry.next() - found.getFirst().offset() > bytes) break;
            found.add(entry);
        }
        return List.copyOf(found);
    }

    /** The offset that the next message will get. */
    public long end() {
        return end;
    }

    /** How many messages it has. */
    public int size() {
        return entries.size();
    }
}
