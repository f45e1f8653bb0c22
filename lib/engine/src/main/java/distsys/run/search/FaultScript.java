package distsys.run.search;

import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Cue;
import distsys.run.Settings;
import distsys.run.sim.Controls;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A run of the search, with everything at fixed times, in nanoseconds.
 *
 * @param seed     of the scenario
 * @param runSeed  of the simulator, which only shrinking makes differ
 * @param faults   all of which end. The crashes come first: what a restarted node draws depends on
 *                 its crash's place in the plan, so that must not move when other faults are
 *                 removed
 * @param dead     the nodes that crash for good when the recovery begins
 * @param requests when the client is cued
 * @param healed   when the recovery begins
 * @param steps    how many the run had taken by then
 */
public record FaultScript(long seed, long runSeed, List<Fault> faults, List<Integer> dead,
                          List<Long> requests, long healed, long steps) implements FaultSource {

    /** A step records its own event and what its handler does. */
    private static final int EVENTS_PER_STEP = 8;

    public FaultScript {
        faults = List.copyOf(faults);
        dead = List.copyOf(dead);
        requests = List.copyOf(requests);
    }

    /** The faults, followed by the crashes of the dead. */
    public List<Fault> plan() {
        return Stream.concat(faults.stream(), dead.stream().map(node -> death(node, healed)))
                .toList();
    }

    /** The same run, but its recovery begins no earlier than this, after so many steps. */
    public FaultScript prolonged(long time, long taken) {
        // The dead crash a second time then, which does nothing.
        return new FaultScript(seed, runSeed, plan(), dead, requests, Math.max(healed, time),
                Math.max(steps, taken));
    }

    FaultScript withFaults(List<Fault> other) {
        return new FaultScript(seed, runSeed, other, dead, requests, healed, steps);
    }

    FaultScript withDead(List<Integer> other) {
        return new FaultScript(seed, runSeed, faults, other, requests, healed, steps);
    }

    FaultScript withRequests(List<Long> other) {
        return new FaultScript(seed, runSeed, faults, dead, other, healed, steps);
    }

    FaultScript withRunSeed(long other) {
        return new FaultScript(seed, other, faults, dead, requests, healed, steps);
    }

    /** Heals earlier: faults that would last longer are cut short, and later ones are dropped. */
    FaultScript healedAt(long time) {
        Duration end = Duration.ofNanos(time - 1);
        List<Fault> begun = faults.stream().filter(f -> f.at().compareTo(end) < 0)
                .map(f -> f.until().compareTo(end) > 0 ? Outages.during(f, f.at(), end) : f)
                .toList();
        List<Long> cued = requests.stream().filter(at -> at < time).toList();
        return new FaultScript(seed, runSeed, begun, dead, cued, time, steps);
    }

    static Fault death(int node, long time) {
        return new Fault.Crash(Duration.ofNanos(time), null, node);
    }

    @Override public Settings applyTo(Settings own, FaultModel model) {
        return withRoom(own, steps).withSeed(runSeed).withMore(plan())
                .withUntil(Duration.ofNanos(healed).plus(model.recovery()));
    }

    static Settings withRoom(Settings own, long steps) {
        long keep = Math.min(own.keep() + EVENTS_PER_STEP * steps, Integer.MAX_VALUE);
        return own.withEvents(own.events() + steps).withKeep((int) keep, own.states());
    }

    @Override public void attach(Controls run, FaultModel model, Goal goal) {
        for (long time : requests) run.cue(model.client(), time, Cue.REQUEST);
        announce(run, model, healed);
        run.endWhen(() -> hasRecovered(run, healed, goal));
    }

    static void announce(Controls run, FaultModel model, long healed) {
        if (model.client() >= 0) run.cue(model.client(), healed, Cue.HEALED);
        else run.wakeAt(healed);
    }

    static boolean hasRecovered(Controls run, long healed, Goal goal) {
        boolean isHealed = run.simulation().now() >= healed;
        return goal.isMet(isHealed) && isHealed;
    }

    @Override public FaultScript script() {
        return this;
    }
}
