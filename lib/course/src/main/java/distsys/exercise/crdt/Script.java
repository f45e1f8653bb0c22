package distsys.exercise.crdt;

import static distsys.exercise.crdt.CounterCards.readable;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.crdt.Asked.Add;
import distsys.algo.crdt.Asked.AddOk;
import distsys.algo.crdt.Asked.Read;
import distsys.algo.crdt.Asked.ReadOk;
import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Answer;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Additions, reads and faults in a fixed order. Every message takes equally long, so that a crash can be aimed at one request. */
final class Script {

    static final String UNEXPLAINED = " No choice among the unanswered additions explains the difference.";

    private static final Duration LATENCY = Duration.ofMillis(10);
    /** A quick restart is over long before a message from another server can arrive. */
    private static final Duration DOWN = Duration.ofMillis(2);
    private static final int EVENTS = 60_000;
    /** The most additions that a story names one by one. */
    private static final int FEW = 4;

    /** The reads with the numbers from {@code first} on, one per server, must show all additions before them. */
    private record Look(int first, String story) {}

    private final int size;
    /** The number of a request is its place here, from 1. */
    private final List<Question> questions = new ArrayList<>();
    private final List<Look> looks = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    /** The additions during which their server may crash. */
    private final Set<Integer> interrupted = new HashSet<>();
    private final Map<Integer, Answer> answers = new HashMap<>();
    private Duration time = Duration.ofMillis(500);
    private Interview run;
    private boolean keepsFields;

    Script(int size) {
        this.size = size;
    }

    /** Records the nodes' fields for the story, which only a short script can afford. */
    Script withFields() {
        keepsFields = true;
        return this;
    }

    Script add(int server, int delta) {
        questions.add(new Question(time, server, new Add(questions.size() + 1, delta)));
        return this;
    }

    /** The server crashes after so many sends and syncs for this addition, if it makes more, and restarts immediately. */
    Script addAndCrash(int server, int delta, int effects) {
        Duration arrives = time.plus(LATENCY);
        faults.add(new Fault.CrashInside(arrives.minusNanos(1), arrives.plus(DOWN), server, effects));
        add(server, delta);
        interrupted.add(questions.size());
        return pause(DOWN.multipliedBy(2));
    }

    /** The server crashes just after the last request has reached it, and restarts before the next one does. */
    Script restart(int server) {
        return crash(server, DOWN).pause(DOWN.multipliedBy(3));
    }

    /** The same with a longer outage, during which the script goes on. */
    Script crash(int server, Duration length) {
        Duration at = time.plus(LATENCY).plusMillis(1);
        faults.add(new Fault.Crash(at, at.plus(length), server));
        return this;
    }

    Script cut(int server, Duration length) {
        faults.add(new Fault.Cut(time, time.plus(length), List.of(server), Interview.others(size, server), false));
        return this;
    }

    Script pause(Duration length) {
        time = time.plus(length);
        return this;
    }

    /** Asks every server, and accepts any value. */
    Script read() {
        for (int server = 0; server < size; server++) questions.add(new Question(time, server, new Read(questions.size() + 1)));
        return pause(LATENCY);
    }

    /** After so long, every server must show the sum. @param story what has happened, in sentences for the report */
    Script expect(Duration after, String story) {
        pause(after);
        looks.add(new Look(questions.size() + 1, story));
        return read();
    }

    /** How far the script has come. */
    Duration time() {
        return time;
    }

    /** Runs the script, and ends the trial if an addition is not answered in time or a server shows a wrong sum. */
    Interview judge(Trial<Node<?>> trial) {
        // By default without the nodes' fields: the client's would be read again after each of its many requests.
        var settings = trial.settings().withKeep(Settings.KEEP, keepsFields).withEvents(EVENTS).withFaults(faults)
                .withLatency(Distribution.constant(LATENCY)).withUntil(time.plusMillis(200));
        run = new Interview(trial, size, settings, questions);
        if (run.isEndless()) return run;                                    // a right server may repeat news as often as it likes
        for (Answer a : run.answers()) {
            if (a.said() instanceof AddOk(int number)) answers.putIfAbsent(number, a);
            if (a.said() instanceof ReadOk(int number, _)) answers.putIfAbsent(number, a);
        }
        for (Question asked : questions) {
            if (!(asked.said() instanceof Add(int number, int delta)) || interrupted.contains(number)) continue;
            if (answers.containsKey(number) && answers.get(number).heard().time() <= asked.at().plus(Counted.AT_ONCE).toNanos()) continue;
            Event arrival = Find.first(run.trace(), e -> e.kind() == Kind.DELIVER && e.type().equals("Add")
                    && e.message().text("msgId").equals(String.valueOf(number)));
            Violation late = broken("addition-not-answered-immediately", "An addition is not answered immediately.",
                    "A client asked n" + asked.node() + " at " + Times.text(asked.at())
                    + " to add " + delta + ", and heard no AddOk within " + Times.text(Counted.AT_ONCE) + ".");
            throw (arrival == null ? late.in(readable(run.trace())) : late.upTo(readable(run.trace()), arrival))
                    .because(arrival, "This request was not answered in time.");
        }
        looks.forEach(this::judge);
        return run;
    }

    private void judge(Look look) {
        List<Question> before = questions.subList(0, look.first() - 1);
        TreeSet<Long> sums = sums(before, answers.keySet());
        // Gossip may miss a few servers of many by chance.
        int unlucky = size / 10;
        for (int server = 0; server < size; server++) {
            Answer a = answers.get(look.first() + server);
            String at = look.story() + " At " + Times.text(questions.get(look.first() - 1).at()) + " n" + server;
            if (a == null || !(a.said() instanceof ReadOk(_, long value))) {
                throw broken("read-not-answered", "A read is not answered.",
                        at + " was asked for the value, and sent no ReadOk.").in(run.trace());
            }
            if (sums.contains(value)) continue;
            unlucky--;
            if (unlucky >= 0) continue;
            long sum = acknowledged(before, answers.keySet());
            Event crash = Find.first(run.trace().keptOfKind(Kind.CRASH), e -> e.seq() < a.heard().seq() && followsUnsyncedAddition(e));
            throw explained(broken("sum-wrong", "The sum is wrong.",
                    at + " shows " + value + "; the acknowledged additions come to " + sum + "."
                    + (sums.size() == 1 ? "" : UNEXPLAINED)
                    + (crash == null ? "" : " " + crash.node() + " acknowledged an addition, and crashed without having synced it."))
                    .expected(sum, value).upTo(readable(run.trace()), a.heard()), a.heard())
                    .because(crash, "It had not synced since the last addition that it acknowledged.");
        }
    }

    private boolean followsUnsyncedAddition(Event crash) {
        List<Event> own = run.trace().events().stream().filter(e -> e.seq() < crash.seq() && crash.node().equals(e.node())).toList();
        Event add = Find.last(own, e -> e.kind() == Kind.DELIVER && e.type().equals("Add") && e.from().index() == size
                && answers.containsKey((int) e.message().number("msgId")));
        return add != null && !add.message().text("delta").equals("0")
                && own.stream().noneMatch(e -> e.seq() > add.seq() && e.kind() == Kind.SYNC);
    }

    /** Names the additions and what last reached the server that was read; otherwise the story would be all pings. */
    static Violation explained(Violation wrong, Event read) {
        if (read == null) return wrong;
        List<Event> delivered = wrong.trace().keptOfKind(Kind.DELIVER);
        List<Event> additions = delivered.stream().filter(e -> e.type().equals("Add")).toList();
        if (additions.isEmpty() || additions.size() > FEW) return wrong;
        Violation told = wrong.because(read, "This value is wrong.");
        for (Event add : additions) told = told.because(add, "");
        // The more events we name, the fewer pings the story adds as guesses.
        List<Event> sent = wrong.trace().keptOfKind(Kind.SEND);
        for (Event e : sent) if (e.type().equals("AddOk")) told = told.because(e, "");
        told = told.because(Find.last(delivered, e -> e.type().equals("Read") && e.node().equals(read.from())), "")
                .because(Find.last(sent, e -> e.type().equals("ReadOk") && e.node().equals(read.from())), "");
        List<Event> later = delivered.stream().filter(e -> e.seq() > additions.getLast().seq() && e.node().equals(read.from())
                && !e.from().equals(read.node())).toList();
        Event rumour = Find.first(later, e -> !GlobalCounterExercise.isMembership(e.message()));
        Event exchange = Find.first(later, DelegateStory::carriesState);
        Event lost = Find.last(wrong.trace().keptOfKind(Kind.DROP), e -> read.from().equals(e.to()) && e.type().equals("Gossip")
                && !GlobalCounterExercise.isMembership(e.message()));
        Event missed = lost == null ? null : Find.first(delivered,
                e -> e.seq() > lost.seq() && e.type().equals("Exchange") && e.node().equals(read.from()));
        boolean isEmpty = missed != null && missed.payload().equals("Exchange");
        return told.because(lost, "This rumour was lost.")
                .because(missed, isEmpty ? "This push-pull brought no counter: localState returned null." : "")
                .because(rumour, "This was the first rumour to reach it after the last addition.")
                .because(exchange, "This was the first state that it received by push-pull after the last addition.");
    }

    /** @param answered the numbers of the requests that were answered */
    static long acknowledged(List<Question> questions, Set<Integer> answered) {
        return questions.stream()
                .mapToLong(asked -> asked.said() instanceof Add(int number, int delta) && answered.contains(number) ? delta : 0).sum();
    }

    /** An addition that was never answered counts in full or not at all. */
    static TreeSet<Long> sums(List<Question> questions, Set<Integer> answered) {
        var sums = new TreeSet<>(List.of(acknowledged(questions, answered)));
        for (Question asked : questions) {
            if (!(asked.said() instanceof Add(int number, int delta)) || answered.contains(number)) continue;
            sums.addAll(sums.stream().map(sum -> sum + delta).toList());
        }
        return sums;
    }
}
