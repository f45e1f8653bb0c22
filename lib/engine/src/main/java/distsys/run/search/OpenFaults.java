package distsys.run.search;

import distsys.run.Fault;
import distsys.run.sim.Controls;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiFunction;

/** The faults of a {@link Chain}, which begin before their ends are known. Times are in ns. */
final class OpenFaults {

    /** The number of effects for a crash inside a handler that waits for {@link #aimAtSync}. */
    static final int UNTIL_A_SYNC = 1_000_000;
    /** Between two actions, so that a {@link FaultScript} has them in the same order. */
    private static final long GAP = 100;
    /** More would flood a right program when they arrive, and use up the steps of its recovery. */
    private static final int MOST_HELD = 100;
    /** Only a crash draws anything, so the other faults need no place in the plan. */
    private static final int NO_PLACE = 1 << 20;

    /** Makes a fault from its beginning and its end, which may be null. */
    interface Shape extends BiFunction<Duration, Duration, Fault> {}

    /** A fault, which ends at the first of three limits. */
    static final class Open {
        final Fault fault;
        int endsAtMove = Integer.MAX_VALUE;
        private Kind counted;
        private int messagesLeft = Integer.MAX_VALUE;
        private final int position;
        private Shape shape;
        private long endsAt = Long.MAX_VALUE;
        private Duration until;

        private Open(Shape shape, Fault fault, int position) {
            this.shape = shape;
            this.fault = fault;
            this.position = position;
        }

        /** It ends once this many of the messages that it matches have had such an event. */
        void endAfter(int messages, Kind kind) {
            messagesLeft = messages;
            counted = kind;
        }

        /** Whether it keeps a message until later ones like it come, and so needs no other end. */
        boolean isEndedByAnEcho() {
            return counted != null
                    && (fault instanceof Fault.HoldFirst || fault instanceof Fault.Repeat);
        }
    }

    private final Controls run;
    private final List<Open> all = new ArrayList<>(), open = new ArrayList<>();
    /** The times of the actions that are still to come. */
    private final Queue<Long> instants = new PriorityQueue<>();
    private int crashes;
    private long latest;

    OpenFaults(Controls run) {
        this.run = run;
    }

    /** The time for one more action: just after the present, and after all earlier ones. */
    long nextInstant() {
        latest = Math.max(latest, run.simulation().now()) + GAP;
        instants.add(latest);
        return latest;
    }

    /**
     * Call this before every event. Events of one instant happen in the order in which they were
     * queued, and a script's faults are queued before the run begins. A chain's come later, so they
     * must overtake the messages and timers of their instant, or the script would not repeat the
     * run. With a constant latency, such ties are common.
     */
    void goFirstIfNext() {
        while (!instants.isEmpty() && run.putFaultsFirst(instants.peek())) instants.remove();
    }

    Open begin(Shape shape) {
        Fault fault = shape.apply(Duration.ofNanos(nextInstant()), null);
        var one = new Open(shape, fault, isCrash(fault) ? crashes++ : NO_PLACE);
        if (fault instanceof Fault.Hold) one.endAfter(MOST_HELD, Kind.SEND);
        run.begin(fault, one.position);
        all.add(one);
        open.add(one);
        return one;
    }

    /** The crash comes instead of the node's next sync that follows one of its effects. */
    void aimAtSync(Open crash) {
        int node = crash.fault.nodes().getFirst();
        run.crashBeforeSync(node, () -> {
            long now = run.simulation().now();
            int effects = effectsAt(node, now);
            if (effects == 0 || crash.until != null || now <= crash.fault.at().toNanos()) {
                return false;
            }
            crash.shape = (_, end) ->
                    new Fault.CrashInside(Duration.ofNanos(now - 1), end, node, effects);
            return true;
        });
    }

    private int effectsAt(int node, long time) {
        int effects = 0;
        for (Event e : run.log().outline().reversed()) {
            if (e.time() < time) break;
            if ((e.kind() == Kind.SEND || e.kind() == Kind.SYNC) && e.node().index() == node) {
                effects++;
            }
        }
        return effects;
    }

    /** Counts a message's event towards the ends of the faults that match it. */
    void count(Event e, String type) {
        for (Open one : open) {
            if (one.counted == e.kind() && one.fault instanceof Fault.OnArrival some
                    && some.from().contains(e.from().index()) && some.to().contains(e.to().index())
                    && (some.type() == null || some.type().equals(type))) {
                one.messagesLeft--;
            }
        }
    }

    /** It ends at this time at the latest. */
    void endBy(Open one, long time) {
        one.endsAt = Math.min(one.endsAt, time);
        run.wakeAt(Math.max(one.endsAt, run.simulation().now() + 1));
    }

    /** A pause cannot be ended early. */
    void pause(int node, long duration) {
        Duration at = Duration.ofNanos(nextInstant());
        var pause = new Fault.Pause(at, at.plusNanos(duration), node);
        var one = new Open((_, _) -> pause, pause, NO_PLACE);
        one.until = pause.until();
        instants.add(one.until.toNanos());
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
            if (one.endsAt <= now || one.endsAtMove <= move || one.messagesLeft <= 0) {
                end(open.get(i--));
            }
        }
    }

    /** How many have begun. */
    int size() {
        return all.size();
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
            if (one.until == null
                    || one.fault instanceof Fault.Pause && one.until.toNanos() > now) {
                return true;
            }
        }
        return false;
    }

    /** Just after the last fault, once all have been ended. */
    long healed() {
        long last = latest;
        for (Open one : all) last = Math.max(last, one.until.toNanos());
        long healed = Math.max(last, run.simulation().now()) + GAP;
        instants.add(healed);
        return healed;
    }

    /** In the order of a {@link FaultScript}, once all have been ended. */
    List<Fault> plan() {
        var plan = new ArrayList<Fault>();
        for (Open one : all) {
            plan.add(Math.min(one.position, plan.size()),
                    one.shape.apply(one.fault.at(), one.until));
        }
        return plan;
    }

    static boolean isCrash(Fault fault) {
        return fault instanceof Fault.Crash || fault instanceof Fault.CrashInside;
    }
}
