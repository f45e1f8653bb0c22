// Only the server that proposed a request answers it. A repeat is answered without the log, and a snapshot holds mutable copies.
import distsys.algo.replica.*;
import distsys.algo.replica.Calls.*;

class WaitersStore extends RaftReplica {
    record Op(NodeId client, int number, Call call) {}
    record Session(int number, Answer answer) {}
    record Image(TreeMap<String, String> values, TreeMap<NodeId, Session> sessions) {}

    TreeMap<String, String> values = new TreeMap<>();
    TreeMap<NodeId, Session> sessions = new TreeMap<>();
    final Map<Integer, Op> waiters = new TreeMap<>();

    @Override protected void request(NodeId client, Object request) {
        if (!(request instanceof ClientRequest asked)) return;
        Session session = sessions.get(client);
        if (session != null && asked.number() < session.number()) return;
        if (session != null && asked.number() == session.number()) {
            send(client, new ClientReply(asked.number(), session.answer()));
            return;
        }
        Op op = new Op(client, asked.number(), asked.call());
        int index = propose(op);
        if (index > 0) waiters.put(index, op);
        else send(client, new NotLeader(asked.number()));
    }

    @Override protected void applied(int index, Object command) {
        Op waiter = waiters.remove(index);
        if (!(command instanceof Op op)) return;
        Session session = sessions.get(op.client());
        if (session == null || op.number() > session.number()) {
            session = new Session(op.number(), execute(op.call()));
            sessions.put(op.client(), session);
        }
        if (waiter == null) return;
        if (waiter.client().equals(op.client()) && waiter.number() == op.number() && session.number() == op.number()) {
            send(waiter.client(), new ClientReply(waiter.number(), session.answer()));
        } else {
            send(waiter.client(), new NotLeader(waiter.number()));
        }
    }

    Answer execute(Call call) {
        if (call instanceof Get get) return new Value(values.getOrDefault(get.key(), ""));
        if (call instanceof Put(String key, String value)) values.put(key, value);
        if (call instanceof Append(String key, String text)) values.put(key, values.getOrDefault(key, "") + text);
        return new Done();
    }

    @Override protected Object snapshot() {
        return new Image(new TreeMap<>(values), new TreeMap<>(sessions));
    }

    @Override protected void restore(Object snapshot) {
        Image image = (Image) snapshot;
        values = new TreeMap<>(image.values());
        sessions = new TreeMap<>(image.sessions());
        waiters.clear();
    }
}
