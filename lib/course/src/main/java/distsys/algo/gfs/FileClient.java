package distsys.algo.gfs;

import distsys.algo.gfs.Primary.Append;
import distsys.algo.gfs.Primary.Content;
import distsys.algo.gfs.Primary.Done;
import distsys.algo.gfs.Primary.Failed;
import distsys.algo.gfs.Primary.NextChunk;
import distsys.algo.gfs.Primary.Packet;
import distsys.algo.gfs.Primary.Push;
import distsys.algo.gfs.Primary.Read;
import distsys.algo.gfs.Primary.Received;
import distsys.algo.gfs.Primary.Write;
import distsys.model.ClientNode;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * An application with the file system's client code, which does one thing after the other. The first node of its cluster is the master;
 * it is asked once for each chunk, and again where that no longer works (§2.4, §3.1).
 */
public abstract class FileClient extends Station implements ClientNode {

    private record Again() {}

    /** A read has no data; a write has an offset, an append has -1. */
    private record Task(String file, int index, int offset, int blocks, Data data) {}

    /** §3.1: after so many failures it begins anew, with the master. */
    private static final int ATTEMPTS = 3;
    private static final Duration PAUSE = Duration.ofMillis(100), PATIENCE = Duration.ofSeconds(20);

    private final transient int portion;
    private final Map<String, Master.Found> places = new TreeMap<>();
    private final Map<String, Integer> ends = new TreeMap<>();              // by file: the chunk to which records are appended
    private Task task;
    private final Set<NodeId> received = new TreeSet<>();
    private int failures;
    private long blocks;

    /** @param portion so many packets of 1/16 MB a chunkserver waits for before it passes them on to the next (§3.2) */
    protected FileClient(int portion) {
        this.portion = portion;
    }

    /** Nothing is left to do: {@link #read}, {@link #write} or {@link #append} something, or be done. */
    protected abstract void next();

    /** Reads so many blocks of a chunk, from any replica. */
    protected final void read(String file, int index, int offset, int blocks) {
        begin(new Task(file, index, offset, blocks, null));
    }

    /** Writes at this block of the file, within one chunk. */
    protected final void write(String file, int block, Data data) {
        if (block % Chunk.BLOCKS + data.blocks() > Chunk.BLOCKS) throw new IllegalArgumentException("a write ends where its chunk does");
        begin(new Task(file, block / Chunk.BLOCKS, block % Chunk.BLOCKS, data.blocks(), data));
    }

    /** Appends a record, at least once. */
    protected final void append(String file, Data data) {
        // §3.3: so that little is lost to padding.
        if (data.blocks() > Chunk.BLOCKS / 4) throw new IllegalArgumentException("a record has at most " + Chunk.BLOCKS / 4 + " blocks");
        begin(new Task(file, ends.getOrDefault(file, 0), -1, data.blocks(), data));
    }

    /** How many megabytes it has read, written or appended. */
    public final long megabytes() {
        return blocks;
    }

    @Override protected void start() {
        next();
    }

    private void begin(Task asked) {
        task = asked;
        received.clear();
        after(PATIENCE, new Again());                                       // whoever is asked may be down, or out of reach
        Master.Found place = places.get(asked.file + "/" + asked.index);
        if (place == null) send(members().getFirst(), new Master.Find(asked.file, asked.index, asked.data != null));
        else if (place.replicas().isEmpty()) after(PAUSE, new Again());
        else if (asked.data == null) send(random().pick(place.replicas()), new Read(place.chunk(), asked.offset, asked.blocks));
        else push(place.replicas());
    }

    /** §3.2: along a chain, and the master's order is as good as any here: all chunkservers are equally far away. */
    private void push(List<NodeId> chain) {
        var rest = List.copyOf(chain.subList(1, chain.size()));
        for (int number = 1; number <= task.blocks * PACKETS; number++) {
            queue(chain.getFirst(), new Push(task.data, number, portion, id(), rest));
        }
    }

    @Override final void handle(NodeId from, Object message) {
        switch (message) {
            case Master.Found found -> {
                if (places.putIfAbsent(found.file() + "/" + found.index(), found) == null) begin(task);
            }
            case Received(Data data) -> received(from, data);
            case Packet packet -> { }
            case Done(Data data, int offset) -> {
                if (data.equals(task.data)) end();                          // else it is the second answer, to a second attempt
            }
            case Content content -> end();
            case NextChunk(Data data) -> {
                if (!data.equals(task.data)) return;
                ends.put(task.file, task.index + 1);
                append(task.file, task.data);
            }
            case Failed failed -> after(PAUSE, new Again());
            case Again again -> {
                if (++failures % ATTEMPTS == 0) places.remove(task.file + "/" + task.index);
                begin(task);
            }
            default -> throw new IllegalArgumentException("a client does not understand " + message);
        }
    }

    /** §3.1, step 4: when all replicas have the data, the primary is told what to do with them. */
    private void received(NodeId replica, Data data) {
        Master.Found place = places.get(task.file + "/" + task.index);
        if (place == null || !data.equals(task.data) || !received.add(replica) || received.size() < place.replicas().size()) return;
        NodeId primary = place.replicas().getFirst();
        send(primary, task.offset < 0 ? new Append(place.chunk(), data) : new Write(place.chunk(), task.offset, data));
    }

    private void end() {
        cancel(new Again());
        blocks += task.blocks;
        failures = 0;
        next();
    }
}
