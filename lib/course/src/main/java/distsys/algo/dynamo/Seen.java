package distsys.algo.dynamo;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What somebody has seen of a key: by server the last of its writes; none of it before. A version vector. DeCandia et al. 2007, section
 * 4.4.
 *
 * @param last by the server's name; who is not in it has written nothing that was seen
 */
public record Seen(SortedMap<String, Integer> last) {

    /** Nothing was seen. */
    public static final Seen NONE = new Seen(new TreeMap<>());

    public Seen {
        last = Collections.unmodifiableSortedMap(new TreeMap<>(last));
    }

    /** What a customer has seen who has read all these versions. */
    public static Seen of(List<Version> versions) {
        Seen all = NONE;
        for (Version version : versions) all = all.and(version.clock());
        return all;
    }

    /** The last write of this server that was seen; 0 if none was. */
    public int of(String server) {
        return last.getOrDefault(server, 0);
    }

    /** This, and the writes of {@code server} up to {@code number}. */
    public Seen with(String server, int number) {
        if (number <= of(server)) return this;
        var more = new TreeMap<>(last);
        more.put(server, number);
        return new Seen(more);
    }

    /** What was seen here or there. */
    public Seen and(Seen other) {
        Seen all = this;
        for (var entry : other.last.entrySet()) all = all.with(entry.getKey(), entry.getValue());
        return all;
    }

    /** As the paper prints it: {@code [Sx,2][Sy,1]}. */
    @Override public String toString() {
        var text = new StringBuilder();
        last.forEach((server, number) -> text.append('[').append(server).append(',').append(number).append(']'));
        return text.isEmpty() ? "[]" : text.toString();
    }
}
