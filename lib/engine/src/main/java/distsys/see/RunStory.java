package distsys.see;

import distsys.model.Copyable;
import distsys.model.NodeId;
import distsys.see.canvas.Palette;
import distsys.see.cast.Hints;
import distsys.see.story.Story;
import distsys.see.story.StoryOptions;
import distsys.see.text.Fields;
import distsys.see.text.Log;
import distsys.see.text.Note;
import distsys.see.text.Spelling;
import distsys.see.text.Value;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a protocol did in a run, for those who do not know the run: each node's line is coloured by the part that the node plays, messages
 * that changed nothing are left out and counted, idle time is folded, and below stands each node's state after the chosen step, with its
 * replicated log if it keeps one. All of it is guessed from the fields' names and values and can be said instead. Works for any node class,
 * since it reads the trace alone. Each method gives a new story.
 *
 * <p>{@code run.story()} draws one. {@link SpaceTime#story} does the same for a run that the
 * explorer found, for a failed property, and for a file:
 * {@code SpaceTime.of(load("run.txt")).story()}.
 *
 * <p>What it guesses, and how to override that:
 * <ul>
 *   <li><b>The band on a node's lane</b> shows the field {@code role}, {@code state},
 *       {@code status}, {@code mode} or {@code phase}, if it has a few named values. Otherwise it
 *       shows the first field that has such values: an enum, or a sealed interface of records. See
 *       {@link #colour(String) colour}.
 *   <li><b>The words on a band</b> are the value in lower case. Blue is only for {@code leader},
 *       {@code primary}, {@code master}, {@code coordinator}, {@code active} and {@code true}. See
 *       {@link #naming}.
 *   <li><b>What nodes say</b> is quoted in up to three lines, unless the band says it already, as
 *       with "leader of term 2". See {@link #quotes(UnaryOperator) quotes}.
 *   <li><b>Marks and violations</b> are those of the space-time diagram, and the failure of the
 *       run. See {@link #mark(long, String) mark} and {@link #relabel}.
 *   <li><b>A message is left out</b> if it changed nothing at its receiver except the leader's
 *       {@link #marks(String...) marks}, and led to nothing that did. See
 *       {@link #hide(String...) hide} and {@link #show(String...) show}.
 *   <li><b>The log</b> is the field {@code log} or {@code entries}, or else the first list of
 *       records with a number {@code term}. An object that holds the list can tell how much of the
 *       log is in a snapshot, with a component such as {@code snapshotIndex} or
 *       {@code lastIncludedIndex}. See {@link #logs}.
 *   <li><b>An entry</b> shows its term and its command. If a log is too long, only its last entries
 *       are drawn. See {@link #terms} and {@link #entries(UnaryOperator) entries}.
 *   <li><b>The fields beside each role</b> are those that change, and appear only if there is no
 *       log. Logs that are empty throughout are left out. See {@link #fields(String...) fields}.
 *   <li><b>The states and logs</b> are those at the end of the run, or where it goes wrong. See
 *       {@link #select}.
 * </ul>
 *
 * <p>An entry with ≠ differs from the one that the leader of the highest term has at that position.
 * It gets a red frame if it was committed and the run fails. Idle time is left out where no message
 * is in flight and the rest of the picture needs the room. In a run that the explorer found, events
 * are evenly spaced.
 *
 * <p>A story has at most 100 steps, and fewer with more than seven nodes. If the run is longer, the
 * story shows the part around what is selected or marked, or else the beginning. {@link #between}
 * chooses another part.
 */
public final class RunStory extends Copyable<RunStory> implements Shown {

    /** What an output may hold with all its forms, in bytes, with room for its wrapping. */
    private static final int OUTPUT = 195_000;

    private boolean onlyTerms, hidesNumbers;

    private final SpaceTime picture;
    private final Trace trace;
    private final Fields fields;
    private String title, subtitle, part, colour, term, log, commit, html;
    private Set<String> hide = Set.of(), show = Set.of();
    private List<Note> notes;
    private Event selected;
    private long from, to;
    private List<String> marks = List.of();
    /** Null unless the author has chosen them. */
    private List<String> chosenFields;
    private Map<String, String> valueNames = Map.of();
    private UnaryOperator<String> quotes = UnaryOperator.identity(), entries = UnaryOperator.identity();
    private Hints hints;
    private Story story;

    private RunStory(SpaceTime picture) {
        this.picture = picture;
        trace = picture.trace();
        fields = new Fields(trace);
    }

    /** The story of a run that is drawn already, with that picture's title, notes and selection. */
    static RunStory of(SpaceTime picture) {
        Trace trace = picture.trace();
        var story = new RunStory(picture);
        Set<String> names = story.fields.names();
        story.part = story.fields.part();
        story.colour = story.part;
        story.term = Fields.among(names, Fields.TERM);
        story.log = story.fields.log();
        story.commit = Fields.among(names, Fields.COMMIT);
        story.marks = Stream.of(Fields.APPLIED, Fields.MATCH, Fields.NEXT)
                .map(m -> Fields.among(names, m)).filter(Objects::nonNull).toList();
        story.title = picture.title().equals(Words.counts(trace)) ? null : picture.title();
        story.subtitle = picture.whatWasRun();
        story.hints = picture.hints();
        story.notes = picture.notes();
        story.selected = picture.selected();
        for (Note n : story.notes) if (n.violation() && picture.selected() == null) story.selected = trace.event(n.seq());
        story.chosenFields = picture.chosenFields().isEmpty() ? null : picture.chosenFields();
        story.to = trace.end();
        return story;
    }

    @Override protected void clearCaches() {
        story = null;
        html = null;
    }

    // ------------------------------------------------------------------ what its author says

    /** The finding: what the reader should see. */
    public RunStory title(String finding) {
        return with(s -> s.title = finding);
    }

    /** What was run; without it the trace's settings. */
    public RunStory subtitle(String whatWasRun) {
        return with(s -> s.subtitle = picture.withPartial(whatWasRun));
    }

    /** Colours the messages and entries that contain one of these words, as {@link SpaceTime#follow} does. */
    public RunStory follow(String... values) {
        return with(s -> s.hints = hints.following(values));
    }

    /** Draws these nodes, or followed values, as another thing, as {@link SpaceTime#icon} does. */
    public RunStory icon(String names, String icon) {
        return with(s -> s.hints = hints.withIcon(names, icon, trace.nodes().stream().map(NodeId::name).toList()));
    }

    /**
     * Colours each node's line by this field; without it by the field that is an enum.
     *
     * @throws IllegalArgumentException if no node has such a field, naming those there are
     */
    public RunStory colour(String field) {
        return with(s -> s.colour = known(field));
    }

    /**
     * Calls a value of the field that colours the lines by other words: {@code colour("tables").naming("{}", "knows of no table")}.
     *
     * @param value as the picture has it
     * @throws IllegalArgumentException if the field never has this value, naming those it has
     */
    public RunStory naming(String value, String words) {
        Palette palette = story().bands().palette;
        List<String> known = palette.values().stream().map(palette::plain).toList();
        if (!known.contains(value)) throw new IllegalArgumentException("no line is coloured as " + value + "; the values are " + known);
        var all = new HashMap<>(valueNames);
        all.put(value, words);
        return with(s -> s.valueNames = all);
    }

    /** Rewords what nodes say: {@code words} is given a quote and returns what to write, or an empty string to leave it out. */
    public RunStory quotes(UnaryOperator<String> words) {
        return with(s -> s.quotes = words);
    }

    /** Rewords the entries of the logs: {@code words} is given an entry as it would be drawn, {@code Put(x, 1)}, without its term. */
    public RunStory entries(UnaryOperator<String> words) {
        return with(s -> s.entries = words);
    }

    /**
     * Writes just these fields beside each node's role, in place of logs; with no argument, only the roles are shown.
     *
     * @throws IllegalArgumentException if no node has such a field, naming those there are
     */
    public RunStory fields(String... fieldNames) {
        return with(s -> s.chosenFields = Stream.of(fieldNames).map(this::known).toList());
    }

    /** Leaves out these types of messages, whatever they change. */
    public RunStory hide(String... types) {
        return with(s -> {
            s.hide = types(hide, types);
            s.show = new LinkedHashSet<>(show);
            s.show.removeAll(s.hide);
        });
    }

    /** Draws all messages of these types, also those that change nothing. */
    public RunStory show(String... types) {
        return with(s -> {
            s.show = types(show, types);
            s.hide = new LinkedHashSet<>(hide);
            s.hide.removeAll(s.show);
        });
    }

    /**
     * Draws this field as the replicated log: a list, or an object that holds one. Without it the first list of records with a number
     * {@code term}. {@code "disk.log"} names the key {@code log} on the nodes' disks.
     *
     * @throws IllegalArgumentException if no node has such a field or it is no list, naming the fields there are
     */
    public RunStory logs(String field) {
        String key = field.replaceFirst("^disk\\.(.+)", "disk[\"$1\"]");
        if (!key.equals(field) && trace.changes().values().stream().anyMatch(c -> c.containsKey(key) && Log.of(c.get(key)) != null)) {
            return with(s -> s.log = key);
        }
        known(field);
        if (fields.values(field).stream().noneMatch(v -> Log.of(v) != null)) {
            throw new IllegalArgumentException("\"" + field + "\" is not a list, so it cannot be drawn as a log; " + fields.list());
        }
        return with(s -> s.log = field);
    }

    /**
     * Draws these fields as marks in the logs: the first that is a number says how far the log is committed; another number points at an
     * entry of the node's own log, and a map from nodes to numbers, which a leader has, at entries of theirs. Without it
     * {@code commitIndex}, {@code lastApplied}, {@code matchIndex} and {@code nextIndex}, or {@code commit} and so on.
     *
     * @throws IllegalArgumentException if no node has such a field, naming those there are
     */
    public RunStory marks(String... fieldNames) {
        var all = new ArrayList<String>();
        for (String field : fieldNames) all.add(known(field));
        String first = all.stream().filter(f -> fields.values(f).stream().anyMatch(v -> Value.of(v).number() >= 0))
                .findFirst().orElse(null);
        all.remove(first);
        return with(s -> {
            s.commit = first;
            s.marks = List.copyOf(all);
        });
    }

    /**
     * Draws only the term of each entry, as papers do, so that twelve entries fit side by side.
     */
    public RunStory terms() {
        return with(s -> s.onlyTerms = true);
    }

    /** Draws only the logs, as aligned rows of blocks with their differences marked. */
    public LogBlocks asBlocks() {
        return new LogBlocks(this, trace, options());
    }

    /** Leaves event numbers out of the list of steps. */
    public RunStory withoutNumbers() {
        return with(s -> s.hidesNumbers = true);
    }

    /** Points at an event with a word. */
    public RunStory mark(long seq, String label) {
        return noted(new Note(trace.event(seq).seq(), label, false));
    }

    /** Points at an event where something goes wrong, and shows the states after it. */
    public RunStory violation(long seq, String label) {
        return noted(new Note(trace.event(seq).seq(), label, true)).select(seq);
    }

    /** Points at the first event that passes the test, as {@link SpaceTime#mark(Predicate, String)} does. */
    public RunStory mark(Predicate<Event> which, String label) {
        return noted(picture.mark(which, label).notes().getLast());
    }

    /** The same for an event where something goes wrong; shows the states after it. */
    public RunStory violation(Predicate<Event> which, String label) {
        return violation(picture.mark(which, label).notes().getLast().seq(), label);
    }

    /**
     * Gives the latest mark or violation other words, such as the explorer's "fails: safe"; if there is none, the failure of the run.
     *
     * @throws IllegalStateException if nothing is marked and nothing fails
     */
    public RunStory relabel(String label) {
        if (notes.isEmpty()) {
            List<Event> fails = trace.keptOfKind(Kind.FAIL);
            if (fails.isEmpty()) throw new IllegalStateException("nothing is marked in this story; use mark(…) or violation(…)");
            return noted(new Note(fails.getLast().seq(), label, true));
        }
        Note last = notes.getLast();
        return with(s -> s.notes = notes.subList(0, notes.size() - 1)).noted(new Note(last.seq(), label, last.violation()));
    }

    private RunStory noted(Note note) {
        var all = new ArrayList<>(notes);
        all.add(note);
        return with(s -> s.notes = List.copyOf(all));
    }

    /** Shows the states after this event; without it those in the end. */
    public RunStory select(long seq) {
        return with(s -> s.selected = trace.event(seq));
    }

    /** Only what happened between two instants of the run; one that the explorer found takes a millisecond a step. */
    public RunStory between(Duration first, Duration last) {
        if (first.compareTo(last) >= 0) {
            throw new IllegalArgumentException("between " + Times.text(first.toNanos()) + " and " + Times.text(last.toNanos())
                    + " nothing can happen: the first must be less");
        }
        return with(s -> {
            s.from = Math.max(0, first.toNanos());
            s.to = Math.min(trace.end(), last.toNanos());
        });
    }

    String known(String field) {
        if (!fields.names().contains(field)) throw new IllegalArgumentException("no node has a field \"" + field + "\"; " + fields.list());
        return field;
    }

    Set<String> types(Set<String> before, String... types) {
        var all = new LinkedHashSet<>(before);
        var known = new TreeSet<String>();
        for (Event e : trace.keptOfKind(Kind.SEND)) known.add(e.type());
        for (String type : types) {
            // A message that this run happens not to send is no mistake: the picture must survive a change of the seed.
            if (!known.contains(type) && Spelling.nearest(type, known) != null) {
                throw new IllegalArgumentException("no message \"" + type + "\" was sent" + Words.asFarAsKept(trace) + "; there is "
                        + String.join(", ", known));
            }
            all.add(type);
        }
        return all;
    }

    /** Whether there is a story to tell: a node leads, or the nodes keep logs. */
    public boolean isTold() {
        return log != null || !story().bands().leading().isEmpty();
    }

    // ------------------------------------------------------------------ what is drawn

    Story story() {
        if (story == null) story = new Story(trace, fields, options());
        return story;
    }

    StoryOptions options() {
        return new StoryOptions(title, subtitle, part == null ? colour : part, colour, term, log, commit,
                marks, hide, show, notes, selected, from, to, chosenFields, valueNames, quotes, entries, onlyTerms, hidesNumbers,
                picture.settings(), picture.cast(hints), picture.isOrdered());
    }

    @Override public String text() {
        return picture.isBlank() ? picture.title() : story().text();
    }

    /** Of a run that {@link SpaceTime#isBlank is blank}, only why: the finding in the story's title has not come about. */
    @Override public String html() {
        if (html == null) html = picture.isBlank() ? picture.html() : story().flipbook().html();
        return html;
    }

    /** With fewer steps if an output could not hold it beside the page; null if it cannot hold even those, or if the run is blank. */
    @Override public byte[] png() {
        return picture.isBlank() ? null : story().png((OUTPUT - html().length() - text().length()) / 4 * 3);
    }

    @Override public String toString() {
        return text();
    }
}
