package distsys.exercise.replica;

import static distsys.run.FaultModel.Failure.DELAY;
import static distsys.run.FaultModel.Failure.DUPLICATION;
import static distsys.run.FaultModel.Failure.LOSS;
import static distsys.run.FaultModel.Failure.PAUSE;

import distsys.algo.replica.Replica.Note;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.exercise.Latencies;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.FaultModel;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A run of lab 46's fault search, and the progress that it demands after the last fault. */
final class RaftSearch {

    /**
     * Five times what the lab allows, because among thousands of runs a right answer has bad luck.
     */
    private static final Duration RECOVERY = Play.PATIENCE.multipliedBy(5);
    /** Part A cannot ask for notes, so most of its runs use all of their time. */
    private static final Duration ELECTION = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofMillis(270);
    /** Messages in a recovery: a right answer needs a few hundred. */
    private static final int FLOOD = 10_000;

    final Seen run;
    private final Trial<Node<?>> trial;
    private final Duration healed, recovery;
    private final int size;
    private final Draws draws;
    /** The latest winner last. */
    private final List<Integer> winners = new ArrayList<>();
    /** Those asked for since the last fault and the last election. */
    private final Set<String> fresh = new HashSet<>();
    /** By server, the last index that it has committed or installed. */
    private final int[] reached;
    private int asked;
    /** The first commit of a fresh note; null if there is none. */
    private Event goal;
    private boolean isHealed;

    private RaftSearch(Trial<Node<?>> trial, boolean notes, boolean restarts,
                       boolean variesSnapshots) {
        this.trial = trial;
        draws = trial.draws(0);
        // Three servers show most bugs in logs, in half as many steps. Elections often need five.
        size = draws.chance(notes ? 0.6 : 0.2) ? 3 : trial.size();
        reached = new int[size];
        boolean mayDie = notes || draws.chance(0.5);
        // A bare majority has more split votes.
        recovery = notes ? RECOVERY : ELECTION.multipliedBy(mayDie ? 2 : 1);
        FaultModel model = FaultModel.among(size).cueing(size).timingOutAfter(TIMEOUT)
                .surviving(mayDie ? (size - 1) / 2 : 0).recoveringWithin(recovery);
        trial.underFaults(restarts ? model : model.only(LOSS, DELAY, DUPLICATION, PAUSE))
                .endingWhen(Kind.LOG, e -> notes ? hasRecovered(e) : isHealed && Seen.term(e) > 0);
        var intervals = new SnapshotIntervals(trial.draws(1), size);
        var interview = new Interview(trial, size,
                trial.settings().withLatency(Latencies.draw(draws)),
                afterFaults -> {
                    isHealed = afterFaults;
                    var questions = new ArrayList<Question>();
                    if (variesSnapshots) questions.addAll(intervals.next(afterFaults));
                    if (notes) questions.addAll(questions());
                    return questions;
                });
        run = new Seen(interview, size, trial.faults());
        healed = trial.healed();
    }

    /** Part A. */
    static RaftSearch elections(Trial<Node<?>> trial) {
        return new RaftSearch(trial, false, false, false);
    }

    /** Part B. */
    static RaftSearch notes(Trial<Node<?>> trial) {
        return new RaftSearch(trial, true, false, false);
    }

    /** Part C. */
    static RaftSearch restarts(Trial<Node<?>> trial) {
        return new RaftSearch(trial, true, true, false);
    }

    /** Part D. Half of the runs have no restarts, which repair what is wrong only in memory. */
    static RaftSearch snapshots(Trial<Node<?>> trial) {
        return new RaftSearch(trial, true, trial.draws(2).chance(0.5), true);
    }

    /**
     * During the faults, most notes go to the last two winners, since the others would only refuse.
     * Afterwards the client stops once a note is committed: more snapshots could hide a stuck
     * server.
     */
    private List<Question> questions() {
        if (isHealed && goal != null) return List.of();
        int latest = Math.min(winners.size(), draws.chance(0.5) ? 1 : 2);
        List<Integer> servers = isHealed || draws.chance(0.1)
                ? IntStream.range(0, size).boxed().toList()
                : winners.subList(winners.size() - latest, winners.size());
        var questions = new ArrayList<Question>();
        for (int server : servers) {
            String text = Play.text(++asked);
            if (isHealed) fresh.add(text);
            questions.add(new Question(Duration.ZERO, server, new Note(asked, text)));
        }
        return questions;
    }

    private boolean hasRecovered(Event line) {
        int server = line.node().index(), index = Seen.reachedIndex(line);
        if (Seen.term(line) > 0) {
            winners.remove((Integer) server);
            winners.add(server);
            // A new leader need not commit anything until it is asked.
            fresh.clear();
            goal = null;
        }
        if (index > 0) reached[server] = index;
        if (goal == null && !fresh.isEmpty() && fresh.contains(Seen.committedCommand(line))) {
            goal = line;
        }
        return goal != null && behind() < 0;
    }

    /** A live server that has not reached the goal; -1 if there is none. */
    private int behind() {
        return IntStream.range(0, size).filter(server -> !trial.isDead(server)
                && reached[server] < Seen.committedIndex(goal)).findFirst().orElse(-1);
    }

    /** No term has two leaders, or could have had. */
    Seen electsOne() {
        return Ballots.check(Claims.oneLeader(run));
    }

    /**
     * No term has two leaders, no index two commands and no note two indexes, and a majority has
     * each note that is committed.
     */
    Seen agrees(boolean onDisk) {
        Claims.notedOnce(Claims.oneLeader(Claims.agree(run)));
        try {
            return Majorities.check(run, onDisk);
        } catch (Violation early) {
            if (Storms.NOTES.hidesNotes(trial)) return run;
            throw early;
        }
    }

    /** A note is committed on every live server. */
    void commitsAgain() {
        long end = run.trace().end();
        int behind = goal == null ? -1 : behind();
        if (goal != null && behind < 0) return;
        // Ticks may use up the run's events, which breaks no rule. An endless exchange does.
        if (run.isEndless() && run.sent(healed).size() < FLOOD) return;
        if (end < healed.plus(Play.PATIENCE).toNanos()) Claims.notEndless(run);
        var stories = new Stories(run);
        if (goal != null) {
            String note = Seen.committedCommand(goal);
            throw stories.stuck(late("behind", "A server does not catch up.",
                    "n" + behind + " did not commit “" + note + "”"), behind, end)
                    .because(goal, "“" + note + "” was committed here.");
        }
        Violation late = late("unanswered", "No client is answered.",
                "no server committed a new note");
        throw fresh.stream().sorted()
                .filter(text -> !run.isRefused(text) && stories.arrival(text) != null)
                .findFirst().map(text -> stories.journey(late, text, end))
                .orElseGet(() -> stories.noWinner(late, healed.toNanos(), end));
    }

    /** Some server wins, or the winner of the highest term still sends heartbeats. */
    void hasALeader() {
        if (run.isEndless()) return;                        // scripted runs judge floods
        if (run.leaders().stream().anyMatch(led -> led.at().time() >= healed.toNanos())) return;
        // Late votes can make a server win an old term after another has won a newer one.
        Seen.Led last = run.leaders().stream().max(Comparator.comparing(Seen.Led::term))
                .orElse(null);
        List<Event> lately = run.sent(healed.plus(Play.PATIENCE));
        if (last != null && lately.stream().anyMatch(e -> e.from().equals(last.who()))) return;
        throw new Stories(run)
                .noWinner(late("no-leader", "Nobody leads.", "no server won an election"),
                healed.toNanos(), healed.plus(recovery).toNanos());
    }

    private Violation late(String id, String headline, String what) {
        long from = healed.toNanos();
        long until = Math.max(run.trace().end(), from + Play.PATIENCE.toNanos());
        String detail = "Nothing went wrong after %s, but in the next %s, %s."
                .formatted(Claims.at(healed),
                        Times.text((until - from) / 1_000_000_000 * 1_000_000_000), what);
        return Claims.missing(id, headline, detail, run, healed, until, what);
    }
}
