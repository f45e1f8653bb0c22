package distsys.algo.log;

import distsys.algo.log.Broker.Alive;
import distsys.algo.log.Broker.Assign;
import distsys.algo.log.Broker.Batch;
import distsys.algo.log.Broker.Commit;
import distsys.algo.log.Broker.Join;
import distsys.algo.log.Broker.Poll;
import distsys.algo.log.Broker.Release;
import distsys.algo.log.Broker.Revoke;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A member of the consumer group. The first node is the broker, which tells it what partitions it has. What it does with them is its
 * subclass's matter. What it has done stands in the log, too: {@link Done}.
 */
public abstract class LogConsumer extends Node<Object> {

    private record Beat() {}
    private record Did(int number, int partition, Entry message, int left) {}

    private static final Duration BEAT = Broker.PATIENCE.dividedBy(3);

    private final transient Duration work;
    private final transient long most;
    private int session, number;
    /** By partition, the number of the poll that has no answer. */
    private final Map<Integer, Integer> polls = new TreeMap<>();

    /** A millisecond a message, and up to 1,000 bytes at a time. */
    protected LogConsumer() {
        this(Duration.ofMillis(1), 1_000);
    }

    /**
     * @param work what a message costs the processor
     * @param most how many bytes of messages it gets at a time
     */
    protected LogConsumer(Duration work, long most) {
        this.work = work;
        this.most = most;
    }

    /** This partition is yours now. All before the offset is done, and committed. */
    protected abstract void assigned(int partition, long offset);

    /** The answer to your last poll of this partition: at least one message, in order. */
    protected abstract void polled(int partition, List<Entry> batch);

    /** One of the messages that you had processed is done, and so many of that batch are still to come. */
    protected abstract void done(int partition, Entry message, int left);

    /** Somebody else is to have this partition. It waits until you release it. */
    protected abstract void revoked(int partition);

    /** Asks for what begins at this offset. The answer comes when there is something. */
    protected final void poll(int partition, long offset) {
        polls.put(partition, ++number);
        send(broker(), new Poll(partition, offset, most, number));
    }

    /** Has these messages done, one after the other; they wait for the processor behind what it has to do already. */
    protected final void process(int partition, List<Entry> batch) {
        for (int i = 0; i < batch.size(); i++) {
            after(Work.compute(work), new Did(++number, partition, batch.get(i), batch.size() - 1 - i));
        }
    }

    /** Says that all before this offset is done: whoever has the partition next begins there. */
    protected final void commit(int partition, long offset) {
        send(broker(), new Commit(partition, offset));
    }

    /** Gives this partition back. An answer to a poll that is still on its way is not for you any more. */
    protected final void release(int partition) {
        polls.remove(partition);
        send(broker(), new Release(partition));
    }

    private NodeId broker() {
        return members().getFirst();
    }

    @Override protected final void start() {
        // How often this node has started tells apart what the broker says to it and what it said to the one that crashed.
        session = disk().read("session", 0) + 1;
        disk().write("session", session);
        disk().sync();
        send(broker(), new Join(session));
        after(BEAT, new Beat());
    }

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Assign(int to, int partition, long offset) -> {
                if (to != session) return;
                log("has partition " + partition + " from " + offset);
                assigned(partition, offset);
            }
            case Revoke(int to, int partition) -> {
                if (to != session) return;
                log("is asked for partition " + partition);
                revoked(partition);
            }
            case Batch(int partition, int asked, List<Entry> entries) -> {
                if (polls.remove(partition, asked)) polled(partition, entries);
            }
            case Did(int _, int partition, Entry entry, int left) -> {
                log(Done.line(partition, entry));
                done(partition, entry, left);
            }
            case Beat() -> {
                send(broker(), new Alive());
                after(BEAT, new Beat());
            }
            default -> throw new IllegalArgumentException("a consumer does not understand " + message);
        }
    }
}
