package distsys.run.sim;

import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Steps;
import distsys.run.Script;
import distsys.run.tape.Tape;
import distsys.run.world.Blame;
import distsys.run.world.Blocking;
import distsys.run.world.CaughtErrors;
import distsys.run.world.CrashedInside;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Calls the learner's code: constructors, {@code start}, {@code receive} and {@code stop}. Whatever
 * that throws ends the run, not the caller.
 */
final class Handlers {

    /** If a node might block, the run moves to another thread before it starts: see Watchdog. */
    private enum RunThread { MAY_MOVE, MUST_MOVE, STAYS }

    final StepBudget steps = new StepBudget();
    final ThreadWatch threads;
    /** See {@link Controls#excuse}. */
    Predicate<Throwable> isExcused = _ -> false;

    private final CurrentEvent event;
    private final Confinement confinement;
    private final NodeTable<?> nodes;
    private final Node<?>[] ready;
    /** Null unless the debugger is replaying. */
    private final Tape tape;
    private final Failures failures;
    private final Observers<?> observers;
    /** The nodes that have yet to be told that they have stopped. */
    private final Set<SimNode> stoppable = new LinkedHashSet<>();
    private RunThread thread = steps.isLimitedByCaller() ? RunThread.STAYS : RunThread.MAY_MOVE;
    /** The node that has crashed inside the handler that is running; else null. */
    private SimNode crashed;

    Handlers(CurrentEvent event, Confinement confinement, NodeTable<?> nodes, Tape tape,
             Failures failures, Observers<?> observers) {
        this.confinement = confinement;
        this.event = event;
        this.nodes = nodes;
        this.ready = nodes.ready;
        this.tape = tape;
        this.failures = failures;
        this.observers = observers;
        threads = new ThreadWatch(() -> nodes.all[event.node]);
    }

    /**
     * Runs one handler.
     *
     * @param number  of its event in the trace
     * @param message null to make the node and start it
     */
    void handle(int node, long number, NodeId from, Object message) {
        event.number = number;
        event.node = node;
        steps.beginHandler();
        if (tape != null) tape.begin(number);
        try {
            if (message == null) start(nodes.all[node]);
            else Lifecycle.receive(ready[node], from, message);
        } catch (Steps.Stopped stopped) {
            throw stopped;
        } catch (CrashedInside _) {
            // The crash has been recorded where it happened.
        } catch (Throwable thrown) {
            // Describing the message calls its accessors, which count steps too.
            steps.renew();
            SimNode at = nodes.all[node];
            if (at.node == null || !isExcused.test(thrown)) {
                failures.threw(at, number, message, thrown);
            }
        } finally {
            if (tape != null) tape.end();
            steps.endHandler();
        }
        if (crashed != null) finishCrash();
        if (observers.followHandlers() && !mustMove()) {
            observers.afterHandler(nodes.all[node], number, message);
        }
    }

    private void start(SimNode node) {
        if (mustMove()) {
            thread = RunThread.STAYS;
        } else {
            create(node);
            if (thread == RunThread.MAY_MOVE && Blocking.isPossibleIn(node.node.getClass())
                    && Watchdog.canWatch()) {
                thread = RunThread.MUST_MOVE;
                return;
            }
        }
        Lifecycle.start(node.node);
    }

    private void create(SimNode node) {
        if (!Script.hasEnded(node.node)) {
            node.node = Lifecycle.create(node, nodes.factory(node.index));
        }
        threads.constructed(node);
        failures.watchStaticsOf(node.node);
        if (tape != null) tape.meet(node.node.getClass());
        // Its constructor may have written to a slow disk.
        if (node.busyUntil <= event.now) ready[node.index] = node.node;
        if (node.node instanceof Lifecycle.Stoppable) stoppable.add(node);
    }

    /** Whether the latest node has been made, but must be started by {@link #moveAndThen}. */
    boolean mustMove() {
        return thread == RunThread.MUST_MOVE;
    }

    /**
     * Starts that node on a watchdog's thread, and goes on there.
     *
     * @throws Watchdog.Blocked if a handler blocks
     */
    <T> T moveAndThen(Supplier<T> rest) throws Watchdog.Blocked {
        try {
            return Watchdog.watch(() -> threads.during(() -> {
                confinement.claim();
                steps.moveToThisThread();
                handle(event.node, event.number, nodes.ids.get(event.node), null);
                return rest.get();
            }), () -> event.number);
        } finally {
            confinement.claim();
        }
    }

    void stayOnThisThread() {
        thread = RunThread.STAYS;
    }

    /** The node is told once its handler has ended. */
    void crashedInside(SimNode node) {
        crashed = node;
    }

    private void finishCrash() {
        SimNode node = crashed;
        crashed = null;
        tellStopped(node);
        node.forget();
    }

    void stopAll() {
        while (!stoppable.isEmpty()) tellStopped(stoppable.iterator().next());
    }

    void tellStopped(SimNode node) {
        if (stoppable.isEmpty() || !stoppable.remove(node)) return;
        Node<?> instance = node.node;
        try (var _ = Steps.scope(Steps.HANDLER_BUDGET)) {
            confinement.mute(() -> ((Lifecycle.Stoppable) instance).stop(!node.up));
        } catch (Steps.Stopped stopped) {
            throw stopped;
        } catch (Throwable thrown) {
            CaughtErrors.report(thrown);
            if (!failures.any()) {
                failures.at(node, "stop(…) threw " + thrown + Blame.line(thrown), thrown);
            }
        }
        if (!node.up) node.forget();
    }
}
