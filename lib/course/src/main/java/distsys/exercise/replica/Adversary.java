package distsys.exercise.replica;

import distsys.model.Draws;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.sim.Steering;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.lazy.LazyList;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/**
 * Watches a run and injects faults in moves, each of which says when the next is due. It knows only who sends to whom and what
 * {@code Replica} logs, and nothing about an answer's messages.
 */
abstract class Adversary implements Predicate<Steering> {

    final Draws draws;
    final int size;
    Steering simulation;
    Disruptions disrupt;
    private List<Event> events;
    private int eventsRead;

    /** Null once the run is over. */
    private Runnable next;
    private Predicate<Event> awaited = _ -> false;
    /** Times in nanoseconds. */
    private long deadline, lastMove = -1;
    private boolean isDue;

    Adversary(Draws draws, int size) {
        this.draws = draws;
        this.size = size;
    }

    /** The first move. */
    abstract void begin();

    /** Called for every event. Its message may have no text. */
    abstract void observe(Event e);

    /** What it has done in the run. */
    List<Fault> faults() {
        return simulation.faults();
    }

    /** Makes the next move if it is due, and returns whether the run is over. */
    @Override public boolean test(Steering running) {
        if (simulation == null) {
            simulation = running;
            events = LazyList.outline(running.events());
            disrupt = new Disruptions(running, draws, size);
            next = this::begin;
        }
        isDue |= running.now() >= deadline;
        while (eventsRead < events.size()) read(events.get(eventsRead++));
        // The last move's faults have not begun until time has passed, and cannot be healed before.
        if (!isDue || running.now() == lastMove) return false;
        if (next == null) return true;
        isDue = false;
        lastMove = running.now();
        next.run();
        return false;
    }

    private void read(Event e) {
        // No network lies between a server and itself, so those messages are never duplicated.
        if (e.kind() == Kind.SEND && isBetweenServers(e)) disrupt.remember(e);
        if (e.kind() == Kind.DELIVER) disrupt.hasArrived(e);
        observe(e);
        if (!isDue && awaited.test(e)) {
            isDue = true;
            if (simulation.now() == lastMove) simulation.wakeAfter(Duration.ofNanos(1));
        }
    }

    /** The next move follows the first such event, or comes after this many milliseconds. A null move ends the run. */
    final void await(int millis, Predicate<Event> event, Runnable move) {
        awaited = event;
        deadline = simulation.now() + Duration.ofMillis(millis).toNanos();
        simulation.wakeAfter(Duration.ofMillis(millis));
        next = move;
    }

    static boolean isWin(Event e) {
        return Seen.term(e) > 0;
    }

    final boolean isServer(NodeId node) {
        return node.index() < size;
    }

    /** For a send. */
    final boolean isBetweenServers(Event e) {
        return isServer(e.from()) && isServer(e.to()) && !e.from().equals(e.to());
    }
}
