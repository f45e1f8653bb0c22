package distsys.run.sim;

import distsys.run.Script;
import distsys.run.world.CrashedInside;
import distsys.trace.Detail;
import distsys.trace.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Starts, crashes, restarts and pauses nodes, and lets them wait for their disks. */
final class NodeLife {

    private final CurrentEvent event;
    private final NodeTable<?> nodes;
    private final TraceWriter trace;
    private final Failures failures;
    private final Observers<?> observers;
    private final Handlers handlers;
    private final TimerService timers;
    /** When the last of a node's pauses ends, in nanoseconds. */
    private final Map<SimNode, Long> pausedUntil = new HashMap<>();
    private int crashes;

    NodeLife(CurrentEvent event, NodeTable<?> nodes, TraceWriter trace, Failures failures,
             Observers<?> observers, Handlers handlers, TimerService timers) {
        this.event = event;
        this.nodes = nodes;
        this.trace = trace;
        this.failures = failures;
        this.observers = observers;
        this.handlers = handlers;
        this.timers = timers;
    }

    /** Starts a node that has crashed, or was not there yet. */
    void start(SimNode node) {
        if (node.up || failures.any()) return;
        long number = trace.note(node.node == null ? Kind.START : Kind.RESTART, node.index, Detail.NONE);
        node.up = true;
        handlers.handle(node.index, number, node.id, null);
    }

    /** A crash between two events. */
    void crash(SimNode node) {
        if (!node.up) return;
        takeDown(node);
        node.disk().crash(event.key());
        recordCrash(node, Detail.NONE);
        handlers.tellStopped(node);
    }

    /** The same, but it spares just these unsynced writes. */
    void crash(SimNode node, Set<String> spared) {
        node.disk().spare(spared);
        crash(node);
    }

    /**
     * Comes before each send and sync of a node that a fault may let crash inside a handler.
     *
     * @param effect what it is about to do
     * @throws CrashedInside if it crashes here, or has crashed earlier in this handler
     */
    void beforeEffect(SimNode node, Supplier<Detail.Halt> effect) {
        node.mustLive();
        if (!node.crashesNow()) return;
        // Inside its constructor, it has no fields yet.
        if (nodes.ready[node.index] == node.node) observers.readFields(node, event.number);
        Detail.Halt halt = effect.get();
        if (node.up) {
            takeDown(node);
            node.disk().crashInside(event.key());
            recordCrash(node, halt);
            handlers.crashedInside(node);
        }
        throw new CrashedInside();
    }

    private void takeDown(SimNode node) {
        node.up = false;
        node.busyUntil = 0;
        pausedUntil.remove(node);
        nodes.ready[node.index] = null;
        crashes++;
        timers.crash(node);
        if (node.node instanceof Script script) script.crash();
    }

    private void recordCrash(SimNode node, Detail detail) {
        long number = trace.note(Kind.CRASH, node.index, detail);
        trace.recorder.crashed(number, node.id, node.diskInUse());
    }

    /** How many there have been. */
    int crashes() {
        return crashes;
    }

    /** @param until true time, in nanoseconds */
    void pause(SimNode node, long until) {
        if (!node.up) return;
        hold(node, until);
        pausedUntil.merge(node, until, Math::max);
        trace.note(Kind.PAUSE, node.index, Detail.NONE);
    }

    void resume(SimNode node) {
        if (!node.up) return;
        boolean isOver = pausedUntil.getOrDefault(node, 0L) <= event.now;
        trace.note(Kind.RESUME, node.index, isOver ? Detail.NONE : new Detail.StillPaused());
    }

    void synced(SimNode node) {
        trace.note(Kind.SYNC, node.index, Detail.NONE);
        if (node.syncTakes() > 0) {
            hold(node, Math.max(event.now, node.busyUntil) + node.syncTakes());
        }
    }

    private void hold(SimNode node, long until) {
        node.busyUntil = Math.max(node.busyUntil, until);
        nodes.ready[node.index] = null;
    }

    /** Whether the node is paused, or waits for its disk. If that is over, it is ready again. */
    boolean isHeld(SimNode node) {
        if (node.busyUntil > event.now) return true;
        if (node.up) nodes.ready[node.index] = node.node;
        return false;
    }
}
