package distsys.algo.shard;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A group has answered a request for a key of this shard, under the configuration with this number. */
public record Served(Duration at, int shard, int group, int config) {

    /**
     * The first answer that came when another group had answered for the shard already, under this configuration or a later one. Null if
     * there is none.
     */
    public static Served tooLate(List<Served> all) {
        Map<Integer, Served> last = new HashMap<>();                        // looked up, never iterated
        for (Served next : all.stream().sorted(Comparator.comparing(Served::at)).toList()) {
            Served before = last.put(next.shard(), next);
            if (before != null && before.group() != next.group() && before.config() >= next.config()) return next;
        }
        return null;
    }
}
