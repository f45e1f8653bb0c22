package distsys.exercise.replica;

import distsys.algo.replica.Replica.Note;
import distsys.algo.replica.Replica.Noted;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.exercise.replica.Seen.Led;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A run of the servers under test that is planned as it goes: whoever leads is cut off, then another is asked to note something, and so on.
 *
 * <p>The simulator wants all faults beforehand. So the run is made anew, from its beginning, whenever the plan needs to know how it goes
 * on: equal seeds, equal runs, so what has been seen up to now happens again.
 */
final class Play {

    /** So long a right answer never needs for anything. */
    static final Duration PATIENCE = Duration.ofSeconds(2);
    /** Milliseconds in which a note gets from the client to a follower, even if the leader sends entries only with its heartbeats. */
    static final int PASSED_ON = 75;
    /** Why a property is not tested yet: most plays end early unless {@link #leader()} finds one. */
    static final String NO_LEADER = "no server has called leads(term)";
    /** Most waits are over by then: for an answer, and for a leader. */
    private static final List<Duration> LOOKS = List.of(Duration.ofMillis(50), Duration.ofMillis(350), PATIENCE);
    /** Stands for a fault's end that is not known yet. */
    private static final Duration OPEN = Duration.ofHours(1);

    private static final String NOTED = Noted.class.getSimpleName();

    private final Trial<Node<?>> trial;
    private final Settings settings;
    private final int size;
    private final List<Fault> faults = new ArrayList<>();
    private final List<Question> questions = new ArrayList<>();
    /** Where in {@link #faults} the ones stand that still last, by what they are about. */
    private final Map<String, Integer> lasting = new TreeMap<>();
    private Duration now = Duration.ZERO;
    /** The last run that was made, and up to when; null if the plan has changed since. */
    private Seen latest;
    private Duration until;

    Play(Trial<Node<?>> trial, int size, Settings settings) {
        this.trial = trial;
        this.size = size;
        this.settings = settings;
        trial.showLast();                                                   // the earlier simulations only serve to plan it
    }

    /** Nothing goes wrong but what this play does. */
    static Play calm(Trial<Node<?>> trial) {
        return new Play(trial, trial.size(), trial.settings());
    }

    /** The run keeps the servers' fields, which the {@link Rulebook} needs. That is slow, so keep it short. */
    static Play recorded(Trial<Node<?>> trial, int size) {
        return new Play(trial, size, trial.settings().withKeep(Settings.KEEP, true));
    }

    int size() {
        return size;
    }

    Duration now() {
        return now;
    }

    // ------------------------------------------------------------------ what is done to the servers, now

    Play pass(int millis) {
        now = now.plusMillis(millis);
        return this;
    }

    /** From now on nothing passes between these servers and all others. */
    Play cut(Integer... side) {
        return cut(List.of(side), others(side), false);
    }

    /** From now on nothing passes from these servers to those, and, unless it is one way, back. */
    Play cut(List<Integer> from, List<Integer> to, boolean oneWay) {
        return begin("cut " + from + to, new Fault.Cut(now, OPEN, from, to, oneWay));
    }

    /** From now on what this server sends to that one is on its way, and arrives when the links are {@linkplain #release released}. */
    Play clog(int from, int to) {
        return begin("clog " + from, new Fault.Clog(now, OPEN, List.of(from), List.of(to)));
    }

    Play release(int from) {
        return end("clog " + from);
    }

    /** What this server sends to that one in the next milliseconds is held back until {@link #deliverHeld}; later messages overtake it. */
    Play hold(int from, int to, int millis) {
        return begin("hold", new Fault.Lag(now, now.plusMillis(millis), List.of(from), List.of(to), OPEN));
    }

    /** From now on the held messages arrive, as far apart as they were sent. */
    Play deliverHeld() {
        return end("hold");
    }

    /** Every server for itself. */
    Play cutAll() {
        for (int i = 0; i < size; i++) cut(i);
        return this;
    }

    /** All links work again. */
    Play heal() {
        for (String what : List.copyOf(lasting.keySet())) if (what.startsWith("cut")) end(what);
        return this;
    }

    Play crash(int server) {
        return begin("crash " + server, new Fault.Crash(now, OPEN, server));
    }

    /** From now on this server completes so many sends and syncs, and crashes instead of the next one. */
    Play crashInside(int server, int effects) {
        return begin("crash " + server, new Fault.CrashInside(now, OPEN, server, effects));
    }

    /** Goes back to this sync, and its server crashes instead. Nothing may have been planned for the time after it. */
    Play crashInsteadOf(Event sync) {
        int effects = seen().effectsBefore(sync).size();
        now = Duration.ofNanos(sync.time() - 1_000);
        return crashInside(sync.node().index(), effects);
    }

    Play restart(int server) {
        return end("crash " + server);
    }

    Play fault(Fault fault) {
        latest = null;
        faults.add(fault);
        return this;
    }

    /** The client asks this server to note something that nobody else asks for. */
    String ask(int server) {
        int number = questions.size() + 1;
        String text = text(number);
        latest = null;
        questions.add(new Question(now, server, new Note(number, text)));
        return text;
    }

    /** a, b, …, z, a1, b1, … */
    static String text(int number) {
        int letter = (number - 1) % 26, round = (number - 1) / 26;
        return (char) ('a' + letter) + (round == 0 ? "" : Integer.toString(round));
    }

    private Play begin(String what, Fault fault) {
        if (lasting.containsKey(what)) return this;
        lasting.put(what, faults.size());
        return fault(fault);
    }

    private Play end(String what) {
        Integer at = lasting.remove(what);
        if (at == null) return this;
        latest = null;
        switch (faults.get(at)) {
            case Fault.Cut f -> faults.set(at, new Fault.Cut(f.at(), now, f.from(), f.to(), f.oneWay()));
            case Fault.Clog f -> faults.set(at, new Fault.Clog(f.at(), now, f.from(), f.to()));
            case Fault.Lag f -> faults.set(at, new Fault.Lag(f.at(), f.until(), f.from(), f.to(), now.minus(f.at())));
            case Fault.Crash f -> faults.set(at, new Fault.Crash(f.at(), now, f.node()));
            case Fault.CrashInside f -> faults.set(at, new Fault.CrashInside(f.at(), now, f.node(), f.effects()));
            default -> throw new IllegalStateException(what + " has no end");
        }
        return this;
    }

    // ------------------------------------------------------------------ what is seen of them

    /** The run as planned, up to now at least. */
    Seen seen() {
        return seen(now);
    }

    private Seen seen(Duration time) {
        if (latest == null || until.compareTo(time) < 0) {
            latest = new Seen(new Interview(trial, size, settings.withFaults(faults).withUntil(time), questions), size, faults);
            until = time;
        }
        return latest;
    }

    /** Waits for such an event; then it is just over. Null if there is none for {@link #PATIENCE}, and that has passed. */
    Event await(Predicate<Event> what) {
        for (Duration wait : LOOKS) {
            Seen run = seen(now.plus(wait));
            Event e = firstAfterNow(run, what);
            if (e != null) {
                now = just(e);
                return e;
            }
            Claims.notEndless(run);                                         // nor will it come later
        }
        now = now.plus(PATIENCE);
        return null;
    }

    /** Waits for such an event, but no longer than this. Returns whether there was one; then it is just over. */
    boolean within(int millis, Predicate<Event> what) {
        Duration end = now.plusMillis(millis);
        Event found = firstAfterNow(seen(end), what);
        boolean isInTime = found != null && found.time() <= end.toNanos();
        now = isInTime ? just(found) : end;
        return isInTime;
    }

    /** Null if there is none. */
    private Event firstAfterNow(Seen run, Predicate<Event> what) {
        long since = now.toNanos();
        for (Event outline : run.outline()) {
            if (outline.time() <= since) continue;
            Event e = run.trace().events().get((int) outline.seq());
            if (what.test(e)) return e;
        }
        return null;
    }

    /** Goes back to the moment before the event that is just over. */
    Play justBefore() {
        now = now.minusNanos(2_000);
        return this;
    }

    /** The server crashes, and is back 5 ms later. */
    Play reboot(int server) {
        return crash(server).pass(5).restart(server);
    }

    /** The moment after it. */
    private static Duration just(Event e) {
        return Duration.ofNanos(e.time() + 1_000);
    }

    /** Waits until some server begins to lead; if none does, the one that leads already, unless it is this one; -1 if nobody leads. */
    int leader(int gone) {
        Duration since = now;
        int next = leader();
        if (next >= 0) return next;
        // Another one may have won just before this one was gone.
        Seen run = seen();
        Led last = run.leaders().stream().filter(led -> led.at().time() <= since.toNanos()).reduce((a, b) -> b).orElse(null);
        if (last == null || last.who().index() == gone) return -1;
        boolean isHeard = run.sent(now.minusMillis(300)).stream().anyMatch(e -> e.from().equals(last.who()));
        return isHeard ? last.who().index() : -1;
    }

    /** Waits until some server begins to lead; -1 if none does. */
    int leader() {
        boolean isFirst = now.isZero() && faults.isEmpty() && questions.isEmpty();
        // All plays of a trial begin alike, so that who leads first need be found out only once.
        Optional<Event> leads = isFirst ? trial.once("first leader of " + size + " " + settings.words(), this::awaitLeader) : awaitLeader();
        if (isFirst) now = leads.map(Play::just).orElse(PATIENCE);
        if (leads.isPresent()) trial.tested();
        return leads.map(e -> e.node().index()).orElse(-1);
    }

    private Optional<Event> awaitLeader() {
        return Optional.ofNullable(await(e -> Seen.term(e) > 0));
    }

    /** Waits until the client hears where this is noted. */
    boolean isNoted(String text) {
        int number = questions.stream().map(q -> (Note) q.said()).filter(n -> n.text().equals(text)).findFirst().orElseThrow().number();
        return await(e -> e.kind() == Kind.DELIVER && e.node().index() == size && isAbout(number, e.message())) != null;
    }

    private static boolean isAbout(int number, MessageText said) {
        return said.type().equals(NOTED) && said.has("number") && said.text("number").equals(String.valueOf(number));
    }

    /** Waits until this server says that this is committed, or goes on from a snapshot that holds it. */
    boolean isCommitted(int server, String text) {
        return await(e -> Seen.reachedIndex(e) > 0 && e.node().index() == server
                && (Seen.committedIndex(e) > 0 ? Seen.committedCommand(e).equals(text) : Seen.line(e).contains('"' + text + '"'))) != null;
    }

    /** The servers but these, by index. */
    List<Integer> others(Integer... but) {
        List<Integer> none = List.of(but);
        return IntStream.range(0, size).filter(i -> !none.contains(i)).boxed().toList();
    }
}
