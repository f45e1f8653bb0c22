package distsys.run.sim;

import distsys.model.Node;
import distsys.run.Supervision;
import distsys.run.tape.Tape;
import distsys.run.world.Recorder;
import distsys.trace.Event;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/** Those who look at the nodes between events: the trace's fields, claims, probes and an end. */
final class Observers<N extends Node<?>> {

    /** When code other than the nodes' runs. Most long runs have none, and skip all questions. */
    private enum Attention { AT_THE_END, AT_EACH_EVENT }

    /** A claim is about the whole cluster, so it is not judged until all nodes have started. */
    private enum Claims { NONE, WAITING, JUDGED }

    final Supervisor<N> supervisor;

    private final boolean keepsFields;
    private final Recorder recorder;
    private final Failures failures;
    private BooleanSupplier isOver = () -> false;
    private Attention attention;
    private Claims claims;

    Observers(Supervision<N> wanted, boolean keepsFields, NodeTable<N> nodes, CurrentEvent event,
              Recorder recorder, Failures failures) {
        this.keepsFields = keepsFields;
        this.recorder = recorder;
        this.failures = failures;
        supervisor = new Supervisor<>(wanted, nodes::instances, nodes::running,
                instant -> event.now = instant);
        attention = wanted.equals(Supervision.none()) ? Attention.AT_THE_END
                : Attention.AT_EACH_EVENT;
        claims = supervisor.hasClaims() ? Claims.WAITING : Claims.NONE;
    }

    /** @param condition asked before every event */
    void endWhen(BooleanSupplier condition) {
        isOver = condition;
        attention = Attention.AT_EACH_EVENT;
    }

    /** @param observer is told each time up to which the nodes will stay as they are */
    void tell(LongConsumer observer) {
        supervisor.observer = observer;
        attention = Attention.AT_EACH_EVENT;
    }

    boolean areWatching() {
        return attention == Attention.AT_EACH_EVENT;
    }

    boolean haveEndedTheRun() {
        return isOver.getAsBoolean() || supervisor.isOver();
    }

    /** The nodes stay as they are until this time, in nanoseconds. */
    void beforeEventAt(long time) {
        supervisor.upTo(time - 1);
    }

    void allHaveStarted(SimNode[] nodes) {
        if (claims == Claims.NONE) return;
        claims = Claims.JUDGED;
        judge(nodes[nodes.length - 1], Event.NONE, null);
    }

    /** @param message null for a start */
    void afterHandler(SimNode node, long number, Object message) {
        if (keepsFields && !failures.any() && node.up) readFields(node, number);
        if (claims == Claims.JUDGED) judge(node, number, message);
    }

    /** Whether {@link #afterHandler} does anything. If not, its node need not be fetched. */
    boolean followHandlers() {
        return keepsFields || claims == Claims.JUDGED;
    }

    /** Notes the fields that the event with this number has changed, if the trace keeps them. */
    void readFields(SimNode node, long number) {
        if (!keepsFields) return;
        try (var _ = Tape.mute()) {
            recorder.changed(number, node.id, node.node, node.diskInUse());
        } catch (RuntimeException unreadable) {
            failures.threw(node, number, null, unreadable);
        }
    }

    private void judge(SimNode node, long number, Object message) {
        if (failures.any()) return;
        Supervision.Violated violated = supervisor.violated();
        if (violated != null) failures.threw(node, number, message, violated);
    }
}
