package distsys.model;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** What an engine offers to one node. Nodes reach it through the methods of {@link Node}; only engines implement it. */
public interface Context {

    /** A context that runs a real service also implements this, to decide when a replica takes snapshots. */
    interface Compaction {
        /** Whether a snapshot should follow this command. It is asked once for each that is applied. */
        boolean isDue(int index, Object command);

        /** The replica has taken or installed this snapshot, which is null if its service has none. */
        void taken(int index, Object snapshot);
    }

    /** The node's own id. */
    NodeId id();

    /** Every member of the cluster, this node included, by index. */
    List<NodeId> members();

    /** Every member but this node, by index. */
    List<NodeId> peers();

    /** The members that the cluster made in one go with this node, itself included, by index: no clients, no nodes of other kinds. */
    default List<NodeId> group() {
        return members();
    }

    /** Those of {@code members} that have the same factory as the one with this index; {@code factories} are by index. */
    static List<NodeId> group(List<NodeId> members, List<?> factories, int index) {
        return members.stream().filter(m -> factories.get(m.index()) == factories.get(index)).toList();
    }

    /** The node's own clock: time since its start-up epoch, as that clock sees it. It may be skewed, drift or jump. */
    Duration now();

    /** The node's clock without its jumps, in nanoseconds. */
    default long nanoTime() {
        return now().toNanos();
    }

    /** See {@link Lifecycle#isActive}. */
    default boolean isActive(String call) {
        return true;
    }

    /** This node's draws. */
    Draws random();

    /** This node's disk. */
    Disk disk();

    /** What may be sent, for whoever hands it to {@link #send}. */
    static Object message(Object msg) {
        return Objects.requireNonNull(msg, "a message cannot be null");
    }

    /** What may name a timer, for whoever hands it to {@link #after}. */
    static Object timer(Object msg) {
        return Objects.requireNonNull(msg, "a timer cannot be null");
    }

    /** How long a timer may wait. */
    static Duration delay(Duration delay) {
        if (delay.isNegative()) throw new IllegalArgumentException("a timer cannot be set into the past: " + delay);
        return delay;
    }

    /** One other member, each equally likely. */
    default NodeId anyPeer() {
        return members().get(drawPeer(members().size(), id().index()));
    }

    /**
     * The index of one other member, drawn without building the list of peers: gossip asks a million times.
     *
     * @throws IllegalStateException if there is no other member
     */
    default int drawPeer(int members, int ownIndex) {
        if (members < 2) throw new IllegalStateException("anyPeer() needs at least two nodes; " + id() + " is alone");
        int drawn = random().nextInt(members - 1);
        return drawn < ownIndex ? drawn : drawn + 1;
    }

    /** Hands {@code msg}, which is not null, to the network. */
    void send(NodeId to, Object msg);

    /** Sets, or re-arms, the timer that is named by the value {@code msg}, which is not null; the delay is not negative. */
    void after(Duration delay, Object msg);

    /**
     * {@code msg} comes once this work is done. An engine without machines lets it take as long as it takes alone.
     */
    default void after(Work work, Object msg) {
        after(work.alone(), msg);
    }

    /** Stops the timer that equals {@code msg}; nothing happens if none is set. */
    void cancel(Object msg);

    /** See {@link Lifecycle#handOver}. */
    default void handOver(Thread thread, Runnable wait) {
        wait.run();
    }

    /** Writes a line into the trace, stamped with the node's own clock. */
    void log(String text);

    /** Between which times true time lies, if the clock keeps to what the run promises. */
    Interval trueTime();

    /** The content with this node's signature. */
    <T> Signed<T> sign(T content);

    /** Whether the signature is the signer's own, over just this content. */
    boolean genuine(Signed<?> signed);

    /**
     * Who offers this service.
     *
     * @throws IllegalArgumentException if nobody in this run does
     */
    default NodeId service(String name) {
        throw new IllegalArgumentException("there is no service " + name
                + " in this run; run this node in a workload, in the simulator or with " + CourseCommand.of("maelstrom"));
    }
}
