package distsys.trace;

import distsys.model.NodeId;
import distsys.trace.lazy.LazyList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A run as data: how it was set up, who took part, what happened, and how each node's fields changed.
 *
 * <p>The trace of a long run {@linkplain #isCutOff is cut off}. A question whose answer depends on the missing events is refused.
 *
 * <p>In such a trace, {@link #events}, {@link #keptOfKind} and {@link #end} cover the part that was kept, as do a run's {@code causality()}
 * and its saved files. {@link #ofKind} refuses, and so do a run's {@code history()}, {@code logBook().lines()} and {@code why(…)} if they
 * need the missing events. If the kept part is enough, use {@link #asFarAsKept}, as the checks of exercises do.
 *
 * @param settings  what makes the run again, in words: seed, latency, faults, … Order is kept.
 * @param nodes     the nodes, by index
 * @param events    what happened, by {@link Event#seq()}
 * @param changes   after which event (by seq) which fields of that event's node had which new texts; events that changed nothing
 *                  have no entry
 * @param clocks    how each clock runs, in stretches; a node whose clock shows the true time has no entry
 * @param digest    of all events of the run, kept or not
 * @param total     how many events the run had; more than {@code events.size()} if the recorder kept only some
 */
public record Trace(Map<String, String> settings, List<NodeId> nodes, List<Event> events, Map<Long, Map<String, String>> changes,
                    Map<NodeId, List<ClockStretch>> clocks, long digest, long total) {

    /** A trace whose clocks all show the true time. */
    public Trace(Map<String, String> settings, List<NodeId> nodes, List<Event> events, Map<Long, Map<String, String>> changes,
                 long digest, long total) {
        this(settings, nodes, events, changes, Map.of(), digest, total);
    }

    /** The setting that holds the plan of what went wrong, as JSON: for machines, so pictures and sentences leave it out. */
    public static final String PLAN = "fault plan";

    /** The setting of a run that the explorer found: it knows orders, not times, so its times count steps, {@value #STEP} ns each. */
    public static final String EXPLORED = "explored";
    /** See {@link #EXPLORED}. */
    public static final long STEP = 1_000_000;
    /** The setting that {@link #asFarAsKept} adds. */
    private static final String READ = "read";

    public Trace {
        settings = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        nodes = List.copyOf(nodes);
        events = events instanceof LazyList ? events : List.copyOf(events);
        changes = java.util.Collections.unmodifiableMap(new TreeMap<>(changes));
        clocks = java.util.Collections.unmodifiableMap(new TreeMap<>(clocks));
    }

    /** About how many characters {@link #toText} has, found without writing it; not counted further than past {@code most}. */
    public long characters(long most) {
        long sum = 0;
        for (int i = 0; i < events.size() && sum <= most; i++) sum += characters(i);
        return sum;
    }

    /** The same for the event at {@code position} in {@link #events}, with what it changed. */
    public long characters(int position) {
        Event e = events.get(position);
        return 40 + e.payload().length() + FieldReader.savedLength(changes.getOrDefault(e.seq(), Map.of()));
    }

    /** Whether times are steps here. */
    public boolean isExplored() {
        return settings.containsKey(EXPLORED);
    }

    /** An instant as people read it: {@code 12 ms}; of an explored run {@code step 12}, and its beginning {@code start}. */
    public String moment(long nanos) {
        return !isExplored() ? Times.text(nanos) : nanos == 0 ? "start" : "step " + Times.number((double) nanos / STEP);
    }

    /**
     * The text form of this trace; {@link #parse} reads it back, equal.
     *
     * <p>docs/traces.md has an example and explains the columns. The finer points are:
     * <ul>
     *   <li>Text that would break the format, such as a line break, a bar or a space at either end, is put in quotes after a tilde, with
     *       Java's escapes: {@code ~"two\nlines"}.
     *   <li>A crash inside a handler says what it prevented: {@code before sync}, or {@code before sending Hello(clock=1) to B}.
     *   <li>{@code disk["key"]} is what the node's disk holds. {@code 2 (not synced; durable 1)} will be 2 or 1 after a crash, and
     *       {@code deleted (not synced; durable 1)} will be nothing or 1.
     *   <li>A value of 2,000 characters or more may be an edit of the same field's previous value, and the first line then ends in 2.
     *       In {@code log=~[[0,15012],", 7]"]}, the tilde is followed by JSON: new texts, and ranges of the previous value, in UTF-16
     *       code units from 0, without their ends.
     *   <li>The header line {@code clock B} gives the time from which it applies, what B's clock showed then, and its drift. Further
     *       periods follow after semicolons. A node without such a line has a clock that shows the true time.
     *   <li>A run with the header line {@code explored} was found by the explorer, which knows the order of events but no times. Each
     *       millisecond is then one step.
     * </ul>
     *
     * <p>The other formats are described at {@link TraceJson}, {@link TracePacked} and {@link TraceShiViz}.
     */
    public String toText() {
        return TraceText.write(this);
    }

    /**
     * Reads a trace in whatever form it was shared: the text of {@link #toText()}, JSON, a log for ShiViz, one packed line, or a page
     * that shows it. The classes of the messages are not needed.
     *
     * @throws IllegalArgumentException that says what is wrong, and where
     */
    public static Trace parse(String text) {
        String start = text.strip();
        if (start.startsWith("\uFEFF")) start = start.substring(1);      // the mark that some editors put before UTF-8
        if (start.startsWith("{")) return TraceJson.read(start);
        if (TraceShiViz.isOne(start)) return TraceShiViz.read(start);
        if (!start.startsWith(TraceText.MARK) && TracePacked.isIn(start)) return TracePacked.read(start);
        return TraceText.read(start);
    }

    /** The event with this number. */
    public Event event(long seq) {
        return events.get(position(seq));
    }

    /** Where in {@link #events} the event with this number stands. */
    public int position(long seq) {
        int at = find(seq);
        if (seq > last() && seq < total && last() + 1 == events.size()) requireAll("event " + seq);      // not if a picture left it out
        if (at < 0) throw new IllegalArgumentException("the trace has no event " + seq);
        return at;
    }

    /** True if the event with this number was kept. */
    public boolean has(long seq) {
        return find(seq) >= 0;
    }

    private int find(long seq) {
        List<Event> outline = LazyList.outline(events);
        int low = 0, high = events.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long found = outline.get(middle).seq();
            if (found == seq) return middle;
            if (found < seq) low = middle + 1; else high = middle - 1;
        }
        return -1;
    }

    /**
     * The fields of {@code node} just after event {@code seq}: name → text. Empty before the node has run.
     *
     * @throws IllegalArgumentException if the trace is cut off before that event
     */
    public Map<String, String> state(NodeId node, long seq) {
        if (seq > last()) requireAll("the later state of " + node);
        var latest = new LinkedHashMap<String, Map<String, String>>();
        for (Event e : events) {
            if (e.seq() > seq) break;
            if (!node.equals(e.node())) continue;
            if (e.kind() == Kind.CRASH) latest.clear();
            Map<String, String> changed = changes.getOrDefault(e.seq(), Map.of());
            for (String field : changed.keySet()) latest.put(field, changed);
        }
        var state = new LinkedHashMap<String, String>();                    // a field's text may be long: only the last is written
        latest.forEach((field, changed) -> state.put(field, changed.get(field)));
        return state;
    }

    /** What the clock of {@code node} shows at {@code time}, both in nanoseconds. */
    public long clock(NodeId node, long time) {
        long shows = time;
        for (ClockStretch s : clocks.getOrDefault(node, List.of())) if (s.since() <= time) shows = s.at(time);
        return shows;
    }

    /**
     * All events of one kind that the run had. It costs a look at each event.
     *
     * @throws IllegalArgumentException if the trace is cut off
     */
    public List<Event> ofKind(Kind kind) {
        requireAll("all " + kind + " events");
        return keptOfKind(kind);
    }

    /**
     * Only those about one type of message or timer: {@code ofKind(Kind.SEND, "Vote")}.
     *
     * @throws IllegalArgumentException if the trace is cut off
     */
    public List<Event> ofKind(Kind kind, String type) {
        return ofKind(kind).stream().filter(e -> e.type().equals(type)).toList();
    }

    /** The faults among the events that were kept, each with its end, in the order in which they began. It costs a look at each event. */
    public List<FaultInterval> faults() {
        return FaultPairing.of(events);
    }

    /** The events of one kind among those that were kept. It costs a look at each event. */
    public List<Event> keptOfKind(Kind kind) {
        var found = new ArrayList<Event>();
        List<Event> outline = LazyList.outline(events);
        for (int i = 0; i < outline.size(); i++) if (outline.get(i).kind() == kind) found.add(events.get(i));
        return found;
    }

    /**
     * The last event by this time, in nanoseconds; the first one, if all are later. It costs a look at each event.
     *
     * @throws IllegalArgumentException if the trace is cut off by then
     */
    public Event lastBy(long time) {
        if (time >= end()) requireAll("what had happened by " + moment(time));
        Event last = events.getFirst();
        for (Event e : events) if (e.time() <= time) last = e;
        return last;
    }

    /** When the last event that was kept happened, in nanoseconds; 0 for an empty trace. */
    public long end() {
        return events.isEmpty() ? 0 : LazyList.outline(events).getLast().time();
    }

    /** True if the recorder kept every event. */
    public boolean isWhole() {
        return total == events.size();
    }

    /** True if the run went on after the last event that was kept. */
    public boolean isCutOff() {
        return last() + 1 < total;
    }

    /** The number of the last event that was kept; -1 if there is none. */
    private long last() {
        return events.isEmpty() ? -1 : LazyList.outline(events).getLast().seq();
    }

    /**
     * Call this before counting or searching {@link #events} for an answer about the whole run.
     *
     * @param wanted completes the words "it cannot show …"
     * @throws IllegalArgumentException if the trace is cut off, unless it came from {@link #asFarAsKept}
     */
    public void requireAll(String wanted) {
        if (!isCutOff() || settings.containsKey(READ)) return;
        throw new IllegalArgumentException("the trace keeps only " + Plural.number(events.size()) + " of " + Plural.of(total, "event")
                + ", so it cannot show " + wanted + "; end the run earlier, or keep them all with cluster(…).keeping(" + total + ")");
    }

    /**
     * The same trace for a caller that is content with the part that was kept: it answers as if the run had ended there, and its settings
     * say so. It still gives no history and cannot be replayed. A trace that is not cut off is returned as it is.
     */
    public Trace asFarAsKept() {
        if (!isCutOff()) return this;
        var marked = new LinkedHashMap<>(settings);
        marked.put(READ, "as far as it was kept");
        return new Trace(marked, nodes, events, changes, clocks, digest, total);
    }
}
