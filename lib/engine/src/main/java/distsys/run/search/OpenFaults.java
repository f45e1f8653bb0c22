package distsys.run.search;

import distsys.run.Fault;
import distsys.run.sim.Controls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** The faults of a {@link Chain}, which begin before their ends are known. Times are in ns. */
final class OpenFaults {

    /** Between two actions, so that a {@link FaultScript} has them in the same order. */
    private static final long GAP = 100;
    /** Only a crash draws anything, so the other faults need no place in the plan. */
    private static final int NO_PLACE = 1 << 20;

    /** Makes a fault from its beginning and its end, which may be null. */
    interface Shape extends BiFunction<Duration, Duration, Fault> {}

    /** A fault, which ends at the first of three limits. */
    static final class Open {
        final Fault fault;
        long endsAt = Long.MAX_VALUE;
        int endsAtMove = Integer.MAX_VALUE;
        /** How many more messages it intercepts. */
        int messages = Integer.MAX_VALUE;
        private final Shape shape;
        private final int position;
        private Duration until;

        private Open(Shape shape, Fault fault, int position) {
            this.shape = shape;
            this.fault = fault;
            this.position = position;
        }
    }

    private final Controls run;
    private final List<Open> all = new ArrayList<>(), open = new ArrayList<>();
    private int crashes;
    private long latest;

    OpenFaults(Controls run) {
        this.run = run;
    }

    /** The time for one more action: just after the present, and after all earlier ones. */
    long nextInstant() {
        latest = Math.max(latest, run.simulation().now()) + GAP;
        return latest;
    }

    Open begin(Shape shape) {
        Fault fault = shape.apply(Duration.ofNanos(nextInstant()), null);
        var one = new Open(shape, fault, isCrash(fault) ? crashes++ : NO_PLACE);
        run.begin(fault, one.position);
        all.add(one);
        open.add(one);
        return one;
    }

    /** A pause cannot be ended early. */
    void pause(int node, long duration) {
        Duration at = Duration.ofNanos(nextInstant());
        var pause = new Fault.Pause(at, at.plusNanos(duration), node);
        var one = new Open((_, _) -> pause, pause, NO_PLACE);
        one.until = pause.until();
        run.begin(pause, NO_PLACE);
        all.add(one);
    }

    /** Does nothing if it has ended already. */
    void end(Open one) {
        if (!open.remove(one)) return;
        one.until = Duration.ofNanos(nextInstant());
        run.end(one.fault, one.position, one.until.toNanos());
    }

    void endAll() {
        while (!open.isEmpty()) end(open.getFirst());
    }

    void endThoseDue(long now, int move) {
        for (int i = 0; i < open.size(); i++) {
            Open one = open.get(i);
            if (one.endsAt <= now || one.endsAtMove <= move || one.messages <= 0) end(open.get(i--));
        }
    }

    /** Those that have not ended. */
    List<Open> open() {
        return open;
    }

    /** Whether a crash or a pause has this node. Two of them at once would end each other. */
    boolean isTaken(int node) {
        long now = run.simulation().now();
        for (Open one : all) {
            boolean stops = isCrash(one.fault) || one.fault instanceof Fault.Pause;
            if (!stops || one.fault.nodes().getFirst() != node) continue;
            if (one.until == null || one.fault instanceof Fault.Pause && one.until.toNanos() > now) {
                return true;
            }
        }
        return false;
    }

    /** Just after the last fault, once all have been ended. */
    long healed() {
        long last = latest;
        for (Open one : all) last = Math.max(last, one.until.toNanos());
        return Math.max(last, run.simulation().now()) + GAP;
    }

    /** In the order of a {@link FaultScript}, once all have been ended. */
    List<Fault> plan() {
        var plan = new ArrayList<Fault>();
        for (Open one : all) {
            plan.add(Math.min(one.position, plan.size()), one.shape.apply(one.fault.at(), one.until));
        }
        return plan;
    }

    static boolean isCrash(Fault fault) {
        return fault instanceof Fault.Crash || fault instanceof Fault.CrashInside;
    }
}
