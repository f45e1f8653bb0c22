package distsys.exercise.clock;

import distsys.algo.clock.Lock;
import distsys.judge.grade.LearnersFault;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Steps;
import java.util.function.Supplier;

/**
 * A lock under test that wants the resource many times, and at the same moments as all the others. Three wishes keep the stamps small,
 * and wishes at random moments seldom have equal stamps after the first.
 */
final class Punctual extends Node<Object> {

    /** Enough for stamps beyond 127, up to which {@code ==} works on {@code Long}s. */
    private static final int WISHES = 45;
    /** Between two wishes: time enough for all to have had their turn. */
    private static final long PERIOD_MILLIS = 200;

    /** Made together with this node, so it acts in this node's name. */
    private final transient Node<?> lock;
    private transient Object want;
    private int served;

    Punctual(Supplier<? extends Node<?>> make) {
        lock = make.get();
    }

    @Override protected void start() {
        Lifecycle.start(lock);
    }

    @Override protected void receive(NodeId from, Object msg) {
        pass(lock, id(), from, msg);
        if (isTimer(msg, "Want")) want = msg;
        if (!isTimer(msg, "Done")) return;
        served++;
        // This also moves the lock's own timer, if it has set one.
        if (served < WISHES) after(ms((now().toMillis() / PERIOD_MILLIS + 1) * PERIOD_MILLIS).minus(now()), want);
    }

    /** Hands the message to the lock, which runs inside the node {@code at}. */
    static void pass(Node<?> lock, NodeId at, NodeId from, Object msg) {
        try {
            Lifecycle.receive(lock, from, msg);
        } catch (Steps.Stopped stopped) {
            throw stopped;
        } catch (RuntimeException | Error thrown) {
            // Otherwise it would count as a failure of the check, whose node this is.
            throw LearnersFault.inHandler(at, lock.getClass(), msg, thrown);
        }
    }

    /** The timers are private to {@link Lock}, and the lock under test may run in another process. */
    static boolean isTimer(Object msg, String name) {
        return msg.getClass().getNestHost() == Lock.class && msg.getClass().getSimpleName().equals(name);
    }
}
