package distsys.classroom.week;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The last instants that are on time, before any extension.
 *
 * @param single by exercise, for those that have a deadline of their own
 * @param common for all others; {@link Instant#MAX} if they are never late
 */
public record Deadlines(Map<String, Instant> single, Instant common) {

    public Instant of(String exercise) {
        return single.getOrDefault(exercise, common);
    }

    /** Whether this exercise can be late. */
    public boolean has(String exercise) {
        return !of(exercise).equals(Instant.MAX);
    }

    /** Whether anything can be late. */
    public boolean exist() {
        return !all().isEmpty();
    }

    /** The common one, and then the others from the latest to the earliest. */
    public List<Instant> all() {
        return Stream.concat(Stream.of(common).filter(Instant.MAX::isAfter),
                single.values().stream().sorted(Comparator.reverseOrder())).toList();
    }
}
