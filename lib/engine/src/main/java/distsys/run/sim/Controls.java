package distsys.run.sim;

import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.world.EventLog;
import distsys.trace.Event;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What the grader and the fault search may do to a simulation, beyond its public API. Times are in
 * nanoseconds, and must lie in the future.
 */
public record Controls(Simulation<?> simulation) {

    /**
     * Messages are written as text only when their events are read. Call it before the run. It does
     * nothing if the run has a strict digest, keeps its fields or is being debugged.
     */
    public void deferText() {
        simulation.trace.recorder.deferText();
    }

    /** The events so far; null unless their text is deferred. */
    public EventLog log() {
        return simulation.trace.recorder.log();
    }

    /** The events that have been kept so far. The list grows with the run. */
    public List<Event> events() {
        return simulation.trace.recorder.events();
    }

    /** Sets how a message's type is found, for messages that stand for those of another process. */
    public void findTypesBy(Function<Object, String> typeOf) {
        simulation.faults.typeOf = typeOf;
    }

    /** A handler that throws such a thing ends there, and the run goes on. */
    public void excuse(Predicate<Throwable> isExcused) {
        simulation.handlers.isExcused = isExcused;
    }

    public String typeOf(Object message) {
        return simulation.faults.typeOf.apply(message);
    }

    /** @param isOver is asked before every event */
    public void endWhen(BooleanSupplier isOver) {
        simulation.observers.endWhen(isOver);
    }

    /**
     * The nodes as they are now, by index: a crashed one as it was, and null if it never started.
     */
    public static <N extends Node<?>> List<N> instances(Simulation<N> simulation) {
        return simulation.nodes.instances();
    }

    public int nodes() {
        return simulation.nodes.ids.size();
    }

    /** How many deliveries, losses, timers and faults have been handled. */
    public long steps() {
        return simulation.handled;
    }

    /** The delays of the timers so far, each rounded down to a power of two, as bits. */
    public long timeScales() {
        return simulation.timers.timeScales();
    }

    /** Makes sure that there is an event at this time. */
    public void wakeAt(long time) {
        simulation.faults.schedule(time, 0, () -> { });
    }

    /**
     * If the next event is at this time, lets the faults and cues of that instant go before its
     * messages and timers. Returns false if the next event is earlier.
     */
    public boolean putFaultsFirst(long time) {
        return simulation.faults.putFaultsFirst(time);
    }

    /**
     * Begins a fault, whose end may be left to {@link #end}.
     *
     * @param position what the run draws is as if the fault had this place among those that follow
     *                 the settings' own in a plan
     */
    public void begin(Fault fault, int position) {
        simulation.faults.begin(fault, position);
    }

    /** Ends a fault that has begun without an end. */
    public void end(Fault fault, int position, long time) {
        simulation.faults.end(fault, position, time);
    }

    /**
     * While a crash inside a handler awaits this node, it comes at the first sync where this is
     * true.
     */
    public void crashBeforeSync(int node, BooleanSupplier isNow) {
        simulation.nodes.all[node].crashBeforeSync(isNow);
    }

    /** At this time, a timer with this immutable value fires at this node, unless it is down. */
    public void cue(int node, long time, Object value) {
        simulation.faults.cue(node, time, value);
    }
}
