package distsys.algo.gfs;

import distsys.model.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** A chunkserver that can do all that is asked of it: also order writes and appends as a primary, and copy a chunk from another one. */
public class Chunkserver extends Primary {

    /** What a copy may take of the network: 6.25 MB/s (§6.2.5), so a megabyte in 160 ms. */
    private static final Duration PACE = Duration.ofMillis(160);
    /** So many blocks it asks for at once when it copies. */
    private static final int STEP = 4;

    private record Open(NodeId client, Data data, int offset, int missing, boolean ok) {}
    private record Copy(int chunk, NodeId source, int blocks, Duration asked) {}
    private record Next(int chunk, int offset) {}

    private final transient Map<Integer, Integer> stock;
    private final Map<Mutation, Open> open = new LinkedHashMap<>();
    private final Map<Integer, Copy> copies = new TreeMap<>();

    public Chunkserver() {
        this(Map.of());
    }

    /** @param stock what is on its disk from the beginning: how many blocks, by chunk */
    public Chunkserver(Map<Integer, Integer> stock) {
        this.stock = stock;
    }

    @Override protected void start() {
        if (disk().keys().isEmpty()) {
            stock.forEach((chunk, blocks) -> disk().write(key(chunk), Chunk.EMPTY.with(0, new Data("stock", blocks))));
            disk().sync();
        }
        super.start();
    }

    @Override protected void append(NodeId client, int chunk, Data data) {
        int offset = length(chunk);
        if (!leads(chunk) || offset + data.blocks() <= Chunk.BLOCKS) {
            write(client, chunk, offset, data);
            return;
        }
        // §3.3: it does not fit. The rest of the chunk is padded everywhere, so nobody appends here any more.
        if (offset < Chunk.BLOCKS) {
            Data padding = Data.padding(Chunk.BLOCKS - offset);
            put(chunk, offset, padding);
            forward(chunk, offset, padding);
        }
        send(client, new NextChunk(data));
    }

    @Override protected void write(NodeId client, int chunk, int offset, Data data) {
        // §3.1: what the primary cannot do itself gets no serial number, and no secondary hears of it.
        if (!leads(chunk) || !put(chunk, offset, data)) {
            send(client, new Failed(data));
            return;
        }
        Mutation mutation = forward(chunk, offset, data);
        if (secondaries(chunk).isEmpty()) send(client, new Done(data, offset));
        else open.put(mutation, new Open(client, data, offset, secondaries(chunk).size(), true));
    }

    @Override protected void stored(Mutation mutation, boolean ok) {
        Open known = open.remove(mutation);
        if (known == null) return;                                          // padding: nobody waits for it
        var now = new Open(known.client, known.data, known.offset, known.missing - 1, known.ok && ok);
        if (now.missing > 0) open.put(mutation, now);
        // §3.3: done means that the data is at one offset of all replicas.
        else send(now.client, now.ok ? new Done(now.data, now.offset) : new Failed(now.data));
    }

    @Override protected void hear(NodeId from, Object message) {
        switch (message) {
            case Master.Clone(int chunk, NodeId source, int blocks) -> {
                copies.put(chunk, new Copy(chunk, source, blocks, now()));
                ask(chunk, 0);
            }
            case Next(int chunk, int offset) -> ask(chunk, offset);
            case Packet packet -> { }
            case Content content -> copied(content);
            default -> super.hear(from, message);
        }
    }

    private void ask(int chunk, int offset) {
        Copy copy = copies.get(chunk);
        if (offset >= copy.blocks) {
            copies.remove(chunk);
            send(members().getFirst(), new Master.Cloned(chunk));
            return;
        }
        copies.put(chunk, new Copy(chunk, copy.source, copy.blocks, now()));
        send(copy.source, new Read(chunk, offset, Math.min(STEP, copy.blocks - offset)));
    }

    private void copied(Content content) {
        int chunk = content.chunk();
        Copy copy = copies.get(chunk);
        if (copy == null) return;
        // The master does not know how long a chunk has become: there may be less than it said.
        int offset = content.blocks().isEmpty() ? copy.blocks : content.offset() + content.blocks().size();
        disk().write(key(chunk), chunk(chunk).with(content.offset(), content.blocks()));
        // §4.3: it goes on later than it could, so that clients have the rest of the network.
        Duration left = PACE.multipliedBy(content.blocks().size()).minus(now().minus(copy.asked));
        after(left.isNegative() ? Duration.ZERO : left, new Next(chunk, offset));
    }
}
