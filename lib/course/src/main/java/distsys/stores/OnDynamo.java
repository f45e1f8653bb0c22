package distsys.stores;

import distsys.algo.dynamo.Server.Get;
import distsys.algo.dynamo.Server.GetOk;
import distsys.algo.dynamo.Server.Put;
import distsys.algo.dynamo.Server.PutOk;
import distsys.algo.dynamo.Version;
import distsys.algo.store.Answer;
import distsys.algo.store.Ask;
import distsys.algo.store.Step;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Registers on the store of lesson 56: who writes replaces all versions, and who reads several takes the one that was written last. */
final class OnDynamo extends Node<Object> {

    private record Open(NodeId client, Ask ask) {}

    private final Map<Integer, Open> open = new TreeMap<>();
    private int last;

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Ask ask -> {
                open.put(++last, new Open(from, ask));
                send(store(), new Get(last, ask.steps().getFirst().key()));
            }
            case GetOk ok when open.containsKey(ok.number()) -> {
                Step step = open.get(ok.number()).ask().steps().getFirst();
                if (step.isRead()) end(ok.number(), step.seeing(latest(ok.versions())));
                else send(store(), new Put(ok.number(), step.key(), step.value(), ok.seen()));
            }
            case PutOk ok when open.containsKey(ok.number()) -> end(ok.number(), open.get(ok.number()).ask().steps().getFirst());
            default -> { }
        }
    }

    private NodeId store() {
        return members().get(id().index() + 6);
    }

    /** Clients write the number of their question, so the greatest is the latest. */
    private static Object latest(List<Version> versions) {
        return versions.stream().map(Version::value).max((a, b) -> Long.compare((Long) a, (Long) b)).orElse(null);
    }

    private void end(int number, Step step) {
        Open done = open.remove(number);
        send(done.client(), new Answer(done.ask().ticket(), true, List.of(step)));
    }
}
