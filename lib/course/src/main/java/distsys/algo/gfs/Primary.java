package distsys.algo.gfs;

import distsys.model.Disk;
import distsys.model.NodeId;
import distsys.model.Sized;
import distsys.model.Work;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A chunkserver, but for what it decides as the primary of a chunk: {@link #append}, {@link #write} and {@link #stored} are its
 * subclass's matter. It passes data on (§3.2), follows other primaries (§3.1) and has its chunks read. A chunk is what its disk has under
 * {@code "chunk 7"}. The first node of the cluster is the master.
 */
public abstract class Primary extends Station {

    /**
     * A packet of the data, on its way to this chunkserver and from here to the next ones.
     *
     * @param number  from 1
     * @param portion so many packets a chunkserver waits for before it passes them on
     */
    public record Push(Data data, int number, int portion, NodeId client, List<NodeId> next) implements Sized {
        @Override public long bytes() {
            return Chunk.BYTES / PACKETS;
        }
    }

    /** A client wants this written at this block of the chunk. All replicas have the data. */
    public record Write(int chunk, int offset, Data data) {}

    /** A client wants this appended to the chunk. All replicas have the data. */
    public record Append(int chunk, Data data) {}

    /** Asks for so many blocks. */
    public record Read(int chunk, int offset, int blocks) {}

    /** All of the data has come. */
    public record Received(Data data) {}

    /** The data is at this offset of every replica. */
    public record Done(Data data, int offset) {}

    /** Perhaps some replicas have the data, perhaps none has. */
    public record Failed(Data data) {}

    /** There is no room left in this chunk. */
    public record NextChunk(Data data) {}

    /** What was asked for is on its way. */
    public record Packet() implements Sized {
        @Override public long bytes() {
            return Chunk.BYTES / PACKETS;
        }
    }

    /** With this packet all that was asked for is there. */
    public record Content(int chunk, int offset, List<String> blocks) implements Sized {
        @Override public long bytes() {
            return Chunk.BYTES / PACKETS;
        }
    }

    /**
     * The place of a change in the order of all changes to a chunk: first by lease, then as the primary says (§3.1).
     *
     * @param version how many leases the chunk has had (§4.5)
     * @param serial  within the lease, from 1
     */
    public record Mutation(int chunk, int version, int serial) {
        Mutation next() {
            return new Mutation(chunk, version, serial + 1);
        }
    }

    /** The primary tells a secondary what to write, and where. */
    public record Put(Mutation mutation, int offset, Data data) {}

    /** A secondary tells whether it could. */
    public record Stored(Mutation mutation, boolean ok) {}

    /**
     * The right to act as the chunk's primary for {@code millis} milliseconds, or forever if that is 0.
     *
     * <p>Sent on its own, it counts from its arrival, which is safe only if the sender knows how long a message can take.
     * Otherwise send a {@link LeaseOffer}, and answer the request with a {@link LeaseGrant}.
     */
    public record Lease(int chunk, int version, List<NodeId> secondaries, int millis) {}

    /** The master invites this chunkserver to ask for the chunk's lease. */
    public record LeaseOffer(int chunk) {}

    /** A chunkserver asks for the lease. {@code askedAt} is the time on its own clock. */
    public record LeaseRequest(int chunk, Duration askedAt) {}

    /**
     * The master's answer to a {@link LeaseRequest}, whose {@code askedAt} it repeats. The primary counts the lease from then,
     * and the master from sending this. So the lease ends at the primary first, however late any message is, provided that
     * the two clocks run at the same rate.
     */
    public record LeaseGrant(Lease lease, Duration askedAt) {}

    private record Over(int chunk, int version) {}
    private record Loaded(NodeId by, Read read) {}
    private record Early(NodeId primary, Put put) {}

    private final Map<Integer, Lease> leases = new TreeMap<>();             // by chunk: the last one
    private final Set<Integer> over = new TreeSet<>();                      // chunks whose lease has run out
    private final Map<Integer, Mutation> last = new TreeMap<>();            // by chunk: given out as its primary
    private final Map<Integer, Mutation> due = new TreeMap<>();             // by chunk: to be done next as a secondary
    private final Map<String, Early> early = new TreeMap<>();               // by mutation: came before its turn

    /** A client wants {@code data} appended to the chunk, at an offset that the primary chooses (§3.3). */
    protected abstract void append(NodeId client, int chunk, Data data);

    /** A secondary has written what {@link #forward} told it, or could not. */
    protected abstract void stored(Mutation mutation, boolean ok);

    /** A client wants {@code data} written at {@code offset} (§3.1). */
    protected void write(NodeId client, int chunk, int offset, Data data) {
        send(client, new Failed(data));
    }

    /** Whether this chunkserver is the chunk's primary now: its lease has not run out. */
    protected final boolean leads(int chunk) {
        return leases.containsKey(chunk) && !over.contains(chunk);
    }

    /** The other replicas of a chunk whose primary this is, or was last; else none. */
    protected final List<NodeId> secondaries(int chunk) {
        return leases.containsKey(chunk) ? leases.get(chunk).secondaries() : List.of();
    }

    /** How many blocks this replica of the chunk has. */
    protected final int length(int chunk) {
        return chunk(chunk).length();
    }

    /** This replica, also when the run is over. */
    public final Chunk chunk(int chunk) {
        return disk().read(key(chunk), Chunk.EMPTY);
    }

    /** Writes to this replica alone. False if the disk refuses: then nothing has changed. */
    protected final boolean put(int chunk, int offset, Data data) {
        try {
            if (diskFails()) return false;
            disk().write(key(chunk), chunk(chunk).with(offset, data));
            note(key(chunk) + ": " + data.name() + " at " + offset + ", " + data.blocks());
            return true;
        } catch (Disk.Full full) {
            return false;
        }
    }

    /** Tells all secondaries to write this at the same place; each answer comes to {@link #stored} with what this returns. */
    protected final Mutation forward(int chunk, int offset, Data data) {
        int version = leases.containsKey(chunk) ? leases.get(chunk).version() : 0;
        Mutation mutation = last.merge(chunk, new Mutation(chunk, version, 1), (before, first) ->
                before.version() == first.version() ? before.next() : first);
        for (NodeId secondary : secondaries(chunk)) send(secondary, new Put(mutation, offset, data));
        return mutation;
    }

    /** §3.1: secondaries make all changes in the order of the serial numbers. If this is false they make them as they come. */
    protected boolean keepsOrder() {
        return true;
    }

    private void follow(NodeId primary, Put put) {
        Mutation asked = put.mutation(), next = due.get(asked.chunk());
        if (next == null || next.version() < asked.version()) next = new Mutation(asked.chunk(), asked.version(), 1);
        Lease own = leases.get(asked.chunk());
        if (next.version() > asked.version() || own != null && own.version() > asked.version()) {
            // §4.5: from a lease that another one has followed.
            send(primary, new Stored(asked, false));
            refuseSuccessors(asked);
            return;
        }
        if (!keepsOrder()) next = asked;
        early.put(asked.toString(), new Early(primary, put));
        for (Early turn = early.remove(next.toString()); turn != null; turn = early.remove(next.toString())) {
            send(turn.primary(), new Stored(next, put(next.chunk(), turn.put().offset(), turn.put().data())));
            next = next.next();
        }
        due.put(asked.chunk(), next);
    }

    /** The mutations that have been waiting for a refused one will never have their turn. */
    private void refuseSuccessors(Mutation refused) {
        for (Early waiting : List.copyOf(early.values())) {
            Mutation later = waiting.put().mutation();
            if (later.chunk() != refused.chunk() || later.version() != refused.version()) continue;
            early.remove(later.toString());
            send(waiting.primary(), new Stored(later, false));
        }
    }

    /** For replicas whose disk has errors of its own. */
    boolean diskFails() {
        return false;
    }

    /** What it says of its disk. */
    void note(String text) {
        log(text);
    }

    static String key(int chunk) {
        return "chunk " + chunk;
    }

    @Override protected void start() {
        report();
        after(Master.BEAT, new Master.Alive());
    }

    /** §2.6.2: the master keeps no list of who has what on its disk. Chunkservers tell it. */
    private void report() {
        var chunks = new TreeMap<Integer, Integer>();
        for (String key : disk().keys()) {
            int chunk = Integer.parseInt(key.substring(6));
            chunks.put(chunk, length(chunk));
        }
        send(members().getFirst(), new Master.Here(chunks));
    }

    @Override final void handle(NodeId from, Object message) {
        switch (message) {
            case Push push -> pass(push);
            case Append(int chunk, Data data) -> append(from, chunk, data);
            case Write(int chunk, int offset, Data data) -> write(from, chunk, offset, data);
            case Put put -> follow(from, put);
            case Stored(Mutation mutation, boolean ok) -> stored(mutation, ok);
            case Lease lease -> lead(lease, Duration.ZERO);
            case LeaseOffer(int chunk) -> send(from, new LeaseRequest(chunk, now()));
            case LeaseGrant(Lease lease, Duration askedAt) -> lead(lease, now().minus(askedAt));
            case Over(int chunk, int version) -> {
                if (leases.get(chunk).version() == version) over.add(chunk);
            }
            case Read read -> after(Work.disk(read.blocks() * Chunk.BYTES), new Loaded(from, read));
            case Loaded(NodeId by, Read read) -> {
                List<String> blocks = chunk(read.chunk()).from(read.offset(), read.blocks());
                for (int i = 1; i < blocks.size() * PACKETS; i++) queue(by, new Packet());
                queue(by, new Content(read.chunk(), read.offset(), blocks));
            }
            case Master.Who who -> report();
            case Master.Alive alive -> {
                send(members().getFirst(), alive);
                after(Master.BEAT, alive);
            }
            default -> hear(from, message);
        }
    }

    /** Any other message, or a timer of a subclass. */
    protected void hear(NodeId from, Object message) {
        throw new IllegalArgumentException("a chunkserver does not understand " + message);
    }

    /** §3.2: to the next one as soon as there is a portion, before the rest has come. */
    private void pass(Push push) {
        Data data = push.data();
        int all = data.blocks() * PACKETS, last = push.number();
        if (last == all) send(push.client(), new Received(data));
        if (push.next().isEmpty() || last % push.portion() != 0 && last != all) return;
        var next = List.copyOf(push.next().subList(1, push.next().size()));
        for (int number = last - (last - 1) % push.portion(); number <= last; number++) {
            queue(push.next().getFirst(), new Push(data, number, push.portion(), push.client(), next));
        }
    }

    /**
     * §3.1: the primary's right to choose the order ends on its own, so the master need not reach it.
     *
     * @param elapsed how much of the lease has already passed
     */
    private void lead(Lease lease, Duration elapsed) {
        boolean expires = lease.millis() > 0;
        Duration left = Duration.ofMillis(lease.millis()).minus(elapsed);
        if (expires && !left.isPositive()) return;
        leases.put(lease.chunk(), lease);
        over.remove(lease.chunk());
        if (expires) after(left, new Over(lease.chunk(), lease.version()));
    }
}
