package distsys.run.sim;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.platform.Platform;
import distsys.run.Outcome.Failure;
import distsys.run.world.Blame;
import distsys.run.world.CaughtErrors;
import distsys.run.world.Outside;
import distsys.trace.Event;
import distsys.trace.Times;
import java.util.Arrays;

/** The ways in which a run fails. Each records the failure, and the loop ends at the next event. */
final class Failures {

    private final CurrentEvent event;
    private final TraceWriter trace;
    private final SimNode[] nodes;
    /** The static fields that the nodes' code names: nobody may change them. */
    private final Outside statics = new Outside();
    private Failure failure;

    Failures(CurrentEvent event, TraceWriter trace, SimNode[] nodes) {
        this.event = event;
        this.trace = trace;
        this.nodes = nodes;
    }

    boolean any() {
        return failure != null;
    }

    /** Null if there is none. */
    Failure latest() {
        return failure;
    }

    /** The handler of event {@code number} threw, or a claim did not hold after it. */
    void threw(SimNode node, long number, Object message, Throwable thrown) {
        CaughtErrors.report(thrown);
        if (Platform.current().isEndlessWait(thrown)) {
            var blocked = new Watchdog.Blocked(thrown.getStackTrace());
            at(node, blocked.getMessage(), blocked);
            return;
        }
        Class<?> type = node.node == null ? null : node.node.getClass();
        String sentence = Blame.sentence(node.id, type, message, event.now, thrown);
        failure = new Failure(node.id, number, sentence, thrown);
        trace.failed(node.index, number, sentence);
    }

    /** @param cause null if no node did it, but a fault that asked for what cannot be */
    void at(SimNode node, String sentence, Throwable cause) {
        at(node, node.id, sentence, cause);
    }

    /** The failure shows at one node, but is another's doing. */
    void at(SimNode node, NodeId culprit, String sentence, Throwable cause) {
        failure = new Failure(culprit, record(node, sentence),
                node.id + " at " + Times.text(event.now) + ": " + sentence, cause);
    }

    /** The sentence has no time in it, because that would differ from run to run. */
    void breached(Confinement.Breach breach) {
        SimNode node = breach.node() == null ? nodes[event.node] : breach.node();
        String sentence = breach.error().getMessage() + Blame.line(breach.error());
        failure = new Failure(node.id, record(node, sentence), sentence, breach.error());
    }

    void watchStaticsOf(Node<?> node) {
        statics.meet(node.getClass());
    }

    /** Fails if a static field has changed, and returns whether. Who did it, nobody knows. */
    boolean checkStatics() {
        Outside.Changed changed = statics.changed();
        if (changed == null) return false;
        SimNode any = Arrays.stream(nodes)
                .filter(each -> each.node != null && each.node.getClass() == changed.type())
                .findFirst().orElse(nodes[0]);
        String sentence = changed.getMessage();
        failure = new Failure(any.id, record(any, sentence), sentence, changed);
        return true;
    }

    private long record(SimNode node, String sentence) {
        return trace.failed(node.index, Event.NONE, sentence);
    }
}
