package distsys.judge.grade;

import distsys.run.search.FaultScript;
import distsys.see.view.Evidence.Overdue;
import distsys.trace.Event;
import distsys.trace.Trace;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A property does not hold on a run: what broke, where, what was expected and what came. Its message is the sentence a learner reads.
 */
public final class Violation extends Error {
    private static final long serialVersionUID = 1;

    private final String id, headline, detail, expected, got;
    private final transient Trace trace;
    private final transient List<Long> marked;
    private final transient List<String> properties;
    private final transient Clues clues;

    private Violation(String id, String headline, String detail, String expected, String got, Trace trace, List<Long> marked,
                      List<String> properties, Clues clues) {
        super(headline + " " + detail, null, false, false);         // no stack trace: it would name our code, not theirs
        this.id = id;
        this.headline = headline;
        this.detail = detail;
        this.expected = expected;
        this.got = got;
        this.trace = trace;
        this.marked = marked;
        this.properties = properties;
        this.clues = clues;
    }

    /**
     * {@code broken("two-inside", "Mutual exclusion broke.", "n2 entered at 14 ms while n0 was inside since 11 ms.")}.
     *
     * @param id names this kind of violation. Known mistakes and their hints are matched by it, so the sentences can be reworded freely
     */
    public static Violation broken(String id, String headline, String detail) {
        return new Violation(id, headline, detail, "", "", null, List.of(), List.of(), Clues.NONE);
    }

    /** The same with the headline as its id, for a check that has no recorded mistakes. */
    public static Violation broken(String headline, String detail) {
        return broken(headline, headline, detail);
    }

    /** What the property asks for, and what came instead. */
    public Violation expected(Object expected, Object got) {
        return new Violation(id, headline, detail, String.valueOf(expected), String.valueOf(got), trace, marked, properties, clues);
    }

    /**
     * Names the properties (their methods) whose rules this breaks, for code that other properties run as well. Those others still lose
     * their points, but if a named one fails too, the report says that they could not be judged.
     */
    public Violation against(String... properties) {
        return new Violation(id, headline, detail, expected, got, trace, marked, List.of(properties), clues);
    }

    /** Whether it breaks no rule of {@code property}, but one of another that has failed. */
    boolean belongsElsewhere(String property, List<String> failed) {
        return !properties.contains(property) && properties.stream().anyMatch(failed::contains);
    }

    /** The same, with one more sentence. */
    Violation adding(String sentence) {
        String longer = detail + (detail.contains("\n") ? "\n" : " ") + sentence;
        return new Violation(id, headline, longer, expected, got, trace, marked, properties, clues);
    }

    /** The run, and the events the sentence speaks of. */
    public Violation in(Trace trace, Event... marked) {
        return new Violation(id, headline, detail, expected, got, trace, Stream.of(marked).map(Event::seq).toList(), properties,
                clues.withRest(List.of()));
    }

    /** The run up to the last of these events: for safety nothing that comes later matters. */
    public Violation upTo(Trace trace, Event... marked) {
        long last = Stream.of(marked).mapToLong(Event::seq).max().orElseThrow();
        var events = trace.events().stream().filter(e -> e.seq() <= last).toList();
        var changes = new TreeMap<>(trace.changes());
        changes.tailMap(last, false).clear();
        List<Event> rest = trace.events().subList(events.size(), trace.events().size());
        return in(new Trace(trace.settings(), trace.nodes(), events, changes, trace.clocks(), trace.digest(), events.size()), marked)
                .with(clues.withRest(rest));
    }

    /** How the run begins, so many events of it: where a run does not end, more says nothing new. */
    public Violation beginning(Trace trace, int events) {
        return upTo(trace, trace.events().get(Math.min(events, trace.events().size()) - 1));
    }

    /**
     * Puts the step with this event into the failure's story.
     *
     * <p>The more events you name, the fewer are guessed; from five on, only faults are added. The picture repeats a short remark.
     *
     * @param event  is ignored if null, so a search that has found nothing needs no special case
     * @param remark a sentence on why it matters, which must be true for any answer; may be empty
     */
    public Violation because(Event event, String remark) {
        return event == null ? this : with(clues.withEvent(event.seq(), remark));
    }

    /**
     * The same for the table of calls, which ends with the last that is named. {@code call} is from {@link Trial#lastCall}.
     *
     * <p>A check that calls the answer directly, without a run, gets this table instead of a story. It shows the last call and those that
     * prepared it, with their results and what they changed. Only the last 300 calls are recorded, and a change beyond the first 4,000
     * characters of a field is missed.
     */
    public Violation becauseOfCall(long call, String remark) {
        return with(clues.withCall(call, remark));
    }

    /**
     * A deadline was missed. The story shows what the answer did in this stretch, and ends with it.
     *
     * @param from    in nanoseconds, as is {@code until}
     * @param missing completes "From 1 s to 2 s, …", as in {@code no server was promoted}
     */
    public Violation overdue(long from, long until, String missing) {
        return with(clues.withOverdue(new Overdue(from, until, missing)));
    }

    Violation foundBy(FaultScript script) {
        return with(clues.withScript(script));
    }

    private Violation with(Clues more) {
        return new Violation(id, headline, detail, expected, got, trace, marked, properties, more);
    }

    Clues clues() {
        return clues;
    }

    /** Its kind, whatever its wording. */
    public String id() {
        return id;
    }

    /** The name of the breach, a short sentence. */
    public String headline() {
        return headline;
    }

    /** Who, when, what. */
    public String detail() {
        return detail;
    }

    /** What the property asks for; empty if the detail says it all. */
    public String expected() {
        return expected;
    }

    /** What came instead; empty if the detail says it all. */
    public String got() {
        return got;
    }

    /** The run; null if none was needed. */
    public Trace trace() {
        return trace;
    }

    /** Numbers of the events the sentence speaks of. */
    public List<Long> marked() {
        return marked;
    }

    /** How much there is to read: what the shortest run is shortest by. */
    long weight() {
        return trace == null ? 0 : trace.total();
    }
}
