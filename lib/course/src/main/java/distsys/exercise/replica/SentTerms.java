package distsys.exercise.replica;

import distsys.model.NodeId;
import distsys.trace.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The part of rule 13 that holds for any way of saving: a server restarts in no earlier term than
 * it has put into a message. {@link DiskRules} assume that each handler saves its own changes.
 */
final class SentTerms {

    private final Consumer<Breach> report;
    private final Map<NodeId, Rpc> latest = new HashMap<>();

    SentTerms(Consumer<Breach> report) {
        this.report = report;
    }

    /** It is given a run's turns in order. */
    void check(Turn turn) {
        Rpc sent = turn.trigger().kind() == Kind.RESTART ? latest.remove(turn.server()) : null;
        int term = turn.after().term();
        if (sent != null && term != Fields.UNKNOWN && term < sent.term()) {
            report.accept(turn.breaks(13, "sent %s in term %d before it had synced that term, "
                    + "and restarted in term %d", sent.text().type(), sent.term(), term));
        }
        turn.effects(Kind.SEND).map(Rpc::of).filter(rpc -> rpc != Rpc.OTHER)
                .forEach(rpc -> latest.put(turn.server(), rpc));
    }
}
