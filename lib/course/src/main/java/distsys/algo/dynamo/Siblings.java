package distsys.algo.dynamo;

import java.util.ArrayList;
import java.util.List;

/**
 * Keeps each version until somebody has written who had seen it. Costs a look at each pair of versions; there is one in nearly all keys.
 *
 * <p>It relies on servers telling each other all versions of a key at once. So who knows a server's third write has been told of its first
 * two as well, or of what replaced them, and one number a server is enough to say what was seen.
 */
public final class Siblings implements Versions {

    private final String server;
    private List<Version> versions;

    /** What {@code server} keeps; its writes are counted on from the versions that are there. */
    public Siblings(String server, List<Version> versions) {
        this.server = server;
        this.versions = List.copyOf(versions);
    }

    @Override public void write(Object value, Seen seen) {
        merge(List.of(new Version(value, server, Seen.of(versions).of(server) + 1, seen)));
    }

    @Override public void merge(List<Version> theirs) {
        var all = new ArrayList<>(versions);
        for (Version version : theirs) if (!all.contains(version)) all.add(version);
        versions = all.stream().filter(v -> all.stream().noneMatch(w -> w.seen().of(v.server()) >= v.number())).toList();
    }

    @Override public List<Version> versions() {
        return versions;
    }
}
