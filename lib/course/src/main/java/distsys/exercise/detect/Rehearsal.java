package distsys.exercise.detect;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.detect.Clocks;
import distsys.algo.detect.Detector;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.trace.Plural;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Scripted heartbeats, for what a {@link Vigil} never has: a long uptime, a long watch, a long silence, a restless wall clock. */
final class Rehearsal {

    /** Where the steady clock begins, in milliseconds: at zero, shortly before an int overflows, and after years. */
    private static final List<Long> ORIGINS = List.of(0L, Integer.MAX_VALUE - 1_500L, Duration.ofDays(4_000).toMillis());
    /** In milliseconds, the first overflows a short and the last an int. */
    private static final List<Duration> SILENCES = List.of(Duration.ofSeconds(40), Duration.ofHours(2), Duration.ofDays(30));
    /** Numbers of gaps at which a window may be just full, or have just wrapped around. */
    private static final List<Integer> WINDOWS = List.of(50, 64, 65, 100, 101, 128, 129, 200, 201, 256, 257, 1_100);
    private static final List<Long> JUMPS = List.of(1L, 30L, 400L, 5_000L, 86_400_000L, Vigil.EPOCH);
    private static final long PERIOD = 100, JITTER = 20;
    /** No gap is shorter than {@link #PERIOD} or longer by more than {@link #JITTER}, so the text's limit is never later than this. */
    private static final long LIMIT = 2 * (PERIOD + JITTER) + PERIOD / 2;
    /** So large that one long gap among forty does not move the ideal timeout. */
    private static final double BUDGET = 0.25;

    private final Witness detector;
    private final long origin;
    private long last;
    private int gaps;

    private Rehearsal(Trial<Detector> trial, double budget, long origin) {
        this.origin = origin;
        last = origin;
        detector = new Witness(trial, budget);
        detector.heartbeat(after(0));
    }

    /** A heartbeat ends the suspicion, however long the silence was. */
    static void returns(Trial<Detector> trial) {
        for (Duration silence : SILENCES) {
            var watch = new Rehearsal(trial, BUDGET, ORIGINS.get(1)).regular(Vigil.LEARNING);
            watch.suspects(silence.toMillis());
            watch.beat(silence.toMillis());
            if (!watch.suspects(0) && !watch.suspects(1)) continue;
            Violation found = broken("heartbeat-not-help", "A heartbeat did not help.",
                    "A heartbeat arrived after " + Plural.number(silence.toMillis())
                    + " ms of silence, and suspects(…) was still true.").expected("not suspected", "suspected");
            throw watch.detector.explain(found);
        }
    }

    /** A crash is noticed after any number of gaps, also soon after an outage, and the suspicion lasts. */
    static void crashes(Trial<Detector> trial) {
        for (int gaps : IntStream.rangeClosed(Vigil.FEW, Vigil.LEARNING + 1).toArray()) {
            new Rehearsal(trial, BUDGET, ORIGINS.get((gaps - Vigil.FEW) % ORIGINS.size())).regular(gaps).crash("");
        }
        for (long origin : ORIGINS) new Rehearsal(trial, BUDGET, origin).regular(Vigil.FEW).crash("");
        for (int gaps : WINDOWS) new Rehearsal(trial, BUDGET, 0).regular(gaps).crash("");
        for (Duration silence : SILENCES) {
            var watch = new Rehearsal(trial, BUDGET, 0).regular(2 * Vigil.LEARNING);
            watch.beat(silence.toMillis());
            watch.regular(3).crash(" But one of the last four was " + Plural.number(silence.toMillis()) + " ms.");
        }
    }

    /** A heartbeat is sent every second, and every fourth gap is an outage of forty seconds, which the timeout must allow for. */
    static void outages(Trial<Detector> trial) {
        double budget = 0.03;
        int gaps = WINDOWS.getLast(), alarms = 0;
        var watch = new Rehearsal(trial, budget, ORIGINS.getLast());
        for (int i = 1; i <= gaps; i++) {
            long gap = i % 4 == 0 ? SILENCES.getFirst().toMillis() : 1_000;
            if (i > Vigil.LEARNING && watch.suspects(gap)) {
                alarms++;
                watch.detector.noteFalseAlarm();
            }
            watch.beat(gap);
        }
        int judged = gaps - Vigil.LEARNING, most = (int) DetectorExercise.mostAlarms(budget, judged);
        if (alarms <= most) return;
        Violation found = broken("too-many-false-alarms", "Too many false alarms.",
                "Three gaps in four were 1 s, and the fourth was 40 s. With a budget of 3%, " + alarms
                + " of " + Plural.number(judged) + " heartbeats arrived while their process was suspected. " + watch.began())
                .expected("at most " + most, alarms);
        throw watch.detector.explainFalseAlarm(found);
    }

    /** The wall clock of one of two detectors jumps at any time, from before the first gap until after the last. */
    static void jumps(Trial<Detector> trial) {
        Draws draws = trial.draws(5);
        for (long jump : JUMPS) {
            Rehearsal quiet = new Rehearsal(trial, BUDGET, 0), restless = new Rehearsal(trial, BUDGET, 0);
            for (int i = 0; i <= Vigil.LEARNING; i++) {
                long gap = i == Vigil.LEARNING ? LIMIT : PERIOD + draws.nextInt((int) JITTER);
                for (long millis : List.of(1L, gap)) {
                    boolean right = quiet.suspects(millis);
                    if (restless.detector.suspects(jumped(quiet.after(millis), jump, draws)) == right) continue;
                    Violation found = broken("wall-clock-made-difference", "The wall clock made a difference.",
                            "It kept jumping back and forth by " + Plural.number(jump)
                            + " ms. After " + Plural.of(i, "gap") + " and " + millis + " ms of silence, suspects(…) was " + !right
                            + "; without the jumps it was " + right + ".").expected(right, !right);
                    throw restless.detector.contrast(found, quiet.detector);
                }
                quiet.beat(gap);
                restless.detector.heartbeat(jumped(quiet.after(0), jump, draws));
            }
        }
    }

    private static Clocks jumped(Clocks now, long jump, Draws draws) {
        return new Clocks(now.wall() + jump * (draws.nextInt(3) - 1), now.steady());
    }

    private Rehearsal regular(int more) {
        for (int i = 0; i < more; i++) beat(PERIOD + 13L * gaps % (JITTER + 1));
        return this;
    }

    private void crash(String outage) {
        String story = "The detector has seen " + Plural.of(gaps, "gap") + " of " + PERIOD + " to " + (PERIOD + JITTER) + " ms." + outage
                + " With a budget of 25%, the process is not suspected after ";
        if (!suspects(LIMIT)) {
            Violation found = broken("crash-noticed-too-late", "A crash is noticed too late.", story + LIMIT + " ms of silence. " + began())
                    .expected("suspected", "not suspected");
            throw detector.explain(found);
        }
        for (Duration silence : SILENCES) {
            if (suspects(silence.toMillis())) continue;
            Violation found = broken("crashed-process-no-longer-suspected", "A crashed process is no longer suspected.",
                    story + Plural.number(silence.toMillis()) + " ms of silence.")
                    .expected("suspected", "not suspected");
            throw detector.explain(found);
        }
    }

    private String began() {
        return "At the first heartbeat, now.steady() was " + Plural.number(origin) + ".";
    }

    private void beat(long gap) {
        last += gap;
        gaps++;
        detector.heartbeat(after(0));
    }

    private boolean suspects(long millis) {
        return detector.suspects(after(millis));
    }

    private Clocks after(long millis) {
        return new Clocks(Vigil.EPOCH + last - origin + millis, last + millis);
    }
}
