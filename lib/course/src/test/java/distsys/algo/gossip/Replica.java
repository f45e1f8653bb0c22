package distsys.algo.gossip;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * A node with a copy of a database, which it compares with a random other node's once a period: push-pull anti-entropy. Demers et al.
 * 1987, section 1.3. Clients write and read at any node, at any time, with {@link Sync.Write} and {@link Sync.Read}; what is read may
 * be old.
 *
 * <p>Lesson 06 has the same for values that only ever come and one way only, in Maelstrom's words: {@link
 * distsys.algo.broadcast.AntiEntropy}. Here a value changes, so what is newer must be told, and a deletion must not be undone.
 */
public final class Replica extends Node<Object> {

    // What it was made with, no state.
    private final transient Reconciliation how;
    private final transient Duration period;
    /** All that have a copy. To ask each time who was made with this node would take a look at every node. */
    private final transient List<NodeId> replicas = group();

    private final Database database = new Database();

    /** One that finds out in this way, so often, what differs. */
    public Replica(Reconciliation how, Duration period) {
        if (!period.isPositive()) throw new IllegalArgumentException("the period is more than 0");
        this.how = how;
        this.period = period;
    }

    @Override protected void start() {
        // Not all at once: each begins somewhere in the first period.
        after(random().delay(Duration.ZERO, period), new Sync.Round());
    }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Sync.Round() -> {
                if (replicas.size() > 1) send(anyOther(), how.open(database));
                after(period, new Sync.Round());
            }
            case Reconciliation.Word said -> {
                var answer = Reconciliation.answer(database, said);
                if (answer != null) send(from, answer);
            }
            case Sync.Write(String key, Object value) -> {
                database.put(key, value, id());
                send(from, new Sync.Answer(value));
            }
            case Sync.Read(String key) -> send(from, new Sync.Answer(database.get(key)));
            default -> throw new IllegalArgumentException("a replica does not know " + msg);
        }
    }

    /** Another replica, each equally likely; clients are none. */
    private NodeId anyOther() {
        int me = id().index() - replicas.getFirst().index(), drawn = random().nextInt(replicas.size() - 1);
        return replicas.get(drawn < me ? drawn : drawn + 1);
    }

    /** What it has. */
    public Database database() {
        return database;
    }
}
