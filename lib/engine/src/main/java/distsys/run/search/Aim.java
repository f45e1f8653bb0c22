package distsys.run.search;

import distsys.model.Draws;
import distsys.run.FaultModel;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Where the action of a run is, so that a fault can strike there. Nodes are given by index. */
final class Aim {

    private static final int NOBODY = -1;

    private enum Target { ACTOR, PARTNER, LEADER, ANYONE }

    /** Each as often as its weight says. */
    private static final List<Target> TARGETS = Stream.of(
            Collections.nCopies(Policy.AT_ACTOR, Target.ACTOR),
            Collections.nCopies(Policy.AT_PARTNER, Target.PARTNER),
            Collections.nCopies(Policy.AT_LEADER, Target.LEADER),
            Collections.nCopies(Policy.AT_ANYONE, Target.ANYONE)).flatMap(List::stream).toList();

    /** By node. */
    private final boolean[] isInNetwork, isInModel;
    /** The node of the event that the move has waited for, or else of the latest one. */
    private int actor = NOBODY;
    /** The latest message up to then. */
    private int sender = NOBODY, receiver = NOBODY;
    private String type;
    /** The last node to send to several others at once, as leaders and coordinators do. */
    private int broadcaster = NOBODY;
    private Event lastSend;

    /** @throws IllegalArgumentException if the model names a node that is not there */
    Aim(FaultModel model, int nodes) {
        isInNetwork = marked(new boolean[nodes], model.network());
        isInModel = marked(isInNetwork.clone(), model.mortal());
    }

    private static boolean[] marked(boolean[] marks, List<Integer> nodes) {
        for (int node : nodes) {
            if (node < 0 || node >= marks.length) {
                throw new IllegalArgumentException("the fault model names node " + node
                        + "; there are " + marks.length + ", numbered from 0");
            }
            marks[node] = true;
        }
        return marks;
    }

    boolean isInModel(int node) {
        return isInModel[node];
    }

    /** @param messageType counts only if the event is of a message */
    void note(Event e, String messageType) {
        actor = e.node().index();
        if (!e.isMessage() || e.from().index() == e.to().index()) return;
        if (!isInNetwork[e.from().index()] || !isInNetwork[e.to().index()]) return;
        sender = e.from().index();
        receiver = e.to().index();
        type = messageType;
        if (e.kind() != Kind.SEND) return;
        if (lastSend != null && lastSend.time() == e.time() && lastSend.from().index() == sender
                && lastSend.to().index() != receiver) {
            broadcaster = sender;
        }
        lastSend = e;
    }

    /** One of these nodes, most likely one that is involved. */
    int node(Draws draws, List<Integer> among) {
        int chosen = switch (draws.pick(TARGETS)) {
            case ACTOR -> actor;
            case PARTNER -> actor == sender ? receiver : sender;
            case LEADER -> broadcaster;
            case ANYONE -> NOBODY;
        };
        return among.contains(chosen) ? chosen : draws.pick(among);
    }

    /** The one of these nodes that seems to lead, or else any. */
    int broadcaster(Draws draws, List<Integer> among) {
        return among.contains(broadcaster) ? broadcaster : draws.pick(among);
    }

    boolean hasMessage() {
        return type != null;
    }

    int sender() {
        return sender;
    }

    int receiver() {
        return receiver;
    }

    String type() {
        return type;
    }
}
