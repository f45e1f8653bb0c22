package distsys.exercise.detect;

import distsys.algo.detect.Clocks;
import distsys.algo.detect.Detector;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Passes calls on to the learner's detector, and notes the true gaps and silences for the table of calls. Times are in ms. */
final class Witness implements Detector {

    /** A call, both clocks at that moment, and the number of heartbeats before it. */
    private record Moment(long call, long time, long wall, int heard) {}

    /** Every call shows both clocks, and the wall clock has 13 digits. */
    static final String CLOCKS = "Both clocks count ms: wall since 1970, and steady from an arbitrary start.";

    /** The table explains this many of the latest heartbeats. */
    private static final int RECENT = 3;

    private final Trial<Detector> trial;
    private final Detector detector;
    private final long creation;
    private final List<Moment> beats = new ArrayList<>();
    /** The latest call of {@link #suspects}, and the false alarm with the shortest silence. */
    private Moment question, alarm;

    Witness(Trial<Detector> trial, double budget) {
        this.trial = trial;
        detector = trial.make(budget);
        creation = trial.lastCall();
    }

    @Override public void heartbeat(Clocks now) {
        detector.heartbeat(now);
        beats.add(new Moment(trial.lastCall(), now.steady(), now.wall(), beats.size()));
    }

    @Override public boolean suspects(Clocks now) {
        boolean suspected = detector.suspects(now);
        question = new Moment(trial.lastCall(), now.steady(), now.wall(), beats.size());
        return suspected;
    }

    /** The latest call of {@link #suspects} was a false alarm. */
    void noteFalseAlarm() {
        if (alarm == null || gap(question) < gap(alarm)) alarm = question;
    }

    /** A false alarm must have been noted. */
    Violation explainFalseAlarm(Violation found) {
        return explain(found, alarm).becauseOfCall(alarm.call(), "This is a false alarm: the next heartbeat arrives right now.");
    }

    /** Explains the latest call of {@link #suspects}. */
    Violation explain(Violation found) {
        return explain(found, question);
    }

    private Violation explain(Violation found, Moment asked) {
        if (asked.heard() == 0) return found.becauseOfCall(asked.call(), "No heartbeat has arrived yet. " + CLOCKS);
        List<Moment> ends = beats.subList(1, asked.heard());
        Moment longest = ends.stream().max(Comparator.comparingLong(this::gap)).orElse(null);
        for (Moment beat : ends) {
            if (beat != longest && beat.heard() < asked.heard() - RECENT) continue;
            found = found.becauseOfCall(beat.call(), "Gap " + beat.heard() + " lasted " + Plural.number(gap(beat)) + " ms."
                    + (beat == longest ? " None was longer." : ""));
        }
        long silence = gap(asked);
        long asLong = ends.stream().filter(beat -> gap(beat) >= silence).count();
        String known = ends.size() < Vigil.FEW ? "The heartbeats so far make only " + Plural.of(ends.size(), "gap") + "."
                : Plural.number(asLong) + " of the " + Plural.of(ends.size(), "gap") + " so far lasted at least as long.";
        return found.becauseOfCall(creation, CLOCKS)
                .becauseOfCall(beats.getFirst().call(), "This is the first heartbeat, so it ends no gap.")
                .becauseOfCall(asked.call(), "The silence has lasted " + Plural.number(silence) + " ms. " + known);
    }

    /** Shows that this detector and one with an undisturbed wall clock answered their latest question differently. */
    Violation contrast(Violation found, Witness undisturbed) {
        long ahead = question.wall() - undisturbed.question.wall();
        String offset = ahead == 0 ? "" : " It is now " + Plural.number(Math.abs(ahead)) + (ahead > 0 ? " ms ahead." : " ms behind.");
        return found.becauseOfCall(undisturbed.question.call(), "This detector's wall clock has never jumped. " + CLOCKS)
                .becauseOfCall(question.call(), "This one got the same steady times, but its wall clock can jump." + offset);
    }

    /** The time since the previous heartbeat. */
    private long gap(Moment moment) {
        return moment.time() - beats.get(moment.heard() - 1).time();
    }
}
