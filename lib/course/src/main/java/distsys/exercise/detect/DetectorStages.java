package distsys.exercise.detect;

import static distsys.judge.grade.Violation.broken;
import static distsys.trace.Kind.DELIVER;
import static distsys.trace.Kind.LOG;
import static distsys.trace.Kind.START;

import distsys.algo.detect.Clocks;
import distsys.algo.detect.Detector;
import distsys.algo.detect.Heart;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.trace.Event;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: short runs in which the learner's detector can be seen to change its verdict. Times are in ms. */
final class DetectorStages {

    private static final double BUDGET = 0.2;
    private static final Duration LATENCY = Duration.ofMillis(20);

    private enum Status { TRUSTS, SUSPECTS }

    private record Check() {}

    /** Asks the detector after each heartbeat, and repeatedly during a silence. */
    private static final class Watcher extends Node<Object> {
        private final transient Detector detector;
        private final transient long period, limit;
        private transient long last;
        /** It is thrown after the run, because a handler that throws leaves the old values on its card. */
        private transient Violation mistake;
        private Status status = Status.TRUSTS;
        private int heartbeats;
        private long silence;

        Watcher(Detector detector, long period, long limit) {
            this.detector = detector;
            this.period = period;
            this.limit = limit;
        }

        /** The detector has already heard regular heartbeats, so that the run need not show them. */
        @Override protected void start() {
            for (int i = 0; i <= Vigil.LEARNING; i++) hear(i * period);
        }

        private void hear(long time) {
            detector.heartbeat(at(time));
            heartbeats++;
            last = time;
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (mistake != null) return;
            long time = Vigil.LEARNING * period + now().minus(LATENCY).toMillis();
            if (msg instanceof Heart.Beat) hear(time);
            silence = time - last;
            status = detector.suspects(at(time)) ? Status.SUSPECTS : Status.TRUSTS;
            if (status == Status.TRUSTS) after(Duration.ofMillis(period * 3 / 4), new Check());
            judge();
            if (mistake != null) log(status == Status.SUSPECTS ? "false alarm" : "still not suspected");
        }

        private void judge() {
            if (status == Status.SUSPECTS && silence < period) {
                mistake = broken("normal-gap-raises-false-alarm", "A normal gap raises a false alarm.",
                        "Heartbeats are sent every " + period + " ms, but your detector "
                        + "suspected the process after " + silence + " ms of silence. If your timeout comes from gaps, check what "
                        + "is in them: stage 1 asks for the time since the previous heartbeat, and a fixed timeout hides wrong values.")
                        .expected("not suspected", "suspected");
            }
            if (status == Status.TRUSTS && silence > limit) {
                mistake = broken("long-silence-goes-unnoticed", "A long silence goes unnoticed.",
                        "Heartbeats are sent every " + period + " ms, and " + heartbeats
                        + " have arrived. After " + silence + " ms of silence, your detector still did not suspect the process.")
                        .expected("suspected", "not suspected");
            }
        }
    }

    private static Clocks at(long time) {
        return new Clocks(Vigil.EPOCH + time, time);
    }

    /** The sender crashes after {@code periods} periods, and any silence beyond {@code limit} must be suspected. */
    private static void watch(Trial<Detector> trial, long period, int periods, long limit, Fault... faults) {
        Duration crash = Duration.ofMillis(period * periods + period / 2);
        List<Supplier<? extends Node<?>>> nodes = List.of(() -> new Watcher(trial.make(BUDGET), period, limit),
                () -> new Heart(Duration.ofMillis(period)));
        Outcome<Node<?>> run = trial.run(trial.settings().withLatency(Distribution.constant(LATENCY)).withFaults(List.of(faults))
                .withMore(List.of(new Fault.Crash(crash, null, 1))).withUntil(crash.plus(LATENCY).plusMillis(limit + period)), nodes);
        if (run.nodes().getFirst() instanceof Watcher watcher && watcher.mistake != null) throw explained(watcher, run.trace());
    }

    /** The run is short, and only the watcher logs, so the trace has the line that marks the mistake. */
    private static Violation explained(Watcher watcher, Trace trace) {
        Event wrong = trace.ofKind(LOG).getLast();
        Violation found = watcher.mistake.upTo(trace, wrong).because(wrong, "The silence has lasted " + watcher.silence + " ms.")
                .because(trace.ofKind(START).getFirst(), "The detector first hears " + (Vigil.LEARNING + 1) + " heartbeats, one every "
                        + watcher.period + " ms. " + Witness.CLOCKS);
        List<Event> beats = trace.ofKind(DELIVER).stream().filter(beat -> beat.seq() < wrong.seq()).toList();
        long previous = LATENCY.toNanos();
        for (Event beat : beats) {
            found = found.because(beat, "This gap lasted " + Times.text(beat.time() - previous) + ".");
            previous = beat.time();
        }
        return found;
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Look at the silence in the report. What are `last` and `gaps` then, and what does `suspects` compute from them?",
            "The silence is the time since the latest heartbeat. Once ten gaps are known, suspect exactly when it exceeds the timeout.",
            "In `heartbeat`, add `now.steady() - last` to `gaps` if `last >= 0`, and then always set `last`. In `suspects`, require "
                    + "`gaps.size() >= 10`, and compare `now.steady() - last` with the timeout."})
    @DisplayName("A process is trusted while its heartbeats arrive, and suspected after it crashes")
    void noticesCrash(Trials<Detector> trials) {
        trials.each(trial -> watch(trial, 100, 3, 600));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare what each `heartbeat` added to `gaps` with the real gap. Then work out the last call of `suspects` by hand.",
            "The first heartbeat ends no gap, so ten gaps take eleven heartbeats. From then on, a silence of over 300 ms is too long here.",
            "In `heartbeat`, add `now.steady() - last` to `gaps` if `last >= 0`, and only then set `last`. In `suspects`, return false "
                    + "if `gaps.size() < 10`."})
    @DisplayName("A silence of over 300 ms is suspected after ten gaps, but not after nine")
    void tenGaps(Trials<Detector> trials) {
        trials.each(trial -> {
            for (int gaps : List.of(Vigil.FEW - 1, Vigil.FEW)) {
                var detector = new Witness(trial, BUDGET);
                long last = 100L * (gaps + 1);
                for (long time = 100; time <= last; time += 100) detector.heartbeat(at(time));
                boolean isDue = gaps == Vigil.FEW;
                if (detector.suspects(at(last + 301)) == isDue) continue;
                Violation found = broken("wrong-suspicion", isDue ? "A long silence goes unnoticed." : "A process was suspected too early.",
                        (gaps + 1) + " heartbeats made " + gaps + " gaps of 100 ms each. Then came 301 ms of silence.");
                throw detector.explain(found.expected(isDue ? "suspected" : "not suspected", isDue ? "not suspected" : "suspected"));
            }
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "How far apart are the heartbeats in this run, and what is your timeout?",
            "The timeout must come from the gaps that you have recorded. A silence that is no longer than usual means nothing.",
            "In `suspects`, compare the silence with a long gap from `gaps`, using `>`. For this stage, `Collections.max(gaps)` will do."})
    @DisplayName("The timeout adapts to heartbeats that are a second apart, or 10 ms")
    void adapts(Trials<Detector> trials) {
        trials.each(trial -> {
            watch(trial, 1_000, 3, 5_000);
            watch(trial, 10, 3, 50);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The sender froze, which caused one gap of a second; all other gaps are 100 ms. Which of them decides your timeout?",
            "The budget is 0.2 here, so the longest fifth of the gaps may exceed the timeout.",
            "In `suspects`, sort a copy of `gaps`, skip `(int) (budget * gaps.size())` of them at the long end, and use the next one."})
    @DisplayName("One long gap does not delay the detection of a later crash")
    void ignoresOutlier(Trials<Detector> trials) {
        trials.each(trial -> watch(trial, 100, 12, 600, new Fault.Pause(Duration.ofMillis(150), Duration.ofMillis(1_100), 1)));
    }

    /** A fixed timeout never looks at the gaps, so without this check, wrong ones would show only after the next stage's correct edit. */
    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at what each call of `heartbeat` adds to `gaps`.",
            "A gap is the time between this heartbeat and the previous one, so the first heartbeat adds none.",
            "In `heartbeat`, add `now.steady() - last` if `last >= 0`, and only then update `last`."})
    @DisplayName("The recorded gaps are the times between heartbeats")
    void recordsGaps(Trials<Detector> trials) {
        trials.each(trial -> {
            Detector detector = trial.make(BUDGET);
            // The first time is not round, so that it cannot be confused with an initial guess of the gap.
            for (long time : List.of(1_030, 1_130, 1_250)) detector.heartbeat(at(time));
            long last = trial.lastCall();
            String gaps = trial.field("gaps");
            // Other designs may keep other units, an initial guess, or an array with unused places.
            boolean hasNoGap = gaps.matches("\\[((0|-\\d+|1030|1130|1250)(, |])){2,3}");
            boolean beginsTooEarly = gaps.matches("\\[(0|-\\d+|1030|1031), 100, 120]");
            if (!hasNoGap && !beginsTooEarly) return;
            throw broken("gaps-wrong", "The gaps are wrong.",
                    "Heartbeats arrived at 1,030, 1,130 and 1,250 ms.").expected("[100, 120]", gaps)
                    .becauseOfCall(last, "Three heartbeats have two gaps between them: 100 and 120 ms. " + Witness.CLOCKS);
        });
    }
}
