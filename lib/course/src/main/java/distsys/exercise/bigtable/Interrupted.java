package distsys.exercise.bigtable;

import distsys.algo.bigtable.Tablet.PowerFails;
import distsys.judge.grade.LearnersFault;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Steps;
import java.time.Duration;
import java.util.function.Function;

/**
 * A tablet under test whose power may fail between any two operations of its recovery. A crash inside a handler does not show as much,
 * because it loses everything that was not synced.
 */
final class Interrupted extends Node<Object> {

    static final String LINE = "the power fails during recover()";

    /** Made together with this node, so it acts in this node's name. */
    private final transient Node<?> tablet;
    /** By the time of a start: after how many operations the power fails, or null. The tablet is then silent until it has crashed. */
    private final transient Function<Duration, Integer> failures;

    Interrupted(Node<?> tablet, Function<Duration, Integer> failures) {
        this.tablet = tablet;
        this.failures = failures;
    }

    @Override protected void start() {
        Integer operations = failures.apply(now());
        if (operations != null) receive(id(), new PowerFails(operations));
        try {
            call(null, () -> Lifecycle.start(tablet));
        } catch (LearnersFault fault) {
            // The power failure ends recover() by throwing. Whatever the answer itself throws shows at the other starts.
            if (operations == null || fault.reason() != LearnersFault.Reason.THROWN) throw fault;
            log(LINE);
        }
    }

    @Override protected void receive(NodeId from, Object msg) {
        call(msg, () -> Lifecycle.receive(tablet, from, msg));
    }

    private void call(Object msg, Runnable handler) {
        try {
            handler.run();
        } catch (Steps.Stopped stopped) {
            throw stopped;
        } catch (RuntimeException | Error thrown) {
            // Otherwise it would count as a failure of the check, whose node this is.
            throw LearnersFault.inHandler(id(), tablet.getClass(), msg, thrown);
        }
    }
}
