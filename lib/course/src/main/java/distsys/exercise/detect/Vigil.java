package distsys.exercise.detect;

import distsys.algo.detect.Arrivals;
import distsys.algo.detect.Clocks;
import distsys.algo.detect.Detector;
import distsys.algo.detect.Heart;
import distsys.algo.detect.Watcher;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** A heart that beats for a while and then crashes, on a network that the detector under test must get to know. */
final class Vigil {

    /** Gaps that a detector may look at before its false alarms count, and those before which it must not suspect at all. */
    static final int LEARNING = 40, FEW = 10;

    /** In some runs the network fails after so many periods, for as many: the first gaps are no fair sample of the later ones. */
    private static final int OUTAGE = 30;

    /** How often the heart beats, in milliseconds. Delays are longer where it is slow, but no shorter where it is quick. */
    private static final List<Long> PERIODS = List.of(100L, 100L, 10L, 1_000L);

    /** So different that no one factor and no one share of the gaps fits all runs. */
    private static final List<Double> BUDGETS = List.of(0.02, 0.05, 0.1, 0.4), LOSSES = List.of(0.0, 0.1, 0.5);

    /** What a machine's clock shows at the beginning: some morning in 2026. */
    static final long EPOCH = 1_773_561_600_000L;

    private final Trace trace;
    private final List<Event> beats;
    private final double budget;
    private final long period;

    private Vigil(Trial<Detector> trial) {
        Draws draws = trial.draws(1);
        budget = draws.pick(BUDGETS);
        Draws kind = trial.draws(4);
        // On a perfect network all gaps are equal, so every heartbeat arrives exactly at the ideal timeout.
        boolean isPerfect = kind.chance(0.15);
        // Only in longer runs, where one gap is far less than any budget's share.
        boolean hasOutage = isPerfect ? trial.length() >= 2 : trial.length() >= 3 && kind.chance(0.6);
        double drawn = draws.pick(LOSSES), loss = isPerfect ? 0 : drawn;
        long wanted = (long) ((LEARNING + 30 + 40 * trial.length()) / (1 - loss)) + (hasOutage ? OUTAGE : 0);
        period = trial.draws(3).pick(PERIODS);
        List<Supplier<? extends Node<?>>> nodes = List.of(() -> new Watcher(Duration.ofHours(1)),
                () -> new Heart(Duration.ofMillis(period)));
        long delay = draws.pick(List.of(2L, 60L, 250L)) * Math.max(1, period / PERIODS.getFirst());
        var network = isPerfect ? Distribution.constant(Duration.ofMillis(delay))
                : Distribution.exponential(Duration.ofMillis(2), Duration.ofMillis(delay));
        Duration crash = Duration.ofMillis(period * wanted + period / 2);
        var faults = new ArrayList<Fault>(List.of(new Fault.Crash(crash, null, 1)));
        Duration outage = Duration.ofMillis(period * OUTAGE);
        if (hasOutage) faults.add(new Fault.Cut(outage, outage.multipliedBy(2), List.of(0), List.of(1), false));
        var settings = trial.settings().withLatency(network).withLoss(loss).withFaults(faults).withUntil(crash.plusMillis(8 * period));
        trace = trial.run(settings, nodes).trace();
        beats = Arrivals.events(trace);
    }

    static Vigil of(Trial<Detector> trial) {
        return trial.once("vigil", () -> new Vigil(trial));
    }

    List<Event> beats() {
        return beats;
    }

    /** At most this share of heartbeats may find the process suspected. */
    double budget() {
        return budget;
    }

    /** The clocks at this heartbeat, of a machine whose time of day nobody touches. */
    Clocks at(Event beat) {
        return after(beat, 0);
    }

    /** The clocks some time after this heartbeat. */
    Clocks after(Event beat, long millis) {
        long steady = beat.time() / 1_000_000 + millis;
        return new Clocks(EPOCH + steady, steady);
    }

    /** The clocks an hour after the last heartbeat: a process that is not suspected then never is. */
    Clocks longAfter() {
        return after(beats.getLast(), 3_600_000);
    }

    /** By when a crash must be noticed, in milliseconds after the last heartbeat. */
    long limit() {
        return 2 * ideal() + period / 2;
    }

    /** The same for a crash after the first ten gaps. They say little about the ideal timeout: the longest may stand in for it. */
    long earlyLimit() {
        double longest = Arrays.stream(Arrivals.of(trace).gaps()).limit(FEW).max().orElseThrow();
        return Math.max(limit(), 2 * (long) StrictMath.ceil(longest) + period / 2);
    }

    /** The timeout that exactly the budget's share of all gaps exceeds: known only afterwards. In milliseconds. */
    long ideal() {
        double[] gaps = Arrivals.of(trace).gaps();
        Arrays.sort(gaps);
        return (long) gaps[Math.min(gaps.length - 1, (int) StrictMath.ceil((1 - budget) * gaps.length))];
    }
}
