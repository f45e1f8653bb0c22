package distsys.trace;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Happened-before over one trace (Lamport 1978, p. 559): events at one node are ordered as they stand; a send comes before its
 * delivery, the setting of a timer before its arrival; and so on transitively. Answered in O(1) after one pass that gives every
 * event a vector clock (Fidge 1988, Mattern 1989), O(messages × nodes) in time and memory.
 */
public final class Causality {

    /** The most numbers that the vectors may have together: 256 MB. */
    private static final long MOST_NUMBERS = 64_000_000;

    private final Map<Long, Integer> position = new HashMap<>();
    private final List<Event> events;
    private final int[][] clock;        // by position; null for what happens at no node. The own node's entry is in own
    private final int[] own;            // by position: the event's number at its node, from 1

    private Causality(Trace trace) {
        events = trace.events();
        int n = trace.nodes().size();
        long deliveries = trace.keptOfKind(Kind.DELIVER).size();
        if (deliveries * n > MOST_NUMBERS) {
            throw new IllegalArgumentException("vector clocks for " + Plural.of(n, "node") + " have room for "
                    + Plural.of(MOST_NUMBERS / n, "message") + ", and this run delivers " + Plural.number(deliveries)
                    + "; use fewer nodes, or end the run earlier");
        }
        clock = new int[events.size()][];
        own = new int[events.size()];
        var latest = new int[n][];
        Arrays.fill(latest, new int[n]);
        var counts = new int[n];
        for (int i = 0; i < events.size(); i++) {
            Event e = events.get(i);
            position.put(e.seq(), i);
            if (!e.kind().atNode() || e.node() == null) continue;
            int at = e.node().index();
            int[] now = latest[at];
            Integer cause = position.get(e.cause());
            int from = cause == null || clock[cause] == null ? at : events.get(cause).node().index();
            if (from != at) {
                now = now.clone();
                for (int k = 0; k < n; k++) now[k] = Math.max(now[k], clock[cause][k]);
                now[from] = Math.max(now[from], own[cause]);
            }
            own[i] = ++counts[at];
            clock[i] = latest[at] = now;
        }
    }

    /**
     * The happened-before of {@code trace}.
     *
     * @throws IllegalArgumentException if the nodes times the deliveries exceed 64 million
     */
    public static Causality of(Trace trace) {
        return new Causality(trace);
    }

    /** True if {@code a} happened before {@code b}: information could have flowed from a to b. False for an event and itself. */
    public boolean before(Event a, Event b) {
        int i = index(a), j = index(b);
        return i != j && clock[i] != null && clock[j] != null
                && (a.node().index() == b.node().index() ? own[j] : clock[j][a.node().index()]) >= own[i];
    }

    /** True if neither happened before the other, and they are not the same. */
    public boolean concurrent(Event a, Event b) {
        return a.seq() != b.seq() && !before(a, b) && !before(b, a);
    }

    /** The vector clock of an event: how many events of each node it knows of, its own included. Empty for what happens at no node. */
    public int[] vector(Event e) {
        int i = index(e);
        if (clock[i] == null) return new int[0];
        int[] vector = clock[i].clone();
        vector[events.get(i).node().index()] = own[i];
        return vector;
    }

    private int index(Event e) {
        Integer i = position.get(e.seq());
        if (i == null) throw new IllegalArgumentException("event " + e.seq() + " is not of this trace");
        return i;
    }
}
