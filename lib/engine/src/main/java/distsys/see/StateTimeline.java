package distsys.see;

import distsys.model.NodeId;
import distsys.see.canvas.Sheet;
import distsys.see.cast.Casting;
import distsys.see.cast.Heading;
import distsys.see.html.HtmlCard;
import distsys.see.scene.Flipbook;
import distsys.see.text.Value;
import distsys.see.text.Words;
import distsys.see.timeline.IntervalScene;
import distsys.see.timeline.LaneNames;
import distsys.see.timeline.LanePlan;
import distsys.see.timeline.StateRows;
import distsys.see.view.Description;
import distsys.see.view.MessagePattern;
import distsys.see.view.Template;
import distsys.trace.Event;
import distsys.trace.Span;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which state each node was in, what it held and what it waited for, as bars over time. Each method gives a new timeline. Words are
 * templates and messages are patterns, as in the cluster view; a misspelled field or message throws an {@link IllegalArgumentException}.
 *
 * <p>{@code run.timeline("role", "term")} draws the values of these fields, for up to 12 nodes.
 * {@code run.timeline().holds("held").waits("wanted").withWaitGraph()} draws a lane for each node
 * or transaction, with a bar for each lock that it holds or waits for. A bar that is still open
 * ends in a point.
 *
 * <p>For a server's lock table, write {@code holds("served", "txn.client", "key")} to get a lane
 * for each client. For a map from key to owner, write {@code holds("owners", "value", "key")}.
 *
 * <p>With more than 32 lanes, or more than 120 bars, arrows and marks, one sentence replaces the
 * picture. Show less with {@link #rows(String...) rows} or {@link #between between}. Words that
 * find no room are left out of the drawing, but not of its description.
 */
public final class StateTimeline implements Shown {

    private static final List<String> TONES = List.of("work", "wait", "harm", "good", "down", "fault");

    private final Trace trace;
    private final List<String> fields;
    private final String title, subtitle;
    /** Whether it is the plain picture of some fields, with nothing more asked for. */
    private final boolean isPlain;
    private final LanePlan plan;
    private Flipbook book;
    private StateRows rows;
    private String refusal;

    private StateTimeline(Trace trace, List<String> fields, String title, String subtitle, boolean isPlain, LanePlan plan) {
        this.trace = trace;
        this.fields = fields;
        this.title = title;
        this.subtitle = subtitle;
        this.isPlain = isPlain;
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
        if (fields.isEmpty()) return new StateTimeline(trace, List.of(), "States and waits over time", subtitle, false, plan);
        Span.of(trace, fields);     // refuses a field that no node has
        String first = "{" + fields.getFirst() + "}";
        String all = fields.stream().skip(1).map(field -> ", " + field + " {" + field + "}").reduce(first, String::concat);
        return new StateTimeline(trace, List.copyOf(fields), "Each node’s " + String.join(" and ", fields) + " over time",
                Words.plan(trace), true, plan.with(new LanePlan.States(Template.of(all + " | " + first))));
    }

    /** The finding: what the reader should see. */
    public StateTimeline title(String finding) {
        return new StateTimeline(trace, fields, finding, subtitle, isPlain, plan);
    }

    /** What was run; by default, the run's settings. */
    public StateTimeline subtitle(String whatWasRun) {
        return new StateTimeline(trace, fields, title, whatWasRun, isPlain, plan);
    }

    /** Shows only this part of the run. Past its last event, a running node keeps its last state. */
    public StateTimeline between(Duration begin, Duration end) {
        if (begin.compareTo(end) >= 0) throw new IllegalArgumentException("between(from, to) needs a beginning that is before its end");
        return keepingPlain(new LanePlan.Between(begin.toNanos(), end.toNanos()));
    }

    /** Colours the bars and arrows that contain one of these words, as {@link SpaceTime#follow} does. */
    public StateTimeline follow(String... values) {
        return keepingPlain(new LanePlan.Hinted(plan.hints().following(values)));
    }

    /** Draws these nodes, chosen rows or followed values as another thing, as {@link SpaceTime#icon} does. */
    public StateTimeline icon(String names, String icon) {
        return keepingPlain(new LanePlan.Hinted(plan.hints().withIcon(names, icon, rowsAndNodes())));
    }

    private List<String> rowsAndNodes() {
        Stream<String> chosen = plan.all(LanePlan.Rows.class).stream().flatMap(some -> some.names().stream());
        return Stream.concat(nodes().stream(), chosen).distinct().toList();
    }

    private List<String> nodes() {
        return trace.nodes().stream().map(NodeId::name).toList();
    }

    private StateTimeline keepingPlain(LanePlan.Part part) {
        return new StateTimeline(trace, fields, title, subtitle, isPlain, plan.with(part));
    }

    private StateTimeline with(LanePlan.Part part) {
        LaneNames.check(trace, part);
        return new StateTimeline(trace, fields, title, subtitle, false, plan.with(part));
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

    /**
     * Adds the wait-for graph, in which a waiter waits for every other holder of its key, and marks
     * its first cycle. The mode of a lock makes no difference. The edges have labels if there are
     * at most four transactions.
     */
    public StateTimeline withWaitGraph() {
        return with(LanePlan.Flag.WAIT_GRAPH);
    }

    /** A bar for each write until it is synced, and a note where a crash loses it. */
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

    /**
     * Colours the bars and arrows whose words begin with one of these texts. The tone is work, wait, good, down (at rest), fault, or harm,
     * which is only for a violation.
     */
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

    /** Points with these words at the first event that passes the test. */
    public StateTimeline mark(Predicate<Event> event, String words) {
        return with(new LanePlan.Marked(new Description.Mark(event, words, false)));
    }

    /** The same in red. */
    public StateTimeline violation(Predicate<Event> event, String words) {
        return with(new LanePlan.Marked(new Description.Mark(event, words, true)));
    }

    Flipbook flipbook() {
        if (book != null) return book;
        if (isPlain) {
            var part = plan.all(LanePlan.Between.class).stream().findFirst().orElse(new LanePlan.Between(0, Math.max(1, trace.end())));
            Casting casting = Casting.of(trace, nodes(), plan.hints());
            rows = new StateRows(trace, fields, part.from(), part.to(), casting);
            refusal = "";
            book = new Flipbook(rows, Sheet.LANES, Heading.of(title, subtitle, Words.plan(trace), casting));
        } else {
            var scene = new IntervalScene(trace, plan);
            refusal = scene.refusal();
            book = new Flipbook(scene, Sheet.LANES, Heading.of(title, subtitle, Words.plan(trace), scene.casting()));
        }
        return book;
    }

    private boolean isRefused() {
        flipbook();
        return !refusal.isEmpty();
    }

    @Override public String text() {
        if (isRefused()) return refusal;
        return "timeline: " + (isPlain ? title + "\n" + subtitle + "\n" + String.join("\n", rows.lines()) : flipbook().text());
    }

    @Override public String html() {
        return isRefused() ? HtmlCard.sentence(refusal) : flipbook().html();
    }

    @Override public byte[] png() {
        return isRefused() ? null : flipbook().png();
    }

    @Override public String toString() {
        return text();
    }
}
