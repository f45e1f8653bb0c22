package distsys.judge.grade;

import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.run.search.FaultSource;
import distsys.run.sim.Controls;
import distsys.run.sim.Simulation;
import distsys.run.sim.Steering;
import distsys.see.Shown;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * One run of a property: a seed, a size, a length, and the learner's class.
 *
 * @param <T> what the learner's class is
 */
public final class Trial<T> {

    private static final long CHECK = 0xC4EC;
    /** Far more than a right answer needs; a node that never stops sending reaches it soon. */
    private static final long EVENTS = 20_000;
    /** Of a message so many characters are told. */
    private static final int LONGEST = 200;

    private final Subject<T> subject;
    private final Map<String, Integer> coverage;
    private final Map<Object, Object> shared;
    private final long seed;
    private final int size, length;
    private final boolean shown;
    private final Set<String> seen = new HashSet<>();
    private boolean acted, tested, showsLast, excusesUnwritten;
    private long digest, events;
    /** Null unless a learner is touching this run. */
    private Tap tap;
    /** Null unless this is one run of a {@link Search}. */
    private SearchedRun searched;
    private boolean failsInSearch;

    Trial(Subject<T> subject, Map<Object, Object> shared, Map<String, Integer> coverage, long seed, int size, int length, boolean shown) {
        this.subject = subject;
        this.shared = shared;
        this.coverage = coverage;
        this.seed = seed;
        this.size = size;
        this.length = length;
        this.shown = shown;
        subject.begin();
    }

    Trial<T> through(Tap changing) {
        tap = changing;
        return this;
    }

    /** See {@link Unwritten}. */
    Trial<T> excusing(boolean unwritten) {
        excusesUnwritten = unwritten;
        return this;
    }

    /** A trial for one run of a search, which is not shown. */
    Trial<T> within(FaultSource faults) {
        return within(faults, false);
    }

    /** The same for the run that takes this trial's place in a report. */
    Trial<T> shownWithin(FaultSource faults) {
        return within(faults, true).through(tap);
    }

    private Trial<T> within(FaultSource faults, boolean isShown) {
        var one = new Trial<>(subject, new HashMap<>(), new HashMap<>(), faults.seed(), size, length, isShown).excusing(excusesUnwritten);
        one.searched = new SearchedRun(faults);
        return one;
    }

    /** The runs of that trial count as this one's. */
    void count(Trial<T> part) {
        digest = Keyed.mix(digest + part.digest);
        events += part.events;
    }

    /** Of every draw in this run. */
    public long seed() {
        return seed;
    }

    /** How many nodes. */
    public int size() {
        return size;
    }

    /** How much each node does; what is counted is the property's business. */
    public int length() {
        return length;
    }

    /**
     * A new object of the learner's class. Only its calls are the learner's; what else throws is ours.
     *
     * <p>Each object iterates over {@code Set.of} and {@code Map.of} in a different order, as it would in another JVM. Compare two to catch
     * an answer that depends on that order. This covers cells and submissions, but neither mutants nor the order of identity hashes.
     */
    public T make(Object... arguments) {
        T made = subject.make(arguments);
        return excusesUnwritten ? Unwritten.doingNothing(made) : made;
    }

    /** Makes the learner's node, for the simulator, with these arguments to its constructor. */
    public Supplier<Node<?>> nodes(Object... arguments) {
        if (!subject.isNode()) throw new IllegalStateException("the exercise does not ask for a node");
        return () -> subject.node(arguments);
    }

    /**
     * What {@code make} gives, made once and shared by all properties of this run: they judge the same trace. {@code key} tells apart
     * what one run is asked for.
     */
    @SuppressWarnings("unchecked")
    public <R> R once(Object key, Supplier<R> make) {
        if (shown) return make.get();
        Object place = List.of(seed, size, length, key);
        // Not computeIfAbsent: what is made may ask for something else.
        if (!shared.containsKey(place)) shared.put(place, made(make));
        if (shared.get(place) instanceof Error fails) throw fails;
        return (R) shared.get(place);
    }

    private static Object made(Supplier<?> make) {
        try {
            return make.get();
        } catch (Violation | LearnersFault fails) {
            return fails;
        }
    }

    /** Draws for the check itself; {@code purpose} tells its streams apart. */
    public Keyed draws(long purpose) {
        return Keyed.stream(seed, CHECK, purpose);
    }

    /** Draws parameters whose extremes must be tried. */
    public Ranges ranges() {
        return new Ranges(seed);
    }

    /** A calm network under this run's seed. */
    public Settings settings() {
        // Reading the nodes' fields after each event is most of a small run's cost: only the run that is shown needs them.
        return Settings.DEFAULT.withSeed(seed).withEvents(EVENTS).withKeep(Settings.KEEP, shown).withStrict(true);
    }

    /**
     * In the scenario of a {@link Search}: the next run gets faults from this model, besides those of its settings. It goes on until they
     * have ended and the model's time for recovery is up, whatever its settings say.
     *
     * @throws IllegalStateException anywhere else
     */
    public Trial<T> underFaults(FaultModel model) {
        searched().model = model;
        return this;
    }

    /**
     * That run ends early, which leaves more steps for other runs, if its faults have ended and {@code hasRecovered} was true of the latest
     * event of this kind. It sees each of them once, in order, from the start of the run.
     */
    public Trial<T> endingWhen(Kind kind, Predicate<Event> hasRecovered) {
        searched().watched = kind;
        searched().hasRecovered = hasRecovered;
        return this;
    }

    /** When that run's last fault ends. During the run, it is more than a century until that is known. */
    public Duration healed() {
        return Duration.ofNanos(searched().source.healed());
    }

    /** After that run: the faults that the search added to it. */
    public List<Fault> faults() {
        return searched().source.script().plan();
    }

    /** Whether the search crashes this node for good. That is known as soon as {@link #healed} is. */
    public boolean isDead(int node) {
        return searched().source.dead().contains(node);
    }

    SearchedRun searched() {
        if (searched == null) throw new IllegalStateException("only the scenario of Exercise.search() gets faults from the search");
        return searched;
    }

    /** Runs {@link #size()} nodes. A failure of the learner's code ends it as the learner's, with the trace; any other as ours. */
    public <N extends Node<?>> Outcome<N> run(Settings settings, Supplier<? extends N> factory) {
        return run(settings, java.util.Collections.nCopies(size, factory));
    }

    /** Runs these nodes. */
    public <N extends Node<?>> Outcome<N> run(Settings settings, List<? extends Supplier<? extends N>> factories) {
        return run(factories.size(), settings, factories);
    }

    /** Runs these nodes, of which the first {@code members} see each other; the others are about them, such as clients of the check. */
    public <N extends Node<?>> Outcome<N> run(int members, Settings settings, List<? extends Supplier<? extends N>> factories) {
        return run(members, settings, factories, null);
    }

    /**
     * The same, with faults that depend on what happens.
     *
     * @param nemesis is called before every event, and returns whether the run is over; null for none
     */
    public <N extends Node<?>> Outcome<N> run(int members, Settings settings, List<? extends Supplier<? extends N>> factories,
                                              Predicate<Steering> nemesis) {
        var ids = new ArrayList<NodeId>();
        boolean alone = factories.size() == members + 1;
        for (int i = 0; i < factories.size(); i++) {
            ids.add(i < members ? NodeId.of(i) : new NodeId(i, alone ? "client" : "c" + (i - members)));
        }
        return run(members, settings.withClients(IntStream.range(members, ids.size()).boxed().toList()), ids, factories, nemesis);
    }

    /** The same, if the check names the nodes. Each id has its place in the list as its index. */
    public <N extends Node<?>> Outcome<N> run(int members, Settings settings, List<NodeId> ids,
                                              List<? extends Supplier<? extends N>> factories, Predicate<Steering> nemesis) {
        boolean isSearched = searched != null && searched.isNext();
        Settings planned = isSearched ? searched.applyTo(settings) : settings;
        Settings changed = tap == null ? planned : tap.before(planned);
        Simulation<N> simulation = nemesis == null ? Simulation.among(members, ids.size(), changed, ids, factories, () -> false)
                : Steering.simulation(members, changed, ids, factories, nemesis);
        var controls = new Controls(simulation);
        controls.findTypesBy(subject::typeOf);
        if (excusesUnwritten) controls.excuse(Unwritten::is);
        if (isSearched) searched.attach(controls); else controls.deferText();
        if (tap != null) tap.during(simulation);
        Outcome<N> outcome = simulation.run();
        Trace readable = subject.readable(outcome.trace());
        if (tap != null) tap.after(readable);
        try {
            return judged(outcome, readable);
        } catch (LearnersFault fault) {
            if (!isSearched || !searched.keepsFault || fault.isHopeless()) throw fault;
            searched.fault = fault;
            return outcome.with(readable.asFarAsKept(), outcome.nodes());
        }
    }

    /** What came of a run that somebody else made, of {@link #nodes}: as {@link #run(Settings, List)} would give it. */
    public <N extends Node<?>> Outcome<N> judged(Outcome<N> raw) {
        return judged(raw, subject.readable(raw.trace()));
    }

    private <N extends Node<?>> Outcome<N> judged(Outcome<N> raw, Trace readable) {
        subject.simulationEnded();
        // A chatty answer can overflow the trace. It is judged by the part that was kept: a refusal would look like a fault of ours.
        Trace kept = readable.asFarAsKept();
        if (tap != null) tap.saw(kept, showsLast);
        var outcome = new Outcome<N>(kept, raw.nodes(), raw.ending(), raw.failure(), raw.handled(), raw.sent(),
                raw.delivered(), raw.lost(), raw.series(), raw.end());
        digest = Keyed.mix(digest + outcome.trace().digest());
        events += outcome.trace().total();
        Outcome.Failure failure = outcome.failure();
        if (failure == null) return outcome;
        // An answer in another process has a heap of its own, so this one is ours.
        if (failure.cause() instanceof OutOfMemoryError full && !(subject instanceof LocalSubject)) throw full;
        if (failure.cause() instanceof LearnersFault fault) throw fault.in(outcome.trace(), failure.node(), raw.end());
        // A node of the check may look at what the learner's object gave it, and find it wrong on the spot.
        if (failure.cause() instanceof Violation found) throw found.in(outcome.trace());
        N failed = outcome.nodes().get(failure.node().index());
        if (subject.isNode() && (failed == null || subject.isLearners(failed))) {
            LearnersFault fault = LearnersFault.inHandler(failure);
            // The run on which a shared field was noticed shows nothing of it.
            throw fault.reason() == LearnersFault.Reason.SHARED ? fault : fault.in(outcome.trace(), failure.node(), raw.end());
        }
        Event heard = failure.cause() == null ? null : fromLearners(failure, outcome);
        if (heard != null) throw notUnderstood(heard, outcome.trace());
        throw new CheckNodeFailed(failure.sentence(), failure.cause(), outcome.trace());
    }

    /** The message at which one of our nodes failed, if the learner's node sent it; else null. */
    private Event fromLearners(Outcome.Failure failure, Outcome<?> outcome) {
        if (!subject.isNode() || !outcome.trace().has(failure.event())) return null;
        Event heard = outcome.trace().event(failure.event());
        boolean theirs = heard.kind() == Kind.DELIVER && subject.isLearners((Node<?>) outcome.nodes().get(heard.from().index()));
        return theirs ? heard : null;
    }

    private static Violation notUnderstood(Event heard, Trace trace) {
        String message = heard.payload().length() <= LONGEST ? heard.payload() : heard.payload().substring(0, LONGEST) + " …";
        return Violation.broken("A message is not understood.", "Your node " + heard.from() + " sent " + message + " to " + heard.to()
                + ", which does not understand it; it came at " + Times.text(heard.time()) + ".")
                .expected("a message of those that the lesson names", message).upTo(trace, heard);
    }

    /** Tells the traces of this run from any others. */
    long digest() {
        return digest;
    }

    /** How much was simulated for it. */
    long events() {
        return events;
    }

    /** In this run the answer did something that the property judges: {@link Trials#ifNever}. */
    public void acted() {
        acted = true;
    }

    /** This run put the property to the test: {@link Trials#untestedIf}. */
    public void tested() {
        tested = true;
    }

    /** If the property holds, the learner sees this trial's last simulation instead of its first. Call it before that simulation. */
    public void showLast() {
        showsLast = true;
    }

    /** Gives a stage's check that simulates nothing a picture, whether it passes or fails. Only the last is drawn; null clears it. */
    public void illustrate(Supplier<Shown> picture) {
        if (tap != null) tap.illustrate(picture);
    }

    /** Whether this trial is a repeat for display. An illustration cannot call the answer, so a check prepares it only then. */
    public boolean isIllustrated() {
        return tap != null;
    }

    /**
     * The text of a field of the object that {@link #make} has last made, for a stage whose task names that field. It is empty if there is
     * none, and for a submission in another process, so no points may depend on it.
     */
    public String field(String name) {
        return subject instanceof LocalSubject<T> local ? local.field(name) : "";
    }

    /**
     * Whether the answer is marked {@link distsys.model.FromThePaper}, so that a story must not refer to the lesson's rules or design. It
     * is false for a submission in another process, so no points may depend on it.
     */
    public boolean isFromThePaper() {
        return subject instanceof LocalSubject<T> local && local.isFromThePaper();
    }

    /** Identifies the latest call to the answer, for {@link Violation#becauseOfCall}. */
    public long lastCall() {
        return tap == null ? 0 : tap.subject.calls();
    }

    boolean isShown() {
        return shown;
    }

    /** The failure that this trial is about to throw comes from the search. */
    void failsInSearch() {
        failsInSearch = true;
    }

    boolean hasFailedInSearch() {
        return failsInSearch;
    }

    boolean wasTested() {
        return tested;
    }

    boolean hasActed() {
        return acted;
    }

    /** Counts that this run shows {@code what}: contention, a crash, a loss. References must show all of it. */
    public void saw(String what) {
        if (seen.add(what)) coverage.merge(what, 1, Integer::sum);
    }
}
