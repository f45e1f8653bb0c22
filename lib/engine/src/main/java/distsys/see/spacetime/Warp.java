package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongToDoubleFunction;

/**
 * Where each instant is drawn on a time axis that is not to scale. The order of instants is kept, and so are the two ends of the axis.
 * It is worked out only here: the live diagram gets the knots, and interpolates between them as {@link #at} does.
 *
 * @param knots in the order of time; empty if the axis is to scale
 */
public record Warp(List<Knot> knots) {

    /** The instant {@code time} is drawn where an axis to scale has the instant {@code place}. */
    public record Knot(long time, double place) {}

    private record Flight(long sent, long received) {}

    public static final Warp NONE = new Warp(List.of());

    /** A message that takes less of the axis than this, some 30 pixels, looks like a vertical stroke. */
    private static final double SQUEEZED = 1.0 / 28;
    /** True time is given up only if messages become at least this much wider. */
    private static final double WORTHWHILE = 1.5;
    /** The least distance in steps between two instants, and between two dots on one line. */
    private static final double NEAREST = 0.1, NEXT_DOT = 0.4;
    /** These get no room of their own, or a heartbeat's timer would take it all. */
    private static final Set<Kind> TIMERS = Set.of(Kind.SET, Kind.FIRE, Kind.CANCEL);

    /** {@link #byStep} if true time would squeeze the typical message and steps would not; otherwise to scale. */
    public static Warp ifSqueezed(Trace trace, Window window) {
        List<Flight> flights = flights(trace, window);
        if (flights.isEmpty()) return NONE;
        double toScale = median(flights, time -> time);
        if (toScale >= SQUEEZED * (window.to() - window.from())) return NONE;
        Warp warp = byStep(trace, window);
        return median(flights, warp::at) >= WORTHWHILE * toScale ? warp : NONE;
    }

    /**
     * Every message takes at least one step. A wait takes one step if it is as long as the typical message, and grows only with the
     * logarithm from there, so that of two silences the longer one is still the wider.
     */
    public static Warp byStep(Trace trace, Window window) {
        List<Flight> flights = flights(trace, window);
        if (flights.isEmpty()) return NONE;
        double typical = median(flights, time -> time);
        var lastSent = new HashMap<Long, Long>();
        var lastDot = new HashMap<Long, Long>();
        var lastAt = new HashMap<NodeId, Long>();
        for (Flight f : flights) lastSent.merge(f.received(), f.sent(), Math::max);
        var instants = new TreeSet<>(List.of(window.from(), window.to()));
        for (Event e : window.events()) {
            if (TIMERS.contains(e.kind())) continue;
            instants.add(e.time());
            Long before = e.kind().atNode() ? lastAt.put(e.node(), e.time()) : null;
            if (before != null && before < e.time()) lastDot.merge(e.time(), before, Math::max);
        }

        var steps = new HashMap<Long, Double>();
        double step = 0;
        for (long time : instants) {
            if (time > window.from()) step += stepsOfWait((time - instants.lower(time)) / typical);
            if (lastSent.containsKey(time)) step = Math.max(step, steps.get(lastSent.get(time)) + 1);
            if (lastDot.containsKey(time)) step = Math.max(step, steps.get(lastDot.get(time)) + NEXT_DOT);
            steps.put(time, step);
        }
        double all = step, span = window.to() - window.from();
        return new Warp(instants.stream().map(time -> new Knot(time, window.from() + span * (steps.get(time) / all))).toList());
    }

    /** @param messages how long the wait is, in typical messages */
    private static double stepsOfWait(double messages) {
        return messages <= 1 ? Math.max(NEAREST, messages) : 1 + StrictMath.log(messages) / 3;
    }

    /** The messages between two nodes that are sent and received in the window, and take some time. */
    private static List<Flight> flights(Trace trace, Window window) {
        var flights = new ArrayList<Flight>();
        for (Event e : window.events()) {
            if (e.kind() != Kind.DELIVER || e.node().equals(e.from()) || e.cause() < window.events().getFirst().seq()) continue;
            Event send = trace.has(e.cause()) ? trace.event(e.cause()) : e;
            if (send.kind() == Kind.SEND && send.time() < e.time()) flights.add(new Flight(send.time(), e.time()));
        }
        return flights;
    }

    private static double median(List<Flight> flights, LongToDoubleFunction place) {
        return flights.stream().mapToDouble(f -> place.applyAsDouble(f.received()) - place.applyAsDouble(f.sent())).sorted()
                .toArray()[flights.size() / 2];
    }

    public boolean isToScale() {
        return knots.isEmpty();
    }

    /** Where this instant is drawn. Outside the knots, time is to scale. */
    public double at(long time) {
        int found = Collections.binarySearch(knots, new Knot(time, 0), Comparator.comparingLong(Knot::time));
        if (found >= 0) return knots.get(found).place();
        int next = -found - 1;
        if (next == 0 || next == knots.size()) return time;
        Knot a = knots.get(next - 1), b = knots.get(next);
        return a.place() + (b.place() - a.place()) * (time - a.time()) / (b.time() - a.time());
    }
}
