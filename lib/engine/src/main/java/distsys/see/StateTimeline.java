package distsys.see;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.html.HtmlCard;
import distsys.see.html.Panes;
import distsys.see.html.Scripts;
import distsys.see.scene.Flipbook;
import distsys.see.text.Hash;
import distsys.see.text.Value;
import distsys.see.text.Words;
import distsys.see.timeline.LaneNames;
import distsys.see.timeline.LanePlan;
import distsys.see.timeline.Lanes;
import distsys.see.timeline.StateRows;
import distsys.see.view.Description;
import distsys.see.view.MessagePattern;
import distsys.see.view.Template;
import distsys.trace.Event;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which state each node was in, what it held and what it waited for, as bars over time. Each method gives a new timeline. Words are
 * templates and messages are patterns, as in the cluster view; a misspelled field or message throws an {@link IllegalArgumentException}.
 */
public final class StateTimeline implements Shown {

    private static final List<String> TONES = List.of("work", "wait", "harm", "good", "down");

    private final Trace trace;
    private final List<String> fields;
    private final String title, subtitle;
    /** The plain picture of some fields; null once more than that has been asked for. */
    private final StateRows rows;
    private final LanePlan plan;
    private Lanes lanes;

    private StateTimeline(Trace trace, List<String> fields, String title, String subtitle, StateRows rows, LanePlan plan) {
        this.trace = trace;
        this.fields = fields;
        this.title = title;
        this.subtitle = subtitle;
        this.rows = rows;
        this.plan = plan;
    }

    /**
     * The first field gives a bar its colour; the others are written on it. Without fields, the other methods choose the bars.
     *
     * @throws IllegalArgumentException if no node has one of the fields
     */
    public static StateTimeline of(Trace trace, List<String> fields) {
        var plan = new LanePlan(List.of());
        String subtitle = Words.both(Words.plan(trace), Words.partial(trace));
        if (fields.isEmpty()) return new StateTimeline(trace, List.of(), "States and waits over time", subtitle, null, plan);
        var rows = new StateRows(trace, fields, 0, Math.max(1, trace.end()));
        String first = "{" + fields.getFirst() + "}";
        String all = fields.stream().skip(1).map(field -> ", " + field + " {" + field + "}").reduce(first, String::concat);
        return new StateTimeline(trace, List.copyOf(fields), "Each node’s " + String.join(" and ", fields) + " over time",
                Words.plan(trace), rows, plan.with(new LanePlan.States(Template.of(all + " | " + first))));
    }

    /** The finding: what the reader should see. */
    public StateTimeline title(String finding) {
        return new StateTimeline(trace, fields, finding, subtitle, rows, plan);
    }

    /** What was run; by default, the run's settings. */
    public StateTimeline subtitle(String whatWasRun) {
        return new StateTimeline(trace, fields, title, whatWasRun, rows, plan);
    }

    /** Shows only this part of the run. Past its last event, a running node keeps its last state. */
    public StateTimeline between(Duration begin, Duration end) {
        if (begin.compareTo(end) >= 0) throw new IllegalArgumentException("between(from, to) needs a beginning that is before its end");
        long from = begin.toNanos(), to = end.toNanos();
        return new StateTimeline(trace, fields, title, subtitle, rows == null ? null : new StateRows(trace, fields, from, to),
                plan.with(new LanePlan.Between(from, to)));
    }

    private StateTimeline with(LanePlan.Part part) {
        LaneNames.check(trace, part);
        return new StateTimeline(trace, fields, title, subtitle, null, plan.with(part));
    }

    /** A bar for as long as a node's fields give the same words: <code>states("price {price}")</code>. */
    public StateTimeline states(String words) {
        return with(new LanePlan.States(Template.ofField(words)));
    }

    /** A node that has sent such a message is in this state whenever {@link #states} gives it no other. */
    public StateTimeline afterSending(String message, String words) {
        return with(new LanePlan.Sent(MessagePattern.of(message), Template.of(words)));
    }

    /** A bar "holds x" for as long as a node has x in this field, which is a collection or a single value. */
    public StateTimeline holds(String field) {
        return with(new LanePlan.Locks(true, field, null, null));
    }

    /**
     * The same for a lock table: {@code who} and {@code key} name parts of each element. A map's entry has the parts {@code key} and
     * {@code value}; if its key is a record, it has that record's parts instead.
     */
    public StateTimeline holds(String field, String who, String key) {
        return with(new LanePlan.Locks(true, field, Template.ofField(who), Template.ofField(key)));
    }

    /** A bar "waits for x", read as in {@link #holds(String)}. */
    public StateTimeline waits(String field) {
        return with(new LanePlan.Locks(false, field, null, null));
    }

    /** A bar "waits for x", read as in {@link #holds(String, String, String)}. */
    public StateTimeline waits(String field, String who, String key) {
        return with(new LanePlan.Locks(false, field, Template.ofField(who), Template.ofField(key)));
    }

    /** Adds the wait-for graph, in which a waiter waits for every other holder of its key, and marks its first cycle. */
    public StateTimeline withWaitGraph() {
        return with(LanePlan.Flag.WAIT_GRAPH);
    }

    /** A bar for each write until it is synced, and a cross where a crash loses it. */
    public StateTimeline withDisk() {
        return with(LanePlan.Flag.DISK);
    }

    /** A bar for as long as such a timer runs; the words may use the timer's fields. */
    public StateTimeline timer(String timer, String words) {
        return with(new LanePlan.Timer(MessagePattern.of(timer), Template.of(words)));
    }

    /** A bar that you have computed, in a node's lane or a new one. It must not end before it begins. */
    public StateTimeline bar(String lane, Duration begin, Duration end, String words) {
        if (begin.compareTo(end) > 0) throw new IllegalArgumentException("the bar “" + words + "” ends before it begins");
        return with(new LanePlan.Given(lane, begin.toNanos(), end.toNanos(), words));
    }

    /** An arrow for each such message: <code>message("Vote", "{yes?yes:no}")</code>. */
    public StateTimeline message(String message, String words) {
        MessagePattern pattern = MessagePattern.of(message);
        Template label = Template.of(words);
        return with(new LanePlan.Messages(pattern.type(), e -> pattern.matches(e.payload()) ? label.sentence(Value.of(e.payload())) : ""));
    }

    /** An arrow for each delivery or loss of a message, unless the function returns an empty string for it. */
    public StateTimeline messages(Function<Event, String> words) {
        return with(new LanePlan.Messages(null, words));
    }

    /** Colours the bars and arrows whose words begin with one of these texts. The tone is work, wait, harm, good or down. */
    public StateTimeline tone(String tone, String... beginnings) {
        if (!TONES.contains(tone)) {
            throw new IllegalArgumentException("there is no tone \"" + tone + "\"; choose from " + String.join(", ", TONES));
        }
        return with(new LanePlan.Tone(tone, List.of(beginnings)));
    }

    /** Shows only these lanes, from the top. */
    public StateTimeline rows(String... names) {
        return with(new LanePlan.Rows(Stream.of(names).distinct().toList()));
    }

    /** Gives each change the same width, however long it took, and leaves out retransmissions. */
    public StateTimeline byStep() {
        return with(LanePlan.Flag.BY_STEP);
    }

    /** A line with these words at the first event that passes the test. */
    public StateTimeline mark(Predicate<Event> event, String words) {
        return with(new LanePlan.Marked(new Description.Mark(event, words, false)));
    }

    /** The same in red. */
    public StateTimeline violation(Predicate<Event> event, String words) {
        return with(new LanePlan.Marked(new Description.Mark(event, words, true)));
    }

    private Lanes lanes() {
        if (lanes == null) lanes = new Lanes(trace, plan);
        return lanes;
    }

    Flipbook flipbook() {
        return new Flipbook(lanes(), Sheet.scene("intervals.css"), title, subtitle);
    }

    @Override public String text() {
        if (rows == null) return lanes().refusal().isEmpty() ? "timeline: " + flipbook().text() : lanes().refusal();
        return "timeline: " + title + "\n" + subtitle + "\n" + String.join("\n", rows.lines());
    }

    @Override public String html() {
        if (rows == null) return lanes().refusal().isEmpty() ? flipbook().html() : HtmlCard.sentence(lanes().refusal());
        var canvas = new SvgCanvas(Sheet.BUSY);
        int height = rows.draw(canvas, 4);
        String id = "dt" + Hash.of(text());
        return Panes.card("ds-busy " + id, title, subtitle, text(), canvas, height, Scripts.busy(id));
    }

    @Override public byte[] png() {
        if (rows == null) return lanes().refusal().isEmpty() ? flipbook().png() : null;
        int height = rows.draw(new SvgCanvas(Sheet.BUSY), 72) + 12;
        return PixelCanvas.png(Sheet.BUSY, canvas -> {
            canvas.rectangle("card", 1, 1, Canvas.WIDTH - 2, height - 2, 10);
            canvas.text("title", Panes.MARGIN, 38, Sheet.BUSY.fit("title", title, Panes.RIGHT - Panes.MARGIN));
            canvas.text("sub", Panes.MARGIN, 60, Sheet.BUSY.fit("sub", subtitle, Panes.RIGHT - Panes.MARGIN));
            rows.draw(canvas, 72);
            return height;
        });
    }

    @Override public String toString() {
        return text();
    }
}
