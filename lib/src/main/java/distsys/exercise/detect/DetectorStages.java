package distsys.exercise.detect;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.detect.Clocks;
import distsys.algo.detect.Detector;
import distsys.algo.detect.Heart;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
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
            detector.heartbeat(new Clocks(Vigil.EPOCH + time, time));
            heartbeats++;
            last = time;
        }

        @Override protected void receive(NodeId from, Object msg) {
            long time = Vigil.LEARNING * period + now().minus(LATENCY).toMillis();
            if (msg instanceof Heart.Beat) hear(time);
            silence = time - last;
            status = detector.suspects(new Clocks(Vigil.EPOCH + time, time)) ? Status.SUSPECTS : Status.TRUSTS;
            if (status == Status.TRUSTS) after(Duration.ofMillis(period * 3 / 4), new Check());
            judge();
        }

        private void judge() {
            if (status == Status.SUSPECTS && silence < period) {
                throw broken("A normal gap raises a false alarm.", "Heartbeats are sent every " + period + " ms, but your detector "
                        + "suspected the process after " + silence + " ms of silence.").expected("not suspected", "suspected");
            }
            if (status == Status.TRUSTS && silence > limit) {
                throw broken("A long silence goes unnoticed.", "Heartbeats are sent every " + period + " ms, and " + heartbeats
                        + " have arrived. After " + silence + " ms of silence, your detector still did not suspect the process.")
                        .expected("suspected", "not suspected");
            }
        }
    }

    /** The sender crashes after {@code periods} periods, and any silence beyond {@code limit} must be suspected. */
    private static void watch(Trial<Detector> trial, long period, int periods, long limit, Fault... faults) {
        Duration crash = Duration.ofMillis(period * periods + period / 2);
        List<Supplier<? extends Node<?>>> nodes = List.of(() -> new Watcher(trial.make(BUDGET), period, limit),
                () -> new Heart(Duration.ofMillis(period)));
        trial.run(trial.settings().withLatency(Distribution.constant(LATENCY)).withFaults(List.of(faults))
                .withMore(List.of(new Fault.Crash(crash, null, 1))).withUntil(crash.plusMillis(limit + period)), nodes);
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
            "These heartbeats are a second apart. What is your timeout in this run?",
            "The timeout must come from the gaps that you have recorded. A silence that is no longer than usual means nothing.",
            "In `suspects`, compare the silence with a long gap from `gaps`, using `>`. For this stage, `Collections.max(gaps)` will do."})
    @DisplayName("The timeout adapts to heartbeats that are a second apart")
    void adapts(Trials<Detector> trials) {
        trials.each(trial -> watch(trial, 1_000, 3, 5_000));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The sender froze, which caused one gap of a second; all other gaps are 100 ms. Which of them decides your timeout?",
            "The budget is 0.2 here, so the longest fifth of the gaps may exceed the timeout.",
            "In `suspects`, sort a copy of `gaps`, skip `(int) (budget * gaps.size())` of them at the long end, and use the next one."})
    @DisplayName("One long gap does not delay the detection of a later crash")
    void ignoresOutlier(Trials<Detector> trials) {
        trials.each(trial -> watch(trial, 100, 12, 600, new Fault.Pause(Duration.ofMillis(150), Duration.ofMillis(1_100), 1)));
    }
}
