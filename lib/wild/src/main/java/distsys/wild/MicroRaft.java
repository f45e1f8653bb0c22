package distsys.wild;

import distsys.algo.raft.Role;
import distsys.algo.replica.Replica;
import distsys.model.Disk;
import distsys.model.NodeId;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * MicroRaft, a Raft in Java that others ship, as a node of the course: its messages, timers, disk, clock and random draws are those of the
 * run. So seeds, faults, pictures, checkers and the tests of lab 46 work on it, and equal seeds give equal runs.
 *
 * {@snippet :
 * import distsys.wild.*;
 *
 * MicroRaft.tried(() -> cluster(3, MicroRaft::new).crash(r -> r.leads(), ms(500)).run(seconds(2)).story())
 * }
 *
 * <p>MicroRaft counts heartbeats in whole seconds. Its clock runs {@value #HASTE} times too fast here, so that its times can be set beside
 * those of the Raft paper.
 *
 * <p>Simplified: the servers of a cluster stay the same, and a snapshot is one piece. The explorer cannot run it, for it does not see what
 * is inside.
 *
 * <p>This is MicroRaft 0.7. Its adapter, the resources {@code microraft-engine.txt} and
 * {@code microraft-codec.txt}, is compiled when a cell first needs it.
 */
public final class MicroRaft extends Replica<MicroRaft.Msg> {

    /** One heartbeat a second becomes one each 200 ms. Faster still, and its draws would differ by less than a message takes. */
    static final int HASTE = 5;

    // ------------------------------------------------------------------ what servers say

    /** MicroRaft's messages, as data, with the names of the Raft paper; and its timers. */
    public sealed interface Msg {}

    /** Something that is to be done at a later time. */
    public record Task(int number) implements Msg {}

    public record PreVote(int term, int lastLogTerm, long lastLogIndex) implements Msg {}

    public record PreVoteReply(int term, boolean voteGranted) implements Msg {}

    /** @param sticky whether a server that hears a leader says no */
    public record RequestVote(int term, int lastLogTerm, long lastLogIndex, boolean sticky) implements Msg {}

    public record RequestVoteReply(int term, boolean voteGranted) implements Msg {}

    /** @param query which round of questions for reads it belongs to; @param flow by which the leader knows what was answered */
    public record AppendEntries(int term, int prevLogTerm, long prevLogIndex, List<Entry> entries, long leaderCommit, long query, long flow)
            implements Msg {}

    /** @param index if it succeeded, the last one that agrees, else the one to go on with */
    public record AppendEntriesReply(int term, boolean success, long index, long query, long flow) implements Msg {}

    /** @param snapshot null where it is only announced */
    public record InstallSnapshot(int term, boolean fromLeader, int lastTerm, long lastIndex, Snapshot snapshot, List<NodeId> owners,
            long query, long flow) implements Msg {}

    public record InstallSnapshotReply(int term, long lastIndex, int piece, long query, long flow) implements Msg {}

    public record TimeoutNow(int term, int lastLogTerm, long lastLogIndex) implements Msg {}

    /** An entry of the log. */
    public record Entry(long index, int term, Object command) {}

    /** All that was applied up to an index. */
    public record Snapshot(long index, int term, Object state) {}

    // ------------------------------------------------------------------ between MicroRaft and the node

    /** What MicroRaft needs of its node. */
    public interface Host {
        NodeId id();

        List<NodeId> servers();

        void send(NodeId to, Msg msg);

        /** {@link Engine#run} is called with this number after this time. */
        void later(int task, Duration delay);

        /** What the node's clock shows. */
        Duration now();

        /** Where random draws begin. */
        long seed();

        Disk disk();

        /** The log has changed. */
        void log(List<Entry> log);

        void commit(long index, Object command);

        Object snapshot();

        void install(long index, Object snapshot);
    }

    /** What a node needs of MicroRaft. All of it is done when a method returns. */
    public interface Engine {
        void start();

        void hear(NodeId from, Msg msg);

        void run(int task);

        /** The index at which the command stands in the leader's log; 0 if this server does not lead. */
        int propose(Object command);

        Role role();

        int term();

        /** Who leads, as far as this server knows, or null. */
        NodeId leader();

        long commitIndex();
    }

    // ------------------------------------------------------------------ where it comes from

    /** MicroRaft's classes have a class loader of their own: the notebook's class path does not know them. */
    private static final class Loaded {
        static final String RELEASE = "microraft-0.7";
        static Class<?> engine;

        static synchronized Class<?> engine(Store store) throws Missing {
            try {
                if (engine == null) {
                    Path jar = store.jars(RELEASE + "-jars.txt").getFirst();
                    Path classes = Adapters.compiled(store.folder().resolve(RELEASE),
                            List.of("microraft-engine.txt", "microraft-codec.txt"), List.of(jar));
                    URL[] places = {classes.toUri().toURL(), jar.toUri().toURL()};
                    engine = new URLClassLoader(places, MicroRaft.class.getClassLoader()).loadClass("distsys.wild.micro.MicroRaftEngine");
                }
                return engine;
            } catch (IOException | ClassNotFoundException broken) {
                throw new Missing(broken.toString());
            }
        }
    }

    /**
     * What {@code experiment} gives, if MicroRaft is to be had on this machine; else why not, in a sentence. It is fetched when it is first
     * needed, 220 KB.
     */
    public static Object tried(Supplier<?> experiment) {
        return tried(Store.here(), experiment);
    }

    static Object tried(Store store, Supplier<?> experiment) {
        try {
            Loaded.engine(store);
        } catch (Missing missing) {
            return new Sentence("MicroRaft does not run here, and the lesson goes on without it (" + missing.getMessage() + ").");
        }
        return experiment.get();
    }

    private Engine engine(Host host) {
        try {
            return (Engine) Loaded.engine(Store.here()).getConstructor(Host.class).newInstance(host);
        } catch (Missing missing) {
            throw new IllegalStateException("MicroRaft does not run here: " + missing.getMessage(), missing);
        } catch (InvocationTargetException thrown) {
            throw new IllegalStateException(thrown.getCause());
        } catch (ReflectiveOperationException impossible) {
            throw new AssertionError(impossible);
        }
    }

    // ------------------------------------------------------------------ the node

    /** Servers of flesh and blood do not start in the same nanosecond; and MicroRaft's heartbeats are counted from the start. */
    private static final Duration LATEST_START = Duration.ofSeconds(1).dividedBy(HASTE);
    private static final Task START = new Task(0);

    private Role role = Role.FOLLOWER;
    private int term;
    private NodeId leader;
    private long commitIndex;
    private List<Entry> log = List.of();
    private final transient Engine engine = engine(new Here());

    /** A server; the others are those that were made in one go with it. */
    public MicroRaft() {}

    @Override protected void begin() {
        after(random().delay(Duration.ZERO, LATEST_START), START);
    }

    @Override protected void hear(NodeId from, Msg msg) {
        if (msg.equals(START)) engine.start();
        else if (msg instanceof Task(int number)) engine.run(number);
        else engine.hear(from, msg);
        look();
    }

    @Override protected int propose(Object command) {
        int index = engine.propose(command);
        look();
        return index;
    }

    private void look() {
        boolean led = role == Role.LEADER && term == engine.term();
        role = engine.role();
        term = engine.term();
        leader = engine.leader();
        commitIndex = engine.commitIndex();
        if (role == Role.LEADER && !led) leads(term);
    }

    /** Whether it leads, as far as it knows. */
    public boolean leads() {
        return role == Role.LEADER;
    }

    /** The latest term it has seen. */
    public int term() {
        return term;
    }

    /** The node as MicroRaft sees it. */
    private final class Here implements Host {

        @Override public NodeId id() {
            return MicroRaft.this.id();
        }

        @Override public List<NodeId> servers() {
            return group();
        }

        @Override public void send(NodeId to, Msg msg) {
            MicroRaft.this.send(to, msg);
        }

        @Override public void later(int task, Duration delay) {
            after(delay.dividedBy(HASTE), new Task(task));
        }

        @Override public Duration now() {
            return MicroRaft.this.now().multipliedBy(HASTE);
        }

        @Override public long seed() {
            return random().nextLong();
        }

        @Override public Disk disk() {
            return MicroRaft.this.disk();
        }

        @Override public void log(List<Entry> now) {
            log = now;
        }

        @Override public void commit(long index, Object command) {
            MicroRaft.this.commit((int) index, command);
        }

        @Override public Object snapshot() {
            return MicroRaft.this.snapshot();
        }

        @Override public void install(long index, Object snapshot) {
            MicroRaft.this.install((int) index, snapshot);
        }
    }
}
