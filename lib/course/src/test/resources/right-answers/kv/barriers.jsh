// Reads stay out of the log. They wait for a barrier that was proposed after they arrived, so a session needs only a number.
import distsys.algo.replica.*;
import distsys.algo.replica.Calls.*;

class BarrierStore extends RaftReplica {
    record Write(NodeId client, int number, Call call) {}
    record Barrier(NodeId server, long life, int serial) {}
    record Read(NodeId client, int number, String key, int serial) {}
    record Image(Map<String, String> values, Map<NodeId, Integer> done) {}

    final Map<String, String> values = new TreeMap<>();
    final Map<NodeId, Integer> done = new TreeMap<>();
    final List<Read> reads = new ArrayList<>();
    long life;
    int serial;

    @Override protected void request(NodeId client, Object request) {
        if (!(request instanceof ClientRequest(int number, Call call))) return;
        if (call instanceof Get(String key)) {
            if (life == 0) life = now().toNanos() + 1;
            serial++;
            if (propose(new Barrier(id(), life, serial)) == 0) send(client, new NotLeader(number));
            else reads.add(new Read(client, number, key, serial));
        } else if (number <= done.getOrDefault(client, 0)) {
            send(client, new ClientReply(number, new Done()));
        } else if (propose(new Write(client, number, call)) == 0) {
            send(client, new NotLeader(number));
        }
    }

    @Override protected void applied(int index, Object command) {
        if (command instanceof Write write) apply(write);
        if (command instanceof Barrier barrier && barrier.server().equals(id()) && barrier.life() == life) release(barrier.serial());
    }

    void apply(Write write) {
        if (write.number() > done.getOrDefault(write.client(), 0)) {
            done.put(write.client(), write.number());
            if (write.call() instanceof Put(String key, String value)) values.put(key, value);
            if (write.call() instanceof Append(String key, String text)) values.merge(key, text, String::concat);
        }
        send(write.client(), new ClientReply(write.number(), new Done()));
    }

    void release(int upTo) {
        while (!reads.isEmpty() && reads.getFirst().serial() <= upTo) {
            Read read = reads.removeFirst();
            send(read.client(), new ClientReply(read.number(), new Value(values.getOrDefault(read.key(), ""))));
        }
    }

    @Override protected Object snapshot() {
        return new Image(Map.copyOf(values), Map.copyOf(done));
    }

    @Override protected void restore(Object snapshot) {
        Image image = (Image) snapshot;
        values.clear();
        values.putAll(image.values());
        done.clear();
        done.putAll(image.done());
    }
}
