package distsys.algo.bigtable;

import distsys.model.DiskFiles;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A server of one tablet, but for how it stores (§5.3, §5.4): that is its subclass's matter. The methods are called one after the other,
 * and the client has its answer when they return. The power may fail in the middle of any of them: {@link PowerFails}.
 */
public abstract class Tablet extends Node<Object> {

    /** A client wants the key to have this value; without one, to be deleted. */
    public record Write(String key, String value) {}

    /** It has. */
    public record Done() {}

    /** A client wants to know. */
    public record Read(String key) {}

    /** What it has; null if it has none. */
    public record Found(String key, String value) {}

    /** Memory is full, or, if {@code all}, there are many files. */
    public record Compact(boolean all) {}

    /** For experiments: from now on the machine does so many more operations on files, and then nothing until it is started again. */
    public record PowerFails(int operations) {}

    private final Power power = new Power();

    /** The server starts: whatever the last one was told is on the disk. */
    protected abstract void recover();

    /** Keeps a version of a key, whatever happens after this has returned. */
    protected abstract void write(Version version);

    /** The newest version of the key; null if there is none, or if it was deleted. */
    protected abstract Version read(String key);

    /** A minor compaction: what is in memory becomes a file of its own, and the log is empty again. */
    protected abstract void minor();

    /** A major compaction: all becomes one file, without what is hidden or deleted. */
    protected abstract void major();

    /** The files on this server's disk. */
    protected final DiskFiles files() {
        return power.over(disk()).files();
    }

    @Override protected final void start() {
        clear();
        recover();
    }

    /** What a crash left over of a file's end belongs to no file. It must not turn up in the next hole there. */
    private void clear() {
        var used = new TreeMap<Integer, Integer>();
        for (List<Integer> file : disk().read(DiskFiles.DIRECTORY, new TreeMap<String, List<Integer>>()).values()) {
            for (int i = 0; i < file.size(); i += 2) used.put(file.get(i), file.get(i + 1));
        }
        boolean found = false;
        for (String key : disk().keys()) {
            int bracket = key.indexOf('[');
            if (!key.matches("\\d{1,9}\\[\\d{1,9}]")) continue;
            int file = Integer.parseInt(key.substring(0, bracket)), index = Integer.parseInt(key.substring(bracket + 1, key.length() - 1));
            if (index < used.getOrDefault(file, 0)) continue;
            disk().delete(key);
            found = true;
        }
        if (found) disk().sync();
    }

    @Override protected final void receive(NodeId from, Object message) {
        if (power.isOff()) return;
        try {
            switch (message) {
                case Write(String key, String value) -> {
                    write(new Version(key, now().toNanos(), value));
                    send(from, new Done());
                }
                case Read(String key) -> {
                    Version newest = read(key);
                    send(from, new Found(key, newest == null ? null : newest.value()));
                }
                case Compact(boolean all) -> {
                    if (all) major();
                    else minor();
                    log((all ? "major" : "minor") + " compaction: " + stored());
                    send(from, new Done());
                }
                case PowerFails(int operations) -> power.failsAfter(operations);
                default -> throw new IllegalArgumentException("a tablet does not understand " + message);
            }
        } catch (Power.Off off) {
            log("the power fails");
        }
    }

    /** How many records all its files have, and how many files that is. */
    private String stored() {
        DiskFiles files = disk().files();
        int[] lengths = files.names().stream().mapToInt(files::length).filter(length -> length > 0).toArray();
        return "versions on disk: " + IntStream.of(lengths).sum() + ", files: " + lengths.length;
    }
}
