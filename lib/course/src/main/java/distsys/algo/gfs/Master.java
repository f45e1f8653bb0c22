package distsys.algo.gfs;

import distsys.algo.gfs.Primary.Lease;
import distsys.algo.gfs.Primary.LeaseGrant;
import distsys.algo.gfs.Primary.LeaseOffer;
import distsys.algo.gfs.Primary.LeaseRequest;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The master: which chunks a file has, who holds them, who may order changes to them (§2.4, §3.1), and what is to be copied when a
 * chunkserver is gone (§4.3). Data never pass through it. It is the first node of its cluster.
 */
public class Master extends Node<Object> {

    /** A chunkserver starts, with these chunks on its disk: their lengths in blocks. */
    public record Here(Map<Integer, Integer> chunks) {}

    /** A chunkserver is alive. */
    public record Alive() {}

    /** A chunkserver is to say what it has. */
    public record Who() {}

    /** A client asks for a chunk of a file, to be made if there is none; {@code changes}: it needs a primary. */
    public record Find(String file, int index, boolean changes) {}

    /** Who has it: the primary first, if there is one. */
    public record Found(String file, int index, int chunk, List<NodeId> replicas) {}

    /** A chunkserver is to copy this chunk from another one. */
    public record Clone(int chunk, NodeId source, int blocks) {}

    /** It has. */
    public record Cloned(int chunk) {}

    private record Look() {}

    /** The three replicas of each chunk (§2.3). */
    static final int COPIES = 3;
    /** §3.1. */
    static final Duration LEASE_TIME = Duration.ofSeconds(60);
    /** How often a chunkserver says that it is alive. Whoever was not heard for three beats counts as dead. The paper gives no numbers. */
    static final Duration BEAT = Duration.ofSeconds(10);
    /** A primary's clock may run slow, so the master waits a little longer than the lease lasts. */
    private static final Duration MARGIN = Duration.ofSeconds(5);

    /** What the master knows of a chunk. */
    private static final class Placed {
        final TreeSet<NodeId> replicas = new TreeSet<>();
        final Map<NodeId, Find> waiting = new TreeMap<>();                  // by client; empty while a lease is running
        int blocks = Chunk.BLOCKS, version;
        NodeId primary;
        Duration until = Duration.ZERO;                                     // nobody else may become primary before
    }

    /** A chunk to be copied; those of the greatest urgency come first. */
    private record Job(int urgency, int chunk) implements Comparable<Job> {
        @Override public int compareTo(Job other) {
            return urgency != other.urgency ? Integer.compare(other.urgency, urgency) : Integer.compare(chunk, other.chunk);
        }
    }

    private final transient int clonings;
    private final Map<String, Integer> files = new TreeMap<>();             // by name and index: the chunk
    private final Map<Integer, Placed> chunks = new TreeMap<>();
    private final Map<NodeId, Duration> heard = new TreeMap<>();            // by chunkserver that is alive: when last
    private final Map<NodeId, Integer> busy = new TreeMap<>();              // by chunkserver: how many chunks it copies or is copied from
    private final TreeSet<Job> jobs = new TreeSet<>();
    private final Map<Integer, List<NodeId>> active = new TreeMap<>();      // by chunk: from whom to whom it is copied

    public Master() {
        this(0);
    }

    /** @param clonings at most so many chunks are copied at a time (§4.3) */
    public Master(int clonings) {
        this.clonings = clonings;
    }

    /** §4.3: a chunk that has lost two replicas comes before one that has lost one. */
    protected int urgency(int copies) {
        return COPIES - copies;
    }

    /** How many chunks have fewer live replicas than that. */
    public final long below(int copies) {
        return chunks.values().stream().filter(placed -> placed.replicas.size() < copies).count();
    }

    @Override protected void start() {
        after(BEAT, new Look());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Find find -> find(from, find);
            case LeaseRequest request -> onLeaseRequest(from, request);
            case Here(Map<Integer, Integer> has) -> {
                heard.put(from, now());
                has.forEach((chunk, blocks) -> {
                    Placed placed = chunks.computeIfAbsent(chunk, fresh -> new Placed());
                    placed.replicas.add(from);
                    placed.blocks = blocks;
                    files.putIfAbsent("stock/" + chunk, chunk);
                });
            }
            case Alive() -> {
                if (heard.containsKey(from)) heard.put(from, now());
                else send(from, new Who());                                 // it was held for dead
            }
            case Look look -> {
                Duration silent = now().minus(BEAT.multipliedBy(3));
                for (NodeId server : List.copyOf(heard.keySet())) if (heard.get(server).compareTo(silent) < 0) bury(server);
                copy();
                after(BEAT, look);
            }
            case Cloned(int chunk) -> {
                chunks.get(chunk).replicas.add(from);
                end(chunk);
                copy();
            }
            default -> throw new IllegalArgumentException("a master does not understand " + message);
        }
    }

    private void find(NodeId client, Find find) {
        String name = find.file() + "/" + find.index();
        if (!files.containsKey(name)) {
            if (heard.size() < COPIES) {                                    // the client will ask again
                send(client, new Found(find.file(), find.index(), -1, List.of()));
                return;
            }
            files.put(name, files.size());
            var fresh = new Placed();
            fresh.replicas.addAll(emptiest());
            chunks.put(files.get(name), fresh);
        }
        int chunk = files.get(name);
        Placed placed = chunks.get(chunk);
        if (find.changes() && active.containsKey(chunk)) {                  // not while it is copied
            send(client, new Found(find.file(), find.index(), chunk, List.of()));
            return;
        }
        // §3.1: if no one has a lease, the master grants one. Before the old one has run out nobody else gets one.
        if (find.changes() && !placed.replicas.isEmpty() && placed.until.compareTo(now()) <= 0) {
            placed.waiting.put(client, find);
            offerLease(chunk, placed);
            return;
        }
        var replicas = new ArrayList<>(placed.replicas);
        if (replicas.remove(placed.primary)) replicas.addFirst(placed.primary);
        send(client, new Found(find.file(), find.index(), chunk, List.copyOf(replicas)));
    }

    /** §4.3: new replicas go where there are few, and by chance where there are equally few. */
    private List<NodeId> emptiest() {
        var count = new TreeMap<NodeId, Integer>();
        for (Placed placed : chunks.values()) for (NodeId server : placed.replicas) count.merge(server, 1, Integer::sum);
        return random().shuffled(List.copyOf(heard.keySet())).stream()
                .sorted(Comparator.comparing(server -> count.getOrDefault(server, 0))).limit(COPIES).toList();
    }

    /** An offer binds neither side, so one that is lost is simply made again when a client retries. */
    private void offerLease(int chunk, Placed placed) {
        if (placed.primary == null || !placed.replicas.contains(placed.primary)) placed.primary = placed.replicas.getFirst();
        send(placed.primary, new LeaseOffer(chunk));
    }

    private void onLeaseRequest(NodeId server, LeaseRequest request) {
        Placed placed = chunks.get(request.chunk());
        if (placed.waiting.isEmpty() || !server.equals(placed.primary)) return;
        // Since the offer, the server may have been declared dead, or a copy may have begun.
        if (placed.replicas.contains(server) && !active.containsKey(request.chunk())) grantLease(placed, request);
        var clients = new TreeMap<>(placed.waiting);
        placed.waiting.clear();
        clients.forEach(this::find);
    }

    private void grantLease(Placed placed, LeaseRequest request) {
        placed.version++;
        placed.until = now().plus(LEASE_TIME).plus(MARGIN);
        var secondaries = placed.replicas.stream().filter(server -> !server.equals(placed.primary)).toList();
        var lease = new Lease(request.chunk(), placed.version, secondaries, (int) LEASE_TIME.toMillis());
        send(placed.primary, new LeaseGrant(lease, request.askedAt()));
    }

    /** A chunkserver is gone, and a replica of each chunk that it had. */
    private void bury(NodeId server) {
        heard.remove(server);
        chunks.forEach((chunk, placed) -> {
            Job before = new Job(urgency(placed.replicas.size()), chunk);
            if (!placed.replicas.remove(server)) return;
            jobs.remove(before);
            if (!active.containsKey(chunk)) jobs.add(new Job(urgency(placed.replicas.size()), chunk));
        });
        for (int chunk : List.copyOf(active.keySet())) if (active.get(chunk).contains(server)) end(chunk);
        copy();
    }

    /** §4.3: the most urgent chunk first, and no more at a time than the cluster's limit. */
    private void copy() {
        for (Job job : List.copyOf(jobs)) {
            if (active.size() >= clonings) return;
            int chunk = job.chunk();
            Placed placed = chunks.get(chunk);
            if (placed.until.compareTo(now()) > 0) continue;                // it may still change: what is copied must not
            jobs.remove(job);
            NodeId source = idlest(placed.replicas);
            NodeId target = idlest(heard.keySet().stream().filter(server -> !placed.replicas.contains(server)).toList());
            if (source == null || target == null || placed.replicas.size() >= COPIES) continue;         // lost, or no longer urgent
            active.put(chunk, List.of(source, target));
            for (NodeId server : active.get(chunk)) busy.merge(server, 1, Integer::sum);
            send(target, new Clone(chunk, source, placed.blocks));
        }
    }

    /** Has copied this chunk, or will not. */
    private void end(int chunk) {
        List<NodeId> pair = active.remove(chunk);
        if (pair == null) return;                                           // it was given up, and came after all
        for (NodeId server : pair) busy.merge(server, -1, Integer::sum);
        int copies = chunks.get(chunk).replicas.size();
        if (copies < COPIES) jobs.add(new Job(urgency(copies), chunk));
    }

    private NodeId idlest(Collection<NodeId> servers) {
        int least = servers.stream().mapToInt(server -> busy.getOrDefault(server, 0)).min().orElse(0);
        List<NodeId> idle = servers.stream().filter(server -> busy.getOrDefault(server, 0) == least).toList();
        return idle.isEmpty() ? null : random().pick(idle);
    }
}
