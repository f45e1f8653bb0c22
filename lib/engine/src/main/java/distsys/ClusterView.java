package distsys;

import distsys.model.Copyable;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.results.OwnCode;
import distsys.run.tape.Replay;
import distsys.running.DeferredFaults;
import distsys.see.Shown;
import distsys.see.touch.ChangeableView;
import distsys.see.touch.Experiment;
import distsys.see.view.Description;
import distsys.see.view.Description.Rule;
import distsys.see.view.Extras;
import distsys.see.view.MessagePattern;
import distsys.see.view.Template;
import distsys.see.view.View;
import distsys.see.view.Vocabulary;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The cluster itself: nodes in place, messages in flight, each node's state on a card, and one sentence per step. Standing still, it is an
 * architecture diagram. It needs no description, because it guesses one from the nodes' fields; each method replaces a guess and gives a
 * new view: {@code run.view().colour("role").badge("term {term}").row("voted for", "votedFor")}.
 *
 * <p>Nodes are given by name, or by the name of their class. A method throws
 * {@link IllegalArgumentException}, with one sentence, if it is given a misspelled field, message
 * or node.
 *
 * <p><b>Guesses.</b> An enum or a flag gives a node its colour, a term or ballot is the badge, a
 * growing list is the log, and up to four fields that change are the table. A record gets a line
 * for each of its fields, such as {@code attempt.ticket}, as long as six lines are enough. A
 * message that a timer repeats to no effect is {@linkplain #routine routine}.
 *
 * <p><b>A pattern</b> chooses messages or timers by their type, followed by any text that they must
 * contain: {@code "Vote granted=true"}, or {@code "AppendEntries entries=[]"}.
 *
 * <p><b>A template</b> is a field's name, or words with fields in braces. On a card the fields are
 * the node's, and in a label or a note they are the message's.
 *
 * <ul>
 *   <li><code>{vote.ballot.round}</code> is a part of a record, or the value for a key of a map.
 *   <li><code>{disk.vote}</code> is what the disk holds under the key {@code vote}. It is framed
 *       with dashes until it has been synced.
 *   <li><code>{log.size}</code>, <code>{log.first}</code> and <code>{log.last}</code> are the size
 *       and the ends of a collection.
 *   <li><code>{beliefs.keys}</code> are a map's keys, and <code>{beliefs.keys(DEAD)}</code> are
 *       those whose value contains {@code DEAD}.
 *   <li><code>{prepared?ready}</code> writes a word in place of the value. In
 *       <code>{commit?commit:abort}</code>, the second word is for {@code false}.
 *   <li><code>{leader} | no leader</code> is the first alternative in which no value is null or
 *       empty.
 * </ul>
 *
 * <p><b>The diagram</b> shows the {@link #request} that you name. Otherwise it shows what led to a
 * violation, or else the beginning of the run, which is the first request if a client speaks first.
 * If that would miss the first mark, it shows what led to the mark. If it would miss the first
 * crash, pause or partition, it starts there. A partition is drawn unless it began after one of the
 * arrows crossed it. On a phone, the arrows show only their numbers if there are more than three.
 * Readers who prefer reduced motion get the diagram in place of the animation.
 *
 * <p><b>Limits.</b> A view has room for 100 nodes, and for cards up to 12. It shows as many events
 * as fit into an output, and never more than 20,000. A trace that was saved without its details has
 * rings only for the timers that fired.
 */
public final class ClusterView extends Copyable<ClusterView> implements Shown {

    private final Trace trace;
    private final Vocabulary vocabulary;
    private Experiment experiment;
    /** Null if there is no code to show; {@code whyNoCode} then has the reason. */
    private Replay replay;
    private String whyNoCode = OwnCode.NOT_REPEATABLE;
    private boolean opensWithCode;
    private String java, title, subtitle;
    private Template colour, badge;
    private Description.LogStrip log;
    private List<Description.Row> rows;
    private List<Rule> labels = List.of(), notes = List.of();
    private List<MessagePattern> routine = List.of(), bulk = List.of(), timers;
    private List<List<String>> tiers = List.of();
    private Map<String, List<String>> regions = Map.of();
    private Map<String, String> roles = Map.of();
    private List<String> clients = List.of();
    private List<Description.Mark> marks = List.of();
    private long from, to = Long.MAX_VALUE;
    private MessagePattern request, until;
    private int nth = 1;
    private Predicate<Event> opening;
    private boolean still;
    private Extras extras = Extras.NONE;
    private View view;

    /** @param nodes whose classes declare messages that this run may not have sent */
    ClusterView(Trace trace, List<? extends Node<?>> nodes) {
        this.trace = trace;
        vocabulary = new Vocabulary(trace, declared(nodes));
    }

    /** The names of the classes that these nodes declare. */
    static Set<String> declared(List<? extends Node<?>> nodes) {
        Set<String> declared = new TreeSet<>();
        nodes.stream().filter(node -> node != null).map(Object::getClass).distinct()
                .flatMap(type -> Stream.<Class<?>>iterate(type, above -> above != Node.class, Class::getSuperclass))
                .forEach(type -> Stream.of(type.getDeclaredClasses()).map(Canon::name).forEach(declared::add));
        return declared;
    }

    /** @param calls those that lead from what has {@code view()} to the run */
    ClusterView changeable(Experiment how, String calls) {
        return with(v -> {
            v.experiment = how;
            v.java = calls;
        });
    }

    /** @param again makes the run once more */
    ClusterView repeatable(boolean hasSource, Runnable again) {
        return with(v -> {
            v.replay = hasSource ? Replay.of(trace, again) : null;
            v.whyNoCode = OwnCode.whyNoSource();
        });
    }

    /** For an engine whose runs come from elsewhere: {@code again} makes this trace once more, so that {@link #debug} works. */
    public ClusterView replayedBy(Runnable again) {
        return repeatable(true, again);
    }

    /** Whether {@link #debug} works. */
    boolean hasCode() {
        return replay != null;
    }

    ClusterView withoutCode() {
        return with(v -> {
            v.replay = null;
            v.opensWithCode = false;
        });
    }

    /** Opens at the step that sent the first message whose delivery passes the test, unless an opening has been chosen. */
    ClusterView atSenderOf(Predicate<Event> delivery) {
        if (opening != null) return this;
        return trace.events().stream().filter(delivery).findFirst().map(found -> at(e -> e.seq() == found.cause())).orElse(this);
    }

    /** If nothing says where the run went wrong, the debugger shows these words and opens at the last step that ran a line. */
    ClusterView failing(String words) {
        boolean hasPlace = opening != null || marks.stream().anyMatch(Description.Mark::violation)
                || !trace.keptOfKind(Kind.FAIL).isEmpty();
        return hasPlace ? this : violation(_ -> false, words);
    }

    @Override protected void clearCaches() {
        view = null;
    }

    /** The finding. It gives way to a neutral title when a reader changes the run. */
    public ClusterView title(String finding) {
        return with(v -> v.title = finding);
    }

    /** What was run. */
    public ClusterView subtitle(String text) {
        return with(v -> v.subtitle = text);
    }

    /** The field, or template, whose value colours a node and heads its card: {@code colour("role")}. */
    public ClusterView colour(String field) {
        return with(v -> v.colour = field(field));
    }

    /** A few words in the corner of each card: {@code badge("term {term}")}. */
    public ClusterView badge(String template) {
        return with(v -> v.badge = field(template));
    }

    /** Adds a line to the cards of the nodes that have this field, in place of the guessed lines: {@code row("voted for", "votedFor")}. */
    public ClusterView row(String label, String template) {
        return with(v -> v.rows = and(rows == null ? List.of() : rows, new Description.Row(label, field(template))));
    }

    /** The same for fields that are their own labels; with none, cards have no lines. */
    public ClusterView rows(String... fields) {
        ClusterView all = with(v -> v.rows = rows == null ? List.of() : rows);
        for (String field : fields) all = all.row(field, field);
        return all;
    }

    /** Draws this list as a strip of cells, coloured by term if its entries have one. */
    public ClusterView log(String field) {
        return log(field, null, null);
    }

    /**
     * The same, with more said: {@code log("log", "{key}={value}", "commitIndex")}.
     *
     * @param cell      a template for an entry; null to guess
     * @param committed the field with the number of entries that the node knows to be committed, after which cells are dashed; null to
     *                  guess
     */
    public ClusterView log(String field, String cell, String committed) {
        Template list = Template.ofField(field);
        return with(v -> v.log = vocabulary.log(new Description.LogStrip(list, cell == null ? null : Template.ofField(cell),
                committed == null ? null : field(committed))));
    }

    /** What these messages are called: {@code label("Vote granted=true", "yes")}. The first label that matches is used. */
    public ClusterView label(String messages, String template) {
        return with(v -> v.labels = and(labels, rule(messages, template)));
    }

    /** The sentence for these messages in the diagram: {@code note("Prepare", "The coordinator asks for votes.")}. */
    public ClusterView note(String messages, String sentence) {
        return with(v -> v.notes = and(notes, rule(messages, sentence)));
    }

    /** Draws these messages as dots, and leaves them out of the diagram: {@code routine("Heartbeat")}. So are the replies to them. */
    public ClusterView routine(String... messages) {
        return with(v -> v.routine = DeferredFaults.both(routine, patterns(messages)));
    }

    /** Draws these messages, which carry the data, as thick arrows. */
    public ClusterView data(String... messages) {
        return with(v -> v.bulk = DeferredFaults.both(bulk, patterns(messages)));
    }

    /** Only these timers get a ring; otherwise all timers of servers do. */
    public ClusterView timers(String... types) {
        return with(v -> v.timers = patterns(types));
    }

    /**
     * Places nodes in tiers instead of a ring. Each tier lists names of nodes or of classes: {@code tiers("app master",
     * "Chunkserver")}.
     */
    public ClusterView tiers(String... nodes) {
        return with(v -> v.tiers = Arrays.stream(nodes).map(vocabulary::nodes).toList());
    }

    /** Places these nodes together, on a named ground: {@code region("Europe", "A B")}. */
    public ClusterView region(String name, String nodes) {
        return with(v -> v.regions = and(regions, name, vocabulary.nodes(nodes)));
    }

    /** What these nodes are called while their state has no name: {@code role("P Q", "proposer")}. */
    public ClusterView role(String nodes, String role) {
        return with(v -> vocabulary.nodes(nodes).forEach(node -> v.roles = and(v.roles, node, role)));
    }

    /** Which nodes are clients, which are square and stand apart. */
    public ClusterView clients(String nodes) {
        return with(v -> v.clients = vocabulary.nodes(nodes));
    }

    /** Shows only this part of the run. */
    public ClusterView between(Duration begin, Duration end) {
        if (begin.compareTo(end) >= 0) throw new IllegalArgumentException("between(from, to) needs a beginning that is before its end");
        return with(v -> {
            v.from = begin.toNanos();
            v.to = end.toNanos();
        });
    }

    /** The diagram shows the first of these messages and what follows from it. */
    public ClusterView request(String messages) {
        return request(messages, 1);
    }

    /**
     * The same for a later one, counted from 1; -1 for the last. A broadcast counts once. Requests
     * are counted within the part of the run that is shown.
     */
    public ClusterView request(String messages, int which) {
        if (which < 1 && which != -1) throw new IllegalArgumentException("requests are counted from 1, and -1 is the last; got " + which);
        return with(v -> {
            v.request = pattern(messages);
            v.nth = which;
        });
    }

    /** The diagram ends when one of these messages arrives. */
    public ClusterView until(String messages) {
        return with(v -> v.until = pattern(messages));
    }

    /** The animation opens where the first of these messages is sent, or such a timer fires. */
    public ClusterView at(String messages) {
        MessagePattern pattern = pattern(messages);
        return at(e -> pattern.matches(e.payload()));
    }

    /** The animation opens at the first event that passes this test: {@code at(e -> e.kind() == Kind.CRASH)}. */
    public ClusterView at(Predicate<Event> event) {
        return with(v -> v.opening = event);
    }

    /** Adds these words to the caption of the first event that passes the test. */
    public ClusterView mark(Predicate<Event> event, String words) {
        return with(v -> v.marks = and(marks, new Description.Mark(event, words, false)));
    }

    /** The same in red, for something that must not happen. The animation opens there, and the diagram shows what led to it. */
    public ClusterView violation(Predicate<Event> event, String words) {
        return with(v -> v.marks = and(marks, new Description.Mark(event, words, true)));
    }

    /** Colours the messages, values and entries that contain one of these words, as {@link distsys.see.SpaceTime#follow} does. */
    public ClusterView follow(String... values) {
        return adding(extras.following(values));
    }

    /** Draws these nodes, or followed values, as another thing, as {@link distsys.see.SpaceTime#icon} does. */
    public ClusterView icon(String names, String icon) {
        return adding(extras.with(extras.hints().withIcon(names, icon, trace.nodes().stream().map(NodeId::name).toList())));
    }

    ClusterView adding(Extras other) {
        return with(v -> v.extras = other);
    }

    /** Opens as the architecture diagram; Play starts the animation. */
    public ClusterView diagram() {
        return with(v -> v.still = true);
    }

    /**
     * Opens with the code beside the cluster: the lines that ran in each step, with their values. The output and its {@link #page} then
     * contain the source, and need no kernel.
     *
     * @throws IllegalStateException if this is a live run or a bare trace, or if the source of its nodes is not known
     */
    public ClusterView debug() {
        if (!hasCode()) throw new IllegalStateException(whyNoCode);
        return with(v -> {
            v.opensWithCode = true;
            v.still = false;
        });
    }

    private Template field(String template) {
        return vocabulary.fields(Template.ofField(template));
    }

    private MessagePattern pattern(String messages) {
        return vocabulary.messages(MessagePattern.of(messages));
    }

    private List<MessagePattern> patterns(String... messages) {
        return Arrays.stream(messages).map(this::pattern).toList();
    }

    private Rule rule(String messages, String template) {
        return vocabulary.rule(new Rule(MessagePattern.of(messages), Template.of(template)));
    }

    private static <T> List<T> and(List<T> some, T one) {
        return DeferredFaults.both(some, List.of(one));
    }

    static <T> Map<String, T> and(Map<String, T> some, String name, T one) {
        var all = new LinkedHashMap<>(some);
        all.put(name, one);
        return all;
    }

    private View view() {
        if (view == null) {
            view = new View(trace, new Description(title, subtitle, new Description.Cards(colour, badge, log, rows),
                    new Description.Messages(labels, notes, routine, bulk, timers), new Description.Places(tiers, regions, clients, roles),
                    new Description.Focus(from, to, request, nth, until, opening, still), marks), extras);
            if (hasCode()) view = opensWithCode ? view.debugging(replay) : view.offering(replay);
        }
        return view;
    }

    /** A page that needs nothing else, to be saved as a file. It plays, but cannot change the run. */
    public String page() {
        return view().page();
    }

    @Override public String text() {
        return view().text();
    }

    @Override public String html() {
        if (experiment == null && (opensWithCode || !hasCode()) || !view().refusal().isEmpty()) return view().html();
        return new ChangeableView(view(), experiment, java).offer(text());
    }

    /** The diagram; null if there is nothing to draw. */
    @Override public byte[] png() {
        return view().png();
    }

    @Override public String toString() {
        return text();
    }
}
