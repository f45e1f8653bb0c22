package distsys.exercise.kv;

import distsys.algo.replica.Calls.Answer;
import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.ClientReply;
import distsys.algo.replica.Calls.ClientRequest;
import distsys.algo.replica.Calls.Done;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.algo.replica.Calls.Value;
import distsys.algo.replica.RaftReplica;
import distsys.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/** A right answer to all three parts, with the seams at which the mutants differ. */
class RightStore extends RaftReplica {

    record Wanted(NodeId client, int number, Call what) {}
    record Last(int number, Answer answer) {}
    record All(Map<String, String> data, Map<NodeId, Last> last) {}

    final Map<String, String> data = new TreeMap<>();
    final Map<NodeId, Last> last = new TreeMap<>();
    final Map<Integer, Wanted> waiting = new TreeMap<>();

    @Override protected void request(NodeId client, Object request) {
        if (request instanceof ClientRequest(int number, Call what)) want(new Wanted(client, number, what));
    }

    void want(Wanted wanted) {
        int index = propose(wanted);
        if (index == 0) send(wanted.client(), new NotLeader(wanted.number()));
        else waiting.put(index, wanted);
    }

    @Override protected void applied(int index, Object command) {
        if (!(command instanceof Wanted wanted)) return;
        if (isNew(wanted)) last.put(wanted.client(), new Last(wanted.number(), carryOut(wanted.what())));
        answer(waiting.remove(index), wanted);
    }

    boolean isNew(Wanted wanted) {
        return !last.containsKey(wanted.client()) || last.get(wanted.client()).number() < wanted.number();
    }

    /** {@code asked} is what a client of this server waits for at this index; null if none does. */
    void answer(Wanted asked, Wanted done) {
        if (done.equals(asked)) reply(done);
    }

    void reply(Wanted done) {
        Last answer = last.get(done.client());
        if (answer.number() == done.number()) send(done.client(), new ClientReply(done.number(), answer.answer()));
    }

    Answer carryOut(Call what) {
        return switch (what) {
            case Put(String key, String value) -> {
                data.put(key, value);
                yield new Done();
            }
            case Append(String key, String text) -> {
                data.merge(key, text, String::concat);
                yield new Done();
            }
            case Get(String key) -> new Value(data.getOrDefault(key, ""));
        };
    }

    @Override protected Object snapshot() {
        return new All(Map.copyOf(data), Map.copyOf(last));
    }

    @Override protected void restore(Object snapshot) {
        All all = (All) snapshot;
        data.clear();
        data.putAll(all.data());
        last.clear();
        last.putAll(all.last());
    }
}
