package distsys.algo.broadcast;

import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How values spread over the nodes of a run, and what that cost: read off the trace, so that it needs to know nothing of the nodes. The
 * first {@code n} nodes of the run are those that should have every value; the others are clients, whose messages cost nothing.
 *
 * <p>If the trace {@linkplain Trace#isCutOff is cut off}, a method whose answer depends on the missing events throws an
 * {@link IllegalArgumentException}.
 */
public final class Spread {

    private static final Pattern NUMBER = Pattern.compile("-?\\d+");

    private final int n;
    /** Null unless it is cut off: a sweep keeps many spreads, and their traces would fill the memory. */
    private final Trace partial;
    /** By value and node, when it came there; {@link Long#MAX_VALUE}: never. In nanoseconds. */
    private final Map<Integer, long[]> arrivals = new TreeMap<>();
    private long messages, bytes, carried;

    private Spread(Trace trace, int n) {
        this.n = n;
        partial = trace.isCutOff() ? trace : null;
    }

    /** What happened in this run to the values that clients told its first {@code n} nodes. */
    public static Spread of(Trace trace, int n) {
        var spread = new Spread(trace, n);
        for (Event e : trace.events()) {
            if (e.kind() == Kind.DELIVER) spread.arrive(e);
            if (e.kind() == Kind.SEND) spread.count(e);
        }
        return spread;
    }

    private void arrive(Event e) {
        if (e.node().index() >= n || !e.type().equals("Broadcast") && !e.type().equals("Gossip")) return;
        for (int value : values(e)) {
            if (e.type().equals("Broadcast")) arrivals.computeIfAbsent(value, _ -> never());
            long[] of = arrivals.get(value);
            if (of != null) of[e.node().index()] = Math.min(of[e.node().index()], e.time());
        }
    }

    private long[] never() {
        var never = new long[n];
        Arrays.fill(never, Long.MAX_VALUE);
        return never;
    }

    private void count(Event e) {
        if (e.from().index() >= n || e.to().index() >= n) return;
        messages++;
        bytes += e.payload().length();
        if (e.type().equals("Gossip")) carried += values(e).length;
    }

    /** Of {@code Gossip(messages=[1, 2])} the list, of {@code Broadcast(msgId=7, message=1)} the last number. */
    private static int[] values(Event e) {
        Matcher numbers = NUMBER.matcher(e.payload());
        int[] all = numbers.results().mapToInt(found -> Integer.parseInt(found.group())).toArray();
        return e.type().equals("Broadcast") ? new int[] {all[all.length - 1]} : all;
    }

    /** What clients told, in order of size. */
    public List<Integer> values() {
        requireAll("all values");
        return List.copyOf(arrivals.keySet());
    }

    /** When the first node had it. */
    public Duration told(int value) {
        return Duration.ofNanos(Arrays.stream(times(value)).min().orElseThrow());
    }

    /** The share of the nodes that had this value then, from 0 to 1. */
    public double share(int value, Duration then) {
        long had = Arrays.stream(times(value)).filter(time -> time <= then.toNanos()).count();
        if (had < n && partial != null && then.toNanos() >= partial.end()) requireAll("which nodes had " + value + " by then");
        return had / (double) n;
    }

    /** When the last node had it; null if some node never did. */
    public Duration everywhere(int value) {
        long last = Arrays.stream(times(value)).max().orElseThrow();
        if (last == Long.MAX_VALUE) requireAll("whether " + value + " reached every node");
        return last == Long.MAX_VALUE ? null : Duration.ofNanos(last);
    }

    /** The values that some node never had. */
    public List<Integer> lost() {
        return values().stream().filter(value -> everywhere(value) == null).toList();
    }

    /** When the last of the values that are not lost was everywhere. */
    public Duration complete() {
        return values().stream().map(this::everywhere).filter(time -> time != null).max(Duration::compareTo).orElse(Duration.ZERO);
    }

    /** Messages from node to node, of whatever kind. */
    public long messages() {
        requireAll("how many messages were sent");
        return messages;
    }

    /** Their length: characters of their canonical text. */
    public long bytes() {
        requireAll("how many bytes were sent");
        return bytes;
    }

    /** How often a value was sent from node to node: a {@code Gossip} with three values counts three. */
    public long carried() {
        requireAll("how often values were sent");
        return carried;
    }

    private long[] times(int value) {
        if (!arrivals.containsKey(value)) requireAll("what became of " + value);
        return arrivals.get(value);
    }

    private void requireAll(String wanted) {
        if (partial != null) partial.requireAll(wanted);
    }
}
