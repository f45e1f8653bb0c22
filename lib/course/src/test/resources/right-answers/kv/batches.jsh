// Requests that arrive within 5 ms share one log entry. Values and sessions are mutable objects, so a snapshot needs deep copies.
import distsys.algo.replica.*;
import distsys.algo.replica.Calls.*;

class BatchingStore extends RaftReplica {
    record Op(NodeId client, int number, Call call) {}
    record Batch(List<Op> ops) {}
    record Flush() {}
    record Image(Map<String, List<String>> pieces, Map<NodeId, Integer> numbers, Map<NodeId, Answer> answers) {}

    final Map<String, List<String>> pieces = new TreeMap<>();
    final Map<NodeId, Integer> numbers = new TreeMap<>();
    final Map<NodeId, Answer> answers = new TreeMap<>();
    final List<Op> open = new ArrayList<>();

    @Override protected void request(NodeId client, Object request) {
        if (request instanceof Flush) flush();
        if (!(request instanceof ClientRequest(int number, Call call))) return;
        if (open.isEmpty()) after(ms(5), new Own(id(), new Flush()));
        open.add(new Op(client, number, call));
    }

    void flush() {
        if (propose(new Batch(List.copyOf(open))) == 0) {
            for (Op op : open) send(op.client(), new NotLeader(op.number()));
        }
        open.clear();
    }

    @Override protected void applied(int index, Object command) {
        if (!(command instanceof Batch batch)) return;
        for (Op op : batch.ops()) {
            int latest = numbers.getOrDefault(op.client(), 0);
            if (op.number() < latest) continue;
            if (op.number() > latest) {
                answers.put(op.client(), execute(op.call()));
                numbers.put(op.client(), op.number());
            }
            send(op.client(), new ClientReply(op.number(), answers.get(op.client())));
        }
    }

    Answer execute(Call call) {
        if (call instanceof Get(String key)) return new Value(String.join("", pieces.getOrDefault(key, List.of())));
        if (call instanceof Put(String key, String value)) pieces.put(key, new ArrayList<>(List.of(value)));
        if (call instanceof Append(String key, String text)) pieces.computeIfAbsent(key, _ -> new ArrayList<>()).add(text);
        return new Done();
    }

    @Override protected Object snapshot() {
        Map<String, List<String>> copy = new TreeMap<>();
        for (String key : pieces.keySet()) copy.put(key, new ArrayList<>(pieces.get(key)));
        return new Image(copy, new TreeMap<>(numbers), new TreeMap<>(answers));
    }

    @Override protected void restore(Object snapshot) {
        Image image = (Image) snapshot;
        pieces.clear();
        for (String key : image.pieces().keySet()) pieces.put(key, new ArrayList<>(image.pieces().get(key)));
        numbers.clear();
        numbers.putAll(image.numbers());
        answers.clear();
        answers.putAll(image.answers());
    }
}
