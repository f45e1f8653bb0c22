package distsys.bench;

import distsys.algo.raft.Options;
import distsys.algo.raft.Raft;
import distsys.algo.raft.Role;
import distsys.bench.Main.Row;
import distsys.model.Context;
import distsys.model.Disk;
import distsys.model.Draws;
import distsys.model.Interval;
import distsys.model.Keyed;
import distsys.model.Lifecycle;
import distsys.model.NodeId;
import distsys.model.Signed;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The cores of three servers in one thread: messages go through a queue in memory, disks are maps, and no time passes. So it measures the
 * protocol alone: commits a second, and messages a commit. One proposal at a time means that the next comes when the last is committed.
 * The median of nine runs, after as many to warm up.
 */
public final class RaftBench {

    private static final int RUNS = 9, COMMITS = 200_000;
    /** How many proposals the leader collects where it collects some. */
    private static final int BATCH = 100;
    private static final NodeId CLIENT = new NodeId(3, "client");
    private static final Options OPTIONS = Options.PAPER.withSnapshotEvery(10_000);

    private record Sent(Seat from, NodeId to, Object msg) {}

    private final List<NodeId> ids = List.of(NodeId.of(0), NodeId.of(1), NodeId.of(2));
    private final List<Seat> seats = new ArrayList<>();
    private final ArrayDeque<Sent> network = new ArrayDeque<>();
    private long messages, answers;

    private RaftBench(Options options) {
        for (NodeId id : ids) seats.add(new Seat(id));
        for (Seat seat : seats) seat.raft = Lifecycle.create(seat, () -> new Raft(options));
        for (Seat seat : seats) Lifecycle.start(seat.raft);
        Lifecycle.receive(seats.getFirst().raft, ids.getFirst(), new Raft.Election());
        settle();
        if (seats.getFirst().raft.role() != Role.LEADER) throw new IllegalStateException("nobody leads");
    }

    /** Delivers until nothing is on its way. */
    private void settle() {
        for (Sent next = network.poll(); next != null; next = network.poll()) {
            if (next.to().index() == CLIENT.index()) {
                answers++;
            } else {
                messages++;
                Lifecycle.receive(seats.get(next.to().index()).raft, next.from().id, next.msg());
            }
        }
    }

    private void propose(int commits, int atOnce) {
        Raft leader = seats.getFirst().raft;
        for (int done = 0; done < commits; done += atOnce) {
            for (int i = 0; i < atOnce; i++) Lifecycle.receive(leader, CLIENT, new Raft.Put("x", done + i));
            if (atOnce > 1) Lifecycle.receive(leader, ids.getFirst(), new Raft.Flush());
            settle();
        }
        if (answers != commits) throw new IllegalStateException(answers + " of " + commits + " proposals were answered");
    }

    static List<Row> rows() {
        var rows = new ArrayList<Row>();
        rows.addAll(measured("one at a time", OPTIONS, 1));
        rows.addAll(measured(BATCH + " at once", OPTIONS.withBatching(Duration.ofMillis(1)), BATCH));
        return rows;
    }

    private static List<Row> measured(String workload, Options options, int atOnce) {
        var rates = new ArrayList<Double>();
        double perCommit = 0;
        for (int run = 0; run < 2 * RUNS; run++) {
            var bench = new RaftBench(options);
            long before = bench.messages, from = System.nanoTime();
            bench.propose(COMMITS, atOnce);
            if (run >= RUNS) rates.add(COMMITS / ((System.nanoTime() - from) / 1e9));
            perCommit = (double) (bench.messages - before) / COMMITS;
        }
        rates.sort(null);
        return List.of(new Row("raft", workload, "commits-per-second", Main.round(rates.get(RUNS / 2)), "1/s", 1),
                new Row("raft", workload, "messages-per-commit", Main.round(perCommit), "", 1));
    }

    /**
     * One server's world. Timers never fire: the benchmark says when something happens. With a {@code ManualNode} and its simulated
     * disk, the same work takes at least five times as long, which would hide the cost of the protocol.
     */
    private final class Seat implements Context, Disk {
        private final NodeId id;
        private final Map<String, Object> disk = new HashMap<>();
        private final Draws draws;
        private Raft raft;

        Seat(NodeId id) {
            this.id = id;
            draws = Keyed.stream(1, 0, id.index());
        }

        @Override public NodeId id() {
            return id;
        }

        @Override public List<NodeId> members() {
            return ids;
        }

        @Override public List<NodeId> peers() {
            return IntStream.range(0, 3).filter(i -> i != id.index()).mapToObj(ids::get).toList();
        }

        @Override public Duration now() {
            return Duration.ZERO;
        }

        @Override public Draws random() {
            return draws;
        }

        @Override public Disk disk() {
            return this;
        }

        @Override public void send(NodeId to, Object msg) {
            network.add(new Sent(this, to, msg));
        }

        @Override public void after(Duration delay, Object msg) {}

        @Override public void cancel(Object msg) {}

        @Override public void log(String text) {}

        @Override public Interval trueTime() {
            return new Interval(Duration.ZERO, Duration.ZERO);
        }

        @Override public <T> Signed<T> sign(T content) {
            throw new UnsupportedOperationException();
        }

        @Override public boolean genuine(Signed<?> signed) {
            return false;
        }

        @Override public void write(String key, Object value) {
            disk.put(key, value);
        }

        @Override public void delete(String key) {
            disk.remove(key);
        }

        @SuppressWarnings("unchecked")
        @Override public <T> T read(String key, T otherwise) {
            return (T) disk.getOrDefault(key, otherwise);
        }

        @Override public void sync() {}

        @Override public List<String> keys() {
            return disk.keySet().stream().sorted().toList();
        }
    }
}
