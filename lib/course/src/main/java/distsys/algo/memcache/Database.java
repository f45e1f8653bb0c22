package distsys.algo.memcache;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import java.time.Duration;
import java.util.TreeMap;

/** Has the truth, and needs some time to say it. The value of a key is the number of its last change. */
public final class Database extends Node<Object> {

    /** @param token what comes back with the answer */
    public record Query(int key, long token) {}

    public record Value(int key, long value, long token) {}

    public record Update(int key) {}

    public record Updated(int key, long value) {}

    private record Found(NodeId from, Query query, long number) {}

    private final TreeMap<Integer, Long> values = new TreeMap<>();
    private final Duration takes;
    private long number, queries;

    /** @param takes the processor's time for a query; zero: none */
    public Database(Duration takes) {
        this.takes = takes;
    }

    public long value(int key) {
        return values.getOrDefault(key, 0L);
    }

    /** How many queries it has got. */
    public long queries() {
        return queries;
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Query query -> {
                queries++;
                if (takes.isZero()) answer(from, query);
                else after(Work.compute(takes), new Found(from, query, number++));
            }
            case Found found -> answer(found.from(), found.query());
            case Update update -> send(from, new Updated(update.key(), values.merge(update.key(), 1L, Long::sum)));
            default -> throw new IllegalArgumentException("a database does not understand " + message);
        }
    }

    private void answer(NodeId to, Query query) {
        send(to, new Value(query.key(), value(query.key()), query.token()));
    }
}
