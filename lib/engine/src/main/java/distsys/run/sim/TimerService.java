package distsys.run.sim;

import static distsys.run.sim.Simulation.NOBODY;

import distsys.model.Work;
import distsys.run.Settings;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;

/** Sets, cancels and fires the nodes' timers. */
final class TimerService {

    /** While no clock drifts, none is read to set a timer. That saves a cache miss each. */
    private enum Clocks { EVEN, DRIFTING }

    private final CurrentEvent event;
    private final EventQueue queue;
    private final TraceWriter trace;
    private final Machines machines;
    private final boolean keepsDeadlines;
    private Clocks clocks;
    private long timeScales;

    TimerService(Settings settings, CurrentEvent event, EventQueue queue, TraceWriter trace,
                 Machines machines) {
        this.event = event;
        this.queue = queue;
        this.trace = trace;
        this.machines = machines;
        keepsDeadlines = settings.states();
        clocks = settings.drift() == 0 ? Clocks.EVEN : Clocks.DRIFTING;
    }

    void clocksMayDrift() {
        clocks = Clocks.DRIFTING;
    }

    /** See {@link Controls#timeScales}. Kept only while text is deferred. */
    long timeScales() {
        return timeScales;
    }

    /** @param delay on the node's own clock */
    void set(SimNode node, Duration delay, Object value) {
        Item timer = recorded(node.index, value);
        long nanos = delay.toNanos();
        if (clocks == Clocks.DRIFTING) nanos = node.ownClock().real(nanos);
        timer.time = Math.addExact(event.now, nanos);
        if (keepsDeadlines) trace.recorder.due(timer.cause, timer.time);
        else if (trace.recorder.defers()) timeScales |= Long.highestOneBit(nanos);
        Item earlier = node.put(timer);
        if (earlier != null) earlier.cancelled = true;
        queue.add(timer);
    }

    /** A timer whose time the node's machine decides. */
    void set(SimNode node, Work work, Object value) {
        Item timer = recorded(node.index, value);
        if (node.put(timer) != null) throw new IllegalStateException(Work.twice(Canon.text(value)));
        machines.start(node, work, timer);
    }

    /** A timer that the node has not set, and cannot cancel. It is due at once. */
    void cue(int node, Object value) {
        queue.add(recorded(node, value));
    }

    private Item recorded(int node, Object value) {
        Said said = trace.setting(value);
        long number = trace.record(Kind.SET, node, NOBODY, NOBODY, Event.NONE, said, value);
        return Item.timer(event.now, node, value, number, said, event.nextKey());
    }

    void cancel(SimNode node, Object value) {
        Item timer = node.remove(value);
        if (timer == null) return;
        timer.cancelled = true;
        trace.cancelled(timer, value);
        machines.cancel(node, timer);
    }

    /** Records that the timer fires, and returns the number of that event. */
    long fire(SimNode node, Item timer) {
        node.fired(timer);
        return trace.record(Kind.FIRE, node.index, NOBODY, NOBODY, timer.cause, timer.said,
                timer.what);
    }

    void crash(SimNode node) {
        node.clearTimers(timer -> timer.cancelled = true);
        machines.crash(node);
    }
}
