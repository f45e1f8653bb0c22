package distsys.exercise.crdt;

import static distsys.exercise.crdt.CounterCards.readable;
import static distsys.judge.grade.Violation.broken;
import static distsys.run.FaultModel.Failure.CRASH;
import static distsys.run.FaultModel.Failure.CRASH_IN_HANDLER;
import static distsys.run.FaultModel.Failure.LOSS;

import distsys.algo.crdt.Asked.Add;
import distsys.algo.crdt.Asked.AddOk;
import distsys.algo.crdt.Asked.Read;
import distsys.algo.crdt.Asked.ReadOk;
import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.exercise.crdt.Counted.Addition;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.FaultModel;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A run of the fault search: a client adds and reads while servers are cut off or crash. */
final class CounterSearch implements Interview.Asker {

    static final long STEPS = 80_000;
    /** The task's "few seconds", and an outage after which the others consider a server dead. */
    private static final Duration CUT = Duration.ofSeconds(3), DOWN = Duration.ofSeconds(40);
    /** Twelve push-pulls for each server. */
    private static final Duration RECOVERY = Duration.ofMinutes(6);
    /** Each unanswered addition doubles the number of sums that are right. */
    private static final int MOST_UNANSWERED = 8;
    private static final int MOST = 999;

    /** @param answer its place among all the answers */
    private record Shown(long value, int answer) {}

    private final Draws draws;
    private final int size;
    /** The number of a request is its place here, from 1. */
    private final List<Question> questions = new ArrayList<>();
    /** By number of an addition: the place of its AddOk among all the answers. */
    private final Map<Integer, Integer> acknowledged = new HashMap<>();
    /** By server: its latest value since the faults ended. */
    private final TreeMap<Integer, Shown> shown = new TreeMap<>();
    private final Interview interview;
    /** The crashes and restarts. */
    private final List<Event> outages;
    /** The values that are right; null until the additions are over. */
    private Set<Long> sums;
    private int additions, answers, ticks, lastAmount, lastServer;

    CounterSearch(Trial<Node<?>> trial) {
        draws = trial.draws(0);
        size = 2 + draws.nextInt(2);
        FaultModel model = FaultModel.among(size).cueing(size)
                .timingOutAfter(Duration.ofSeconds(1)).recoveringWithin(RECOVERY);
        trial.underFaults(draws.pick(List.of(
                model.only(LOSS).lastingAtMost(CUT),
                model.only(CRASH, CRASH_IN_HANDLER).lastingAtMost(DOWN),
                model.only(LOSS, CRASH, CRASH_IN_HANDLER).lastingAtMost(CUT))));
        trial.endingWhen(Kind.FIRE, _ -> hasConverged());
        var latency = Distribution.uniform(Duration.ofMillis(1), Counted.SLOWEST);
        interview = new Interview(trial, size, trial.settings().withLatency(latency), this);
        outages = Find.all(interview.trace(),
                e -> e.kind() == Kind.CRASH || e.kind() == Kind.RESTART);
    }

    @Override public Duration period() {
        return Duration.ofSeconds(2);
    }

    @Override public List<Question> questions(boolean afterFaults) {
        int before = questions.size();
        if (!afterFaults) {
            boolean isFull = additions - acknowledged.size() >= MOST_UNANSWERED;
            if (isFull || draws.chance(0.15)) read(draws.nextInt(size)); else add();
        } else if (++ticks > 1) {
            // One period has passed, so no earlier answer is still in flight.
            if (sums == null) sums = Script.sums(questions, acknowledged.keySet());
            for (int server = 0; server < size; server++) read(server);
        }
        return List.copyOf(questions.subList(before, questions.size()));
    }

    private void add() {
        // Additions that cancel out are news that leaves the value as it is.
        boolean cancels = draws.chance(0.2);
        lastAmount = cancels ? -lastAmount : draws.nextInt(2 * MOST + 1) - MOST;
        if (!cancels) lastServer = draws.nextInt(size);
        additions++;
        var add = new Add(questions.size() + 1, lastAmount);
        questions.add(new Question(Duration.ZERO, lastServer, add));
    }

    private void read(int server) {
        questions.add(new Question(Duration.ZERO, server, new Read(questions.size() + 1)));
    }

    @Override public void hear(NodeId from, Object said) {
        int answer = answers++;
        if (said instanceof AddOk(int number)) acknowledged.putIfAbsent(number, answer);
        if (said instanceof ReadOk(_, long value) && sums != null) {
            shown.put(from.index(), new Shown(value, answer));
        }
    }

    private boolean hasConverged() {
        return shown.size() == size && sums.contains(shown.get(0).value())
                && shown.values().stream().map(Shown::value).distinct().count() == 1;
    }

    boolean isFair() {
        return interview.isFullyTraced() && isOneCluster();
    }

    /**
     * Several short partitions can add up to a long one, after which servers consider each other
     * dead for good. No delegate can repair that, and the task does not ask for it.
     */
    private boolean isOneCluster() {
        if (hasConverged()) return true;
        long since = interview.trace().end() - RECOVERY.dividedBy(10).toNanos();
        long links = interview.sent(Duration.ofNanos(since)).stream()
                .filter(e -> e.type().equals("Ping")).map(e -> List.of(e.from(), e.to()))
                .distinct().count();
        return links >= (long) size * (size - 1);
    }

    /** Judges the runs without a crash, which an answer can pass before it uses its disk. */
    void cut() {
        if (outages.isEmpty()) judge();
    }

    void crash() {
        if (!outages.isEmpty()) judge();
    }

    private void judge() {
        if (interview.isEndless()) return;          // to repeat news very often breaks no rule
        answersImmediately();
        if (hasConverged()) return;
        if (shown.size() < size) {
            throw broken("read-not-answered", "A read is not answered.", "After the last fault a "
                    + "client asked each server for the value, and not every one sent ReadOk.")
                    .in(readable(interview.trace()));
        }
        long sum = Script.acknowledged(questions, acknowledged.keySet());
        for (Shown each : shown.values()) {
            if (sums.contains(each.value())) continue;
            throw wrongSum(each, sum, "; the acknowledged additions come to " + sum + "."
                    + (sums.size() == 1 ? "" : Script.UNEXPLAINED));
        }
        long first = shown.get(0).value();
        Shown other = Find.first(List.copyOf(shown.values()), each -> each.value() != first);
        throw wrongSum(other, first, ", but n0 shows " + first + ". An unanswered addition must "
                + "count on all servers or on none.");
    }

    private Violation wrongSum(Shown wrong, long expected, String why) {
        Event heard = interview.answers().get(wrong.answer()).heard();
        String detail = "At " + Times.text(heard.time()) + ", long after the last fault, "
                + heard.from() + " shows " + wrong.value() + why;
        return Script.explained(broken("sum-wrong", "The sum is wrong.", detail)
                .expected(expected, wrong.value()).upTo(readable(interview.trace()), heard), heard);
    }

    private void answersImmediately() {
        List<Event> sent = Find.all(interview.trace(),
                e -> e.kind() == Kind.SEND && e.node().index() == size);
        for (int i = 0; i < sent.size(); i++) {
            Event request = sent.get(i);
            if (!(questions.get(i).said() instanceof Add(int number, int delta))) continue;
            if (isInterrupted(request)) continue;
            Duration at = Duration.ofNanos(request.time()), took = null;
            if (acknowledged.containsKey(number)) {
                Event heard = interview.answers().get(acknowledged.get(number)).heard();
                took = Duration.ofNanos(heard.time()).minus(at);
            }
            var addition = new Addition(request.to(), delta, at, took);
            if (addition.isAnsweredAtOnce()) continue;
            throw GlobalCounterExercise.waits(readable(interview.trace()), addition)
                    .because(request, "This request was not answered in time.");
        }
    }

    /** Whether its server was down at any time before the answer was due. */
    private boolean isInterrupted(Event request) {
        long due = request.time() + Counted.AT_ONCE.toNanos();
        Event last = Find.last(outages, e -> e.node().equals(request.to()) && e.time() <= due);
        return last != null && (last.kind() == Kind.CRASH || last.time() >= request.time());
    }
}
