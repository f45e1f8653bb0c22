package distsys.see.story;

import distsys.model.NodeId;
import distsys.see.scene.Flipbook;
import distsys.see.text.Fields;
import distsys.see.text.Hash;
import distsys.see.text.Log;
import distsys.see.text.Note;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;

/** What is told of a run, given its {@link StoryOptions}. Each part is worked out once, when it is first needed. */
public final class Story {

    /** More steps than that no one could tell apart, and they would make an output too large; so would half as many with ten nodes. */
    private static final int MOST = 100, LEAST = 25, CROWD = 5_000;

    final StoryOptions options;

    private final Trace trace;
    private final Fields fields;
    private final int most;
    private final Map<String, Log> logs = new HashMap<>();
    /** Which steps are told, in words; null if all are. */
    private String shown;
    private Flipbook book;
    /** The states after each step, by the number of its last event. */
    private Map<Long, Map<NodeId, Map<String, String>>> states;
    private StoryColumns columns;
    private Scenes scenes;
    private Bands bands;
    private Set<NodeId> servers;

    public Story(Trace trace, Fields fields, StoryOptions options) {
        this(trace, fields, options, MOST);
    }

    private Story(Trace trace, Fields fields, StoryOptions options, int most) {
        this.trace = trace;
        this.fields = fields;
        this.options = options;
        this.most = most;
    }

    Trace trace() {
        return trace;
    }

    long from() {
        return scenes().from;
    }

    long to() {
        return scenes().to;
    }

    /** The log in a field's text, null for none: each is taken apart only once. */
    Log log(String text) {
        return text == null ? null : logs.computeIfAbsent(text, Log::of);
    }

    /** {@code term 3}, also where the field is called {@code currentTerm}; empty without a term. */
    String termWords(String value) {
        if (options.term() == null || value == null || value.isEmpty() || options.term().equals(options.colour())) return "";
        return options.term().replaceFirst("(?i)^current_?", "").toLowerCase(Locale.ROOT) + " " + value;
    }

    /** The step of the selected event, or the last one before it; null for the end. */
    public Scenes.Scene chosen() {
        Event selected = options.selected();
        if (selected == null || selected.time() > to()) return null;
        Scenes.Scene own = scenes().of(selected.seq());
        return own != null ? own : scenes().scenes.reversed().stream().filter(s -> s.seq() < selected.seq()).findFirst().orElse(null);
    }

    /** The number of the last event that is not after the story. */
    long last() {
        return trace.events().reversed().stream().filter(e -> e.time() <= to()).findFirst().map(Event::seq).orElse(-1L);
    }

    public Flipbook flipbook() {
        if (book == null) book = new StoryScene(this).flipbook();
        return book;
    }

    /** The fields of all nodes after a step's last event, or after {@link #last}; null for a node that is down. */
    Map<NodeId, Map<String, String>> statesAfter(long seq) {
        if (states == null) {
            states = new HashMap<>();
            var history = new StoryStates(trace);
            var ends = new TreeSet<>(List.of(last()));
            for (Scenes.Scene scene : scenes().scenes) ends.add(scene.until());
            for (long end : ends) {
                var copy = new TreeMap<NodeId, Map<String, String>>();
                history.after(end).forEach((node, state) -> copy.put(node, state == null ? null : new LinkedHashMap<>(state)));
                states.put(end, copy);
            }
        }
        return states.get(seq);
    }

    /** Whether something has gone wrong by this event. */
    boolean isViolatedBy(long seq) {
        return options.notes().stream().anyMatch(note -> note.violation() && note.seq() <= seq)
                || trace.keptOfKind(Kind.FAIL).stream().anyMatch(fail -> scenes().of(fail.seq()) != null && fail.seq() <= seq);
    }

    StoryColumns columns() {
        if (columns == null) columns = new StoryColumns(this);
        return columns;
    }

    /** What is told; of a long run as much as a picture holds, around what is pointed at. */
    public Scenes scenes() {
        if (scenes != null) return scenes;
        scenes = scenes(options.from(), options.to());
        List<Scenes.Scene> all = scenes.scenes;
        int steps = Math.clamp(CROWD / Math.max(1, trace.nodes().size() * trace.nodes().size()), LEAST, most);
        if (all.size() <= steps) return scenes;
        List<Note> notes = options.notes();
        long centre = options.selected() != null ? options.selected().seq() : notes.isEmpty() ? -1 : notes.getLast().seq();
        int at = scenes.of(centre) == null ? 0 : all.indexOf(scenes.of(centre));
        int first = Math.clamp(at - steps * 2 / 3, 0, all.size() - steps);
        shown = "shown: " + Plural.number(steps) + " of " + Plural.of(all.size(), "step");
        scenes = scenes(first == 0 ? options.from() : all.get(first).time(), all.get(first + steps - 1).time());
        return scenes;
    }

    private Scenes scenes(long first, long last) {
        var wanted = new TreeSet<Long>();
        for (Note n : options.notes()) wanted.add(n.seq());
        if (options.selected() != null) wanted.add(options.selected().seq());
        return new Scenes(trace, first, last, minor(), options.hide(), options.show(), e -> wanted.contains(e.seq()), this::isServer);
    }

    /** The leader's counts of what each follower has: they change with every answer. */
    private Set<String> minor() {
        return new TreeSet<>(options.marks().stream()
                .filter(field -> fields.values(field).stream().anyMatch(v -> v.startsWith("{"))).toList());
    }

    public Bands bands() {
        if (bands == null) bands = new Bands(trace, options.colour(), options.term(), options.valueNames());
        return bands;
    }

    /** Whether a node plays a part in the protocol; a client has none of its fields. */
    boolean isServer(NodeId node) {
        if (servers == null) {
            servers = new TreeSet<>();
            String field = options.colour() != null ? options.colour() : options.log();
            for (Event e : trace.events()) {
                boolean has = field == null || trace.changes().getOrDefault(e.seq(), Map.of()).containsKey(field);
                if (has && e.node() != null) servers.add(e.node());
            }
        }
        return servers.contains(node);
    }

    // ------------------------------------------------------------------ in words

    public String title() {
        return options.title() != null ? options.title() : StoryText.leaders(this);
    }

    /** To the millisecond: more only hides what matters. */
    String moment(long nanos) {
        return trace.isExplored() || nanos < 10_000_000 ? trace.moment(nanos) : Times.text(Math.round(nanos / 1e6) * 1_000_000);
    }

    public String subtitle() {
        return Words.both(options.subtitle(), excerpt());
    }

    /** Which steps are told; empty if all are. */
    String excerpt() {
        Scenes told = scenes();
        return shown == null ? "" : shown + ", " + moment(told.from) + " to " + moment(told.to);
    }

    boolean isExcerpt() {
        return !excerpt().isEmpty();
    }

    /** What is not drawn: {@code not drawn: 268 messages that changed nothing (134 Append, 134 Appended)}. */
    public String left() {
        if (scenes().hidden.isEmpty()) return "";
        var types = new StringJoiner(", ");
        scenes().hidden.forEach((type, n) -> types.add(Plural.number(n) + " " + type));
        int all = scenes().hidden.values().stream().mapToInt(n -> n).sum();
        String why = !options.hide().isEmpty() ? ""
                : " that changed nothing" + (minor().isEmpty() ? "" : " but " + String.join(" and ", minor()));
        return "not drawn: " + Plural.of(all, "message") + why + " (" + types + ")";
    }

    /** What a node says in this event, in the author's words; empty if it is left out. */
    String quote(Event log) {
        return Objects.requireNonNullElse(options.quotes().apply(Words.said(log.payload())), "");
    }

    String words(Log.Entry entry) {
        return Objects.requireNonNullElse(options.entries().apply(entry.words()), "");
    }

    String deed(Event e) {
        return e.kind() == Kind.LOG && !quote(e).isEmpty() ? e.node().name() + " says “" + quote(e) + "”" : Words.deed(e);
    }

    /** The description, and a hash of what is drawn. */
    public String text() {
        String drawnFields = options.colour() + " " + options.log() + " " + options.commit() + " " + options.marks()
                + String.join(" ", options.cast().casting.followed());
        return StoryText.description(this) + " data " + Hash.of(title(), subtitle(), left(), options.notes().toString(),
                String.valueOf(options.selected()), StoryText.data(this), drawnFields);
    }

    /** With as many steps as fit into {@code room} bytes; null if not even the fewest do. */
    public byte[] png(int room) {
        for (int steps = most; steps >= LEAST; steps /= 2) {
            Story story = steps == most ? this : new Story(trace, fields, options, steps);
            byte[] png = story.flipbook().png();
            if (png.length <= room) return png;
        }
        return null;
    }
}
