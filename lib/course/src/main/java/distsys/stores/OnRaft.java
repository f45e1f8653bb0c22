package distsys.stores;

import distsys.algo.replica.RaftReplica;
import distsys.algo.store.Answer;
import distsys.algo.store.Ask;
import distsys.algo.store.Step;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;

/** The store of lab 60 for clients that stay with one server: it passes on what it cannot propose, and answers what is committed. */
final class OnRaft extends RaftReplica {

    private record Wanted(NodeId home, NodeId client, Ask ask) {}

    private final Map<String, Object> data = new TreeMap<>();

    @Override protected void request(NodeId from, Object request) {
        if (request instanceof Wanted) {
            propose(request);
        } else if (request instanceof Ask ask) {
            var wanted = new Wanted(id(), from, ask);
            if (propose(wanted) == 0) for (NodeId other : others()) send(other, new Own(id(), wanted));
        }
    }

    @Override protected void applied(int index, Object command) {
        if (!(command instanceof Wanted(NodeId home, NodeId client, Ask ask))) return;
        var seen = new ArrayList<Step>();
        for (Step step : ask.steps()) {
            seen.add(step.seeing(data.get(step.key())));
            if (!step.isRead()) data.put(step.key(), step.after(data.get(step.key())));
        }
        if (home.equals(id())) send(client, new Answer(ask.ticket(), true, seen));
    }

    @Override protected Object snapshot() {
        return null;
    }
}
