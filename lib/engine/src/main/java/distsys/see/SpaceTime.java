package distsys.see;

import distsys.model.Copyable;
import distsys.model.NodeId;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.cast.CastRun;
import distsys.see.cast.Casting;
import distsys.see.cast.Hints;
import distsys.see.html.HtmlCard;
import distsys.see.spacetime.Abridged;
import distsys.see.spacetime.Detail;
import distsys.see.spacetime.Diagram;
import distsys.see.spacetime.DiagramContent;
import distsys.see.spacetime.Figure;
import distsys.see.spacetime.Page;
import distsys.see.spacetime.Warp;
import distsys.see.spacetime.Window;
import distsys.see.text.Fields;
import distsys.see.text.Note;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Times;
import distsys.trace.Trace;
import distsys.trace.Why;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The space-time diagram of a run (Lamport 1978, figures 1–3, turned on its side): time from left to right, a line a node, an arrow a
 * message. With an event selected its past, its future and what is neither are told apart by fill and dash as well as by colour. In a
 * running notebook it can be stepped through; elsewhere it is a picture with the list of events under it. Each method gives a new diagram.
 *
 * <p>It begins with little detail: {@link #numbered}, {@link #withArguments} and {@link #withFields} add more. Where true time would
 * squeeze messages into vertical strokes, events are spaced {@link #byStep}, and the axis says so; {@link #toScale} prevents that.
 *
 * <p>What is drawn by default:
 * <ul>
 *   <li>A message is named by its type. It also has its arguments in {@code run.touch()}, and where they tell apart the messages of a
 *       diagram that has at most twelve. It has either all its arguments or none.
 *   <li>Only events that are marked, selected, on a cut or on the path of a {@link #why} have numbers.
 *   <li>The nodes' fields are behind <b>Inspect</b>, which a click on an event opens. The SVG and the PNG leave them out. If a node has
 *       just one field that changes, its lane is a bar that shows this field.
 *   <li>Nodes on the same side of a partition are next to each other. A service that receives no messages has no lane.
 *   <li>A long silence at either end of the time axis is left out, and <b>Inspect</b> says so.
 * </ul>
 *
 * <p>In a crowded diagram, the important labels get room first: violations and marks, crashes, what nodes say, lost messages, and one
 * message of each type. Up to twelve of each sort are always written, if necessary at the end of a thin line or, on a phone, below the
 * picture. Other labels that find no room are left out and counted. Arrows bend around labels and the dots of other nodes. If they find no
 * way around, show less of the run with {@link #between(Duration, Duration)}, {@link #without} or {@link #rows}.
 *
 * <p>A run of up to 400 events is drawn in full. For a longer run, the still picture shows 80 events around the one that is selected or
 * goes wrong. The live picture steps through as many events as fit into a notebook's output, and {@link #page} has them all. Lanes show up
 * to 100 partitions, and as many crashes and pauses.
 */
public final class SpaceTime extends Copyable<SpaceTime> implements Shown {

    private enum Spacing { WHAT_SUITS, TO_SCALE, BY_STEP }

    private Trace trace;
    private String title, subtitle;
    private Event selected;
    private List<Note> notes = List.of();
    private List<Long> cut = List.of();
    private List<String> fields = List.of();
    private Window window;
    private Why reason;
    /** {@code timed}: the author has said which time is shown. */
    private boolean simple, timed;
    private boolean numbered, withArguments, withFields;
    private Spacing spacing = Spacing.WHAT_SUITS;
    private DiagramContent content;
    private Diagram diagram;
    /** What the run's trace lacks. What the author leaves out later is no part of this. */
    private final String partial;
    private final String settings;
    /** Before the author left out events or reworded messages. */
    private final Trace original;
    private Hints hints = Hints.NONE;
    private boolean isOrdered;

    private SpaceTime(Trace trace) {
        this.trace = trace;
        title = Words.counts(trace);
        partial = Words.partial(trace);
        original = trace;
        settings = Words.settings(trace);
        subtitle = withPartial(settings);
        window = Window.of(trace, 0, Long.MAX_VALUE);
    }

    /** The whole run, or as much of it as one picture holds. */
    public static SpaceTime of(Trace trace) {
        // A trace that was put together by hand may list its nodes in any order.
        boolean inOrder = IntStream.range(0, trace.nodes().size()).allMatch(i -> trace.nodes().get(i).index() == i);
        return new SpaceTime(inOrder ? trace : Abridged.toNodes(trace, trace.nodes()));
    }

    @Override protected void clearCaches() {
        content = null;
        diagram = null;
    }

    /** The finding: what the reader should see. */
    public SpaceTime title(String finding) {
        return with(s -> s.title = finding);
    }

    /** What was run; without it the trace's settings. */
    public SpaceTime subtitle(String whatWasRun) {
        return with(s -> s.subtitle = withPartial(whatWasRun));
    }

    /**
     * Colours each message that contains one of these words, and marks where each node first receives it. With one word, the node's lane
     * is tinted from there. Words are matched whole, and before {@link #saying} rewords anything.
     *
     * <p>A tinted lane means that the node has received the value, not that it still has it. People have no colours of their own in a
     * picture that follows values. The picture of a failing run follows the values that its verdict names, if messages carry them as
     * strings: those in “curly” quotation marks, and words with a digit, such as {@code r2}.
     *
     * @throws IllegalArgumentException if there are more than three
     */
    public SpaceTime follow(String... values) {
        return with(s -> s.hints = hints.following(values));
    }

    /**
     * Draws these nodes, or followed values, as another thing: {@code icon("n0 n1", "disk")}.
     *
     * <p>The icons are {@code server}, {@code person}, {@code disk}, {@code bank}, {@code shop}, {@code phone}, {@code laptop},
     * {@code cart}, {@code book}, {@code lamp}, {@code tea} and {@code coffee}. By default a node is a server, unless its name begins with
     * the name of an icon, as {@code bankA} does, or it is a person. People are recognized by names such as Ann, Bob and {@code client},
     * and by classes whose names end in {@code Client}. Their lanes go outermost; in a diagram or a story, only if that keeps the arrows
     * short.
     *
     * @throws IllegalArgumentException if there is no such node or icon, naming those there are
     */
    public SpaceTime icon(String names, String icon) {
        return with(s -> s.hints = hints.withIcon(names, icon, original.nodes().stream().map(NodeId::name).toList()));
    }

    /** For a reader's first diagram: it can be stepped through, and has no filters, no zoom and no shades for causality. */
    public SpaceTime simple() {
        return with(s -> s.simple = true);
    }

    /** Writes the number of each event at its dot, if there are at most 60 dots. Otherwise only events that are pointed at have one. */
    public SpaceTime numbered() {
        return with(s -> s.numbered = true);
    }

    /** Writes messages with their arguments where there is room: {@code Put(x, 1)} instead of {@code Put}. */
    public SpaceTime withArguments() {
        return with(s -> s.withArguments = true);
    }

    /** Shows the nodes' fields below the diagram from the start. Otherwise the reader opens them with a click. */
    public SpaceTime withFields() {
        return with(s -> s.withFields = true);
    }

    /** Draws time to scale, however steep the messages become: for a diagram that is about how long things take. */
    public SpaceTime toScale() {
        return with(s -> s.spacing = Spacing.TO_SCALE);
    }

    /**
     * Spaces events by causal step: each message gets room to slant, and long waits are shortened. Without it, that happens only if
     * messages would be squeezed and nothing suggests that durations matter: no {@link #between}, no clock that is off, no pause, and no
     * mark on a timer. A run that the explorer found is in steps already.
     *
     * <p>Messages count as squeezed if the median one would be narrower than about 30 pixels. The order of events is kept, and the ticks
     * give their true times. In a long run, only the part that the still picture shows is spaced by step.
     */
    public SpaceTime byStep() {
        return with(s -> s.spacing = Spacing.BY_STEP);
    }

    /** Shades the past and the future of this event. */
    public SpaceTime select(long seq) {
        return with(s -> s.selected = trace.event(seq)).near(seq);
    }

    /** Points at an event with a word. */
    public SpaceTime mark(long seq, String label) {
        return noted(new Note(trace.event(seq).seq(), label, false));
    }

    /**
     * Points at the first event of the run that passes the test: {@code mark(e -> e.kind() == Kind.DROP, "the lost vote")}.
     *
     * @throws IllegalArgumentException if there is none
     */
    public SpaceTime mark(Predicate<Event> which, String label) {
        return mark(first(which, label), label);
    }

    /** Points at an event where something goes wrong: a red callout that says what is wrong. */
    public SpaceTime violation(long seq, String label) {
        return noted(new Note(trace.event(seq).seq(), label, true));
    }

    /**
     * The same for the first event of the run that passes the test.
     *
     * @throws IllegalArgumentException if there is none
     */
    public SpaceTime violation(Predicate<Event> which, String label) {
        return violation(first(which, label), label);
    }

    private long first(Predicate<Event> which, String label) {
        return trace.events().stream().filter(which).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no event of this run passes the test for “" + label + "”"
                        + Words.asFarAsKept(trace))).seq();
    }

    /**
     * Gives the latest mark or violation other words; in a run that the explorer found, that is the one at the last step.
     *
     * @throws IllegalStateException if nothing is marked
     */
    public SpaceTime relabel(String label) {
        if (notes.isEmpty()) throw new IllegalStateException("nothing is marked in this picture; use mark(…) or violation(…)");
        var all = new ArrayList<>(notes);
        Note last = all.removeLast();
        all.add(new Note(last.seq(), label, last.violation()));
        return with(s -> s.notes = List.copyOf(all));
    }

    /**
     * Draws a cut through these events: a line that divides the run into before and after (Chandy and Lamport 1985). Messages
     * that cross it are bold, and those that are wholly on one side are pale.
     *
     * @throws IllegalArgumentException if an event is not in the run or happens at no node, or if two are at the same node
     */
    public SpaceTime cut(long... seqs) {
        var nodes = new HashSet<NodeId>();
        for (long seq : seqs) {
            Event e = trace.event(seq);
            if (!e.kind().atNode()) {
                throw new IllegalArgumentException("a cut runs through events of nodes, but #" + seq + " is in the network");
            }
            if (!nodes.add(e.node())) {
                throw new IllegalArgumentException("a cut runs through one event per node, but two are at " + e.node());
            }
        }
        SpaceTime picture = with(s -> s.cut = Arrays.stream(seqs).boxed().toList());
        return seqs.length == 0 ? picture : picture.near(seqs[0]);
    }

    /**
     * Shows these fields below the diagram, and no others. If none are chosen, those that have changed come first, and empty or uniform
     * ones are left out.
     *
     * @throws IllegalArgumentException if no node has one of them, naming the fields there are
     */
    public SpaceTime fields(String... names) {
        Set<String> known = new Fields(trace).names();
        for (String name : names) {
            if (!known.contains(name)) throw new IllegalArgumentException("no node has a field " + name + "; the fields are " + known);
        }
        return with(s -> s.fields = List.of(names));
    }

    /**
     * Writes messages in other words, for people: {@code words} is given a message as the trace has it, {@code Vote(step=0, value=1)}, and
     * gives what to write. The page then carries the run in these words, so it cannot be run again from there.
     */
    public SpaceTime saying(UnaryOperator<String> words) {
        var events = new ArrayList<Event>();
        for (Event e : trace.events()) {
            boolean message = e.kind() == Kind.SEND || e.kind() == Kind.DELIVER || e.kind() == Kind.DROP;
            events.add(message ? e.withPayload(words.apply(e.payload())) : e);
        }
        return showing(new Trace(trace.settings(), trace.nodes(), events, trace.changes(), trace.clocks(), trace.digest(), trace.total()))
                .withArguments();
    }

    /** Like {@link #saying}, but from a message's fields: {@code m -> "#" + m.number("id")}. */
    public SpaceTime labelling(Function<MessageText, String> words) {
        return saying(text -> words.apply(MessageText.of(text)));
    }

    /** Leaves out messages that do not arrive in the part that is shown, where they are beside the point; the subtitle counts what is shown. */
    public SpaceTime arriving() {
        var arrived = new HashSet<Long>();
        for (Event e : trace.events()) if ((e.kind() == Kind.DELIVER || e.kind() == Kind.DROP) && e.time() <= window.to()) arrived.add(e.cause());
        return showing(Abridged.toEvents(trace, e -> e.kind() != Kind.SEND || arrived.contains(e.seq())));
    }

    /**
     * Leaves out the events that pass the test: {@code without(e -> e.type().equals("Heartbeat"))}. The others keep their numbers, marks on
     * those that are left out go with them, and the subtitle counts what is shown.
     *
     * <p>What a hidden event changed does not appear in the node's fields until that node's next visible event. If that would mislead, add
     * {@link #withoutFields}.
     */
    public SpaceTime without(Predicate<Event> which) {
        return abridged(Abridged.toEvents(trace, which.negate()));
    }

    /**
     * Draws only the nodes with these names, and only the messages between them. They are in this order from the top, unless a partition
     * is clearer with its sides together. They get new indexes, so tests that are given to later calls must tell them apart by name.
     *
     * @throws IllegalArgumentException if there are no names, or if one is repeated or is not that of a node
     */
    public SpaceTime rows(String... names) {
        var nodes = new ArrayList<NodeId>();
        for (String name : names) {
            NodeId node = trace.nodes().stream().filter(n -> n.name().equals(name)).findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("no node is named " + name + "; the nodes are " + trace.nodes()));
            if (nodes.contains(node)) throw new IllegalArgumentException(name + " is named twice, but can have only one row");
            nodes.add(node);
        }
        if (nodes.isEmpty()) throw new IllegalArgumentException("name at least one of the nodes " + trace.nodes());
        return abridged(Abridged.toNodes(trace, nodes)).with(s -> s.isOrdered = true);
    }

    /** Shows no states below the diagram. */
    public SpaceTime withoutFields() {
        return showing(Abridged.withoutFields(trace)).fields();
    }

    /** With fewer events, more of a long run may fit into the picture. */
    private SpaceTime abridged(Trace part) {
        SpaceTime picture = showing(part).with(s -> {
            if (!timed) s.window = Window.of(part, 0, Long.MAX_VALUE);
            if (title.equals(Words.counts(trace))) s.title = Words.counts(part);
        });
        if (picture.selected != null) return picture.near(picture.selected.seq());
        return picture.notes.isEmpty() ? picture : picture.near(picture.notes.getLast().seq());
    }

    private SpaceTime showing(Trace other) {
        return with(s -> {
            s.trace = other;
            s.notes = notes.stream().filter(note -> other.has(note.seq())).toList();
            s.cut = cut.stream().filter(other::has).toList();
            s.selected = selected != null && other.has(selected.seq()) ? other.event(selected.seq()) : null;
            s.window = Window.of(other, window.from(), window.to());
        });
    }

    /** Only what happened between two times of the run. */
    public SpaceTime between(Duration from, Duration to) {
        return between(from.toNanos(), to.toNanos());
    }

    /** Only what happened between two instants. */
    public SpaceTime between(long fromNanos, long toNanos) {
        if (fromNanos >= toNanos) throw new IllegalArgumentException("between " + Times.text(fromNanos) + " and " + Times.text(toNanos)
                + " nothing can happen: the first must be less");
        return with(s -> {
            s.window = Window.of(trace, fromNanos, toNanos);
            s.timed = true;
        });
    }

    private SpaceTime noted(Note note) {
        var all = new ArrayList<>(notes);
        all.add(note);
        return with(s -> s.notes = List.copyOf(all)).near(note.seq());
    }

    /** Of a run too long to be drawn whole, the part around this event; a run that is drawn whole, or a part that was asked for, stays as it is. */
    public SpaceTime near(long seq) {
        if (!isPart() || window.events().contains(trace.event(seq))) return this;
        return with(s -> s.window = Window.around(trace, seq));
    }

    /** What is around this event, even if the whole run could be drawn. */
    SpaceTime only(long seq) {
        return trace.events().size() <= Window.PART ? this : with(s -> s.window = Window.around(trace, seq));
    }

    /** True if the run is too long to be drawn, and nobody said which part should be. */
    private boolean isPart() {
        return trace.events().size() > Window.MAX_EVENTS && window.events().size() == Window.PART;
    }

    /** Points out the line of causes behind a field's value, and says it in words. */
    public SpaceTime why(Why why) {
        var picture = with(s -> s.reason = why);
        return why.path().isEmpty() ? picture : picture.near(why.path().getFirst().seq());
    }

    /** What the protocol did, for those who do not know the run: lines coloured by the part a node plays, routine left out, logs side by side. */
    public RunStory story() {
        return RunStory.of(this);
    }

    /**
     * Who believes what about whom, as {@code run.beliefs()} draws it; of a run that the explorer found, in steps.
     *
     * @throws IllegalArgumentException if no node has a field that maps nodes to a status, naming the fields there are
     */
    public Beliefs beliefs() {
        return Beliefs.of(this, null);
    }

    /** The same events as an ordered list. */
    public Listing steps() {
        return new Listing(trace, window.events(), title);
    }

    /** The run that is drawn. It is cut off only if the run's own trace is, whatever {@link #without} has left out at its end. */
    public Trace trace() {
        if (original.isCutOff() || !trace.isCutOff()) return trace;
        long total = trace.events().isEmpty() ? 0 : trace.events().getLast().seq() + 1;
        return new Trace(trace.settings(), trace.nodes(), trace.events(), trace.changes(), trace.clocks(), trace.digest(), total);
    }

    String title() {
        return title;
    }

    /** A subtitle, and after it that the trace is cut off, if it is: its author may not know. */
    String withPartial(String whatWasRun) {
        return Words.both(whatWasRun, partial);
    }

    /** The subtitle without the note on which part is shown. */
    String whatWasRun() {
        return subtitle;
    }

    Event selected() {
        return selected;
    }

    List<Note> notes() {
        return notes;
    }

    /** The window without the silence at its ends, unless the author has chosen the time or it is told step by step. */
    private Window drawn() {
        var kept = new HashSet<>(cut);
        notes.forEach(note -> kept.add(note.seq()));
        if (selected != null) kept.add(selected.seq());
        return timed || simple || trace.isExplored() ? window : window.trimmed(trace, kept);
    }

    private Warp warp(Window drawn) {
        if (trace.isExplored()) return Warp.NONE;
        return switch (spacing) {
            case TO_SCALE -> Warp.NONE;
            case BY_STEP -> Warp.byStep(trace, drawn);
            case WHAT_SUITS -> isAboutDurations() ? Warp.NONE : Warp.ifSqueezed(trace, drawn);
        };
    }

    private boolean isAboutDurations() {
        return timed || !trace.clocks().isEmpty() || !trace.keptOfKind(Kind.PAUSE).isEmpty()
                || notes.stream().anyMatch(note -> trace.event(note.seq()).kind() == Kind.FIRE);
    }

    /** What is to be drawn. */
    DiagramContent content() {
        if (content == null) {
            Window drawn = drawn();
            boolean arguments = withArguments || !simple && drawn.needsArguments();
            var detail = new Detail(numbered, arguments, withFields || !fields.isEmpty() || reason != null);
            content = new DiagramContent(trace, title, subtitle, window, drawn, selected, notes, cut, fields, reason, simple, detail,
                    warp(drawn), settings, cast(hints), isOrdered);
        }
        return content;
    }

    /** Only the people who have a lane get a colour. */
    CastRun cast(Hints given) {
        return new CastRun(original, Casting.of(original, trace.nodes().stream().map(NodeId::name).toList(), given));
    }

    Hints hints() {
        return hints;
    }

    String settings() {
        return settings;
    }

    boolean isOrdered() {
        return isOrdered;
    }

    Diagram diagram() {
        if (diagram == null) diagram = Diagram.of(content());
        return diagram;
    }

    /** The fields that the author has chosen; empty if none. */
    List<String> chosenFields() {
        return fields;
    }

    /** True if a node failed as it started, before any message was sent. There is then nothing to draw, and a notebook shows a sentence. */
    public boolean isBlank() {
        return trace.end() == 0 && trace.keptOfKind(Kind.SEND).isEmpty() && !trace.keptOfKind(Kind.FAIL).isEmpty();
    }

    @Override public String text() {
        return content().text();
    }

    /** Null if it {@link #isBlank}, or if the output holds a long run already: the page has the same picture. */
    @Override public String svg() {
        return isPart() || isBlank() ? null : stillSvg();
    }

    /** What {@link #png} shows, as an SVG document, also for a long run. */
    public String stillSvg() {
        return Figure.svg(diagram());
    }

    @Override public String html() {
        return isBlank() ? HtmlCard.sentence(title) : new Page(diagram()).html();
    }

    /** A whole page that holds the run and needs no network: to send to someone, to put on a site. */
    public String page() {
        return new Page(diagram()).document();
    }

    /** Null if it {@link #isBlank}. */
    @Override public byte[] png() {
        if (isBlank()) return null;
        return isPart() ? PixelCanvas.smallPng(Sheet.LANES, canvas -> Figure.draw(canvas, diagram()))
                : PixelCanvas.png(Sheet.LANES, canvas -> Figure.draw(canvas, diagram()));
    }

    @Override public String toString() {
        return text();
    }
}
