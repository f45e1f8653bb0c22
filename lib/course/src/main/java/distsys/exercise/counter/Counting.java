package distsys.exercise.counter;

import distsys.algo.counter.Store;
import distsys.exercise.Eventually;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One store and some clients under test that share its number; read off the trace: what was added, lost, refused. */
final class Counting {

    /** A write that put back an old count, and the write before it, which may be null. */
    record Loss(Event event, Event previous, NodeId client, int was, int wrote) {}

    /** Runs that do not end on their own are cut here; those that do take a tenth of it. */
    private static final long EVENTS = 6_000;
    /** A client may go on a little after its last addition: the response was lost. After so many steps it will not end. */
    private static final int STEPS_TO_SEE = 12;
    /** After the last new request so many alarms are worth looking at. */
    private static final int ALARMS_TO_SHOW = 2;
    private static final Distribution LATENCY = Distribution.exponential(Duration.ofMillis(1), Duration.ofMillis(10));

    private final Outcome<Node<?>> outcome;
    private final int each;
    /** When the faults of a search ended; null in any other run. */
    private final Duration healed;
    /** By client, how many additions the store has made for it. */
    private final Map<NodeId, Integer> made = new TreeMap<>();
    private final Map<NodeId, Integer> tickets = new TreeMap<>();
    private int number;
    private Event lastWrite;
    private Loss lost;
    private Event tooMany, restless;
    /** The last thing that the store was asked for the first time, and an alarm some time after it. */
    private Event latest, inVain;
    private int stepsSinceDone, firedSinceLatest;
    private int refused, responsesLost;
    private boolean duplicated;

    private Counting(Outcome<Node<?>> outcome, int each, Duration healed) {
        this.outcome = outcome;
        this.healed = healed;
        this.each = each;
        trace().nodes().stream().skip(1).forEach(client -> made.put(client, 0));
        replay();
    }

    static Counting of(Trial<Node<?>> trial, Settings settings) {
        return of(trial, settings.withEvents(EVENTS), trial.size(), trial.length());
    }

    /** So many clients with so many additions each, whatever the size of the trial. */
    static Counting of(Trial<Node<?>> trial, Settings settings, int clients, int each) {
        return on(trial, settings.withLatency(LATENCY), clients, each);
    }

    /** The same, but the latency is that of {@code network}. */
    static Counting on(Trial<Node<?>> trial, Settings network, int clients, int each) {
        return new Counting(trial.run(network, nodes(trial, clients, each)), each, null);
    }

    /** A run of the fault search. */
    static Counting searched(Trial<Node<?>> trial) {
        Draws draws = trial.draws(2);
        int clients = 1 + draws.nextInt(3), each = 1 + draws.nextInt(8);
        trial.underFaults(Eventually.among(IntStream.rangeClosed(0, clients).boxed().toList()));
        Outcome<Node<?>> outcome = trial.run(trial.settings().withEvents(EVENTS).withLatency(LATENCY), nodes(trial, clients, each));
        return new Counting(outcome, each, trial.healed());
    }

    private static List<Supplier<? extends Node<?>>> nodes(Trial<Node<?>> trial, int clients, int each) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(Store::new);
        for (int i = 0; i < clients; i++) nodes.add(trial.nodes(each));
        return nodes;
    }

    /** The number as the store's own steps change it. */
    private void replay() {
        var arrived = new HashSet<Long>();
        for (Event e : trace().events()) {
            boolean atStore = e.node() != null && e.node().index() == 0;
            if (e.kind() == Kind.DELIVER && !arrived.add(e.cause())) duplicated = true;
            if (e.kind() == Kind.DROP && !atStore) responsesLost++;
            if (atStore && e.kind() == Kind.DELIVER && e.type().equals("Write")) wrote(e, (int) e.message().number("value"));
            if (atStore && e.kind() == Kind.SEND && e.type().equals("CasDone")) compared(e, e.message());
            if (atStore) continue;
            if (e.kind() == Kind.FIRE && ++firedSinceLatest == ALARMS_TO_SHOW) inVain = e;
            boolean acts = e.kind() == Kind.FIRE || e.kind() == Kind.SEND;
            if (acts && isComplete(number) && ++stepsSinceDone == STEPS_TO_SEE) restless = e;
        }
    }

    private void wrote(Event write, int value) {
        goesOn(write);
        boolean again = lastWrite != null && lastWrite.from().equals(write.from()) && value == number;     // a duplicate changes nothing
        if (again) return;
        if (value > number) add(write.from(), 1, write);
        else if (lost == null) lost = new Loss(write, lastWrite, write.from(), number, value);
        lastWrite = write;
        number = value;
    }

    private void compared(Event answer, MessageText done) {
        int ticket = (int) done.number("ticket"), value = (int) done.number("value");
        Integer before = tickets.put(answer.to(), ticket);
        if (before != null && before == ticket) return;                                     // the store repeats its response
        goesOn(answer);
        if (done.text("set").equals("false")) {
            refused++;
            return;
        }
        int added = value - number;
        number = value;
        add(answer.to(), added, answer);
    }

    private void add(NodeId client, int added, Event step) {
        if (made.merge(client, added, Integer::sum) > each && tooMany == null) tooMany = step;
    }

    private void goesOn(Event asked) {
        latest = asked;
        firedSinceLatest = 0;
        inVain = null;
    }

    private boolean isComplete(int number) {
        return number >= wanted() && made.values().stream().allMatch(n -> n >= each);
    }

    Trace trace() {
        return outcome.trace();
    }

    /** How many additions each client was to make. */
    int each() {
        return each;
    }

    /** How many additions all clients together were to make. */
    int wanted() {
        return each * made.size();
    }

    /** How many additions the store has made for this client. */
    int made(NodeId client) {
        return made.get(client);
    }

    /** The first client that added too much, or else the one for which the store has made the fewest additions. */
    NodeId culprit() {
        if (tooMany != null) return tooMany.kind() == Kind.SEND ? tooMany.to() : tooMany.from();
        return furthestBehind();
    }

    private NodeId furthestBehind() {
        return made.entrySet().stream().min(Map.Entry.comparingByValue()).orElseThrow().getKey();
    }

    /** The store's number at the end. */
    int value() {
        return Store.in(outcome.nodes()).value();
    }

    /** Whether every client has made at least all its additions, and none of them is lost. */
    boolean isComplete() {
        return isComplete(value());
    }

    /** Of a run that is not complete, what it lacks, as a clause. */
    String missing() {
        NodeId client = furthestBehind();
        if (made(client) < each) return client + " has made " + made(client) + " of its " + Plural.of(each, "addition");
        return "the number is " + value() + " after " + Plural.of(wanted(), "addition");
    }

    /** Whether nothing is left to happen. */
    boolean isQuiet() {
        return healed == null ? outcome.ending() == Outcome.Ending.QUIET : Eventually.isQuiet(outcome);
    }

    /** Whether progress can be demanded of this run. */
    boolean hadTime() {
        return healed == null || Eventually.hadTime(outcome, healed);
    }

    /** When the run ended, even if the trace did not keep all of it. */
    Duration end() {
        return Duration.ofNanos(outcome.end());
    }

    long events() {
        return trace().total();
    }

    /** The first write that put back an old count; null if there is none. */
    Loss lost() {
        return lost;
    }

    /** The store's step that made one addition too many for a client; null if there is none. */
    Event tooMany() {
        return tooMany;
    }

    /** Something that a client does long after all additions are made; null if there is none. */
    Event restless() {
        return restless;
    }

    /**
     * Of a run that does not end: whether all are made, or no client tries any more to make one. A client that still does has asked for
     * something new in the second half of the run.
     */
    boolean hasStopped() {
        return !isQuiet() && inVain != null && 2 * (latest == null ? 0 : latest.seq()) < trace().total();
    }

    /** The last thing that the store was asked for the first time; null if there was none. */
    Event latest() {
        return latest;
    }

    /** Of such a run an alarm, up to which it is worth looking at. */
    Event inVain() {
        return inVain;
    }

    int refused() {
        return refused;
    }

    int responsesLost() {
        return responsesLost;
    }

    /** Whether some message arrived twice. */
    boolean duplicated() {
        return duplicated;
    }
}
