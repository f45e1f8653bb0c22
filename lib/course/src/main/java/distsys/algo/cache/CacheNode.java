package distsys.algo.cache;

import distsys.algo.cache.Asked.Get;
import distsys.algo.cache.Asked.GetOk;
import distsys.algo.cache.Asked.Put;
import distsys.algo.cache.Asked.PutOk;
import distsys.algo.hashing.Ring;
import distsys.algo.swim.Memberlist;
import distsys.algo.swim.Options;
import distsys.model.Keyed;
import distsys.model.NodeId;
import java.time.Duration;

/**
 * A member of a distributed cache. It passes requests on to the owner of the key, and hands over what it holds and does not own.
 *
 * <p>Who owns a key follows from who is alive. For a while after a change members disagree on that: then a key may be in two places. Each
 * value has a stamp, a Lamport clock's, so that of two values under one key the same one stays wherever they meet.
 */
public class CacheNode extends Memberlist<Object, Integer> {

    /** Passed on for {@code client}, and what it shall be told. */
    record Passed(NodeId client, Asked request) {}
    record Answered(NodeId client, Object answer) {}

    /** A value, when it was put, and at which member; of equal stamps that of the larger node is the later. */
    record Entry(int value, int stamp, NodeId by) {
        boolean isAfter(Entry other) {
            return stamp != other.stamp ? stamp > other.stamp : by.compareTo(other.by) > 0;
        }
    }

    /** The receiver owns this key, as the sender sees it. */
    record Yours(String key, Entry entry) {}

    /** Says to a member that it shall hand everything over and leave. */
    public record Leave() {}

    private record Tidy() {}

    /** Points on the ring for each member: with 100 the shares of the keys differ by some 10 %, as 1/√100. */
    private static final int POINTS = 100;
    private static final Duration TIDY = seconds(1);

    private final Lru<Entry> entries;
    private Ring ring;
    private int latest;

    /**
     * With memberlist's settings; and each dead member is called every 5 s, or two sides of a cut would never find each other again.
     *
     * @param room how many entries this member may hold
     */
    public CacheNode(int room) {
        this(room, Options.MEMBERLIST.withReconnect(seconds(5)));
    }

    /** The same with other settings for membership. */
    public CacheNode(int room, Options options) {
        super(options);
        entries = new Lru<>(room);
    }

    /** How many entries this member holds. */
    public final int held() {
        return entries.size();
    }

    /** Who owns {@code key}, as this member sees it. */
    public final NodeId owner(String key) {
        return ring.owner(Keyed.mix(key.hashCode()));
    }

    @Override protected void begin() {
        changed();
        after(TIDY, new Tidy());
    }

    @Override protected void joined(NodeId who) {
        changed();
    }

    @Override protected void left(NodeId who) {
        changed();
    }

    /** A member that leaves owns nothing any more; the last one has nobody to give it to. */
    private void changed() {
        if (!alive().isEmpty()) ring = Ring.of(alive(), POINTS, Ring.random(1));
    }

    @Override protected void hear(NodeId from, Object message) {
        switch (message) {
            case Asked request when owner(request.key()).equals(id()) -> send(from, answer(request));
            case Asked request -> send(owner(request.key()), new Passed(from, request));
            // The sender holds this node for the owner. If that is wrong, the key moves on with the next tidying.
            case Passed(NodeId client, Asked request) -> send(from, new Answered(client, answer(request)));
            case Answered(NodeId client, Object answer) -> send(client, answer);
            case Yours(String key, Entry entry) -> take(key, entry);
            case Tidy() -> {
                handOver();
                after(TIDY, new Tidy());
            }
            case Leave() -> {
                leave();
                changed();
                handOver();
            }
            default -> { }
        }
    }

    private Object answer(Asked request) {
        return switch (request) {
            case Put(int number, String key, int value) -> {
                entries.put(key, new Entry(value, ++latest, id()));
                yield new PutOk(number);
            }
            case Get(int number, String key) -> {
                Entry entry = entries.get(key);
                yield new GetOk(number, entry == null ? null : entry.value());
            }
        };
    }

    private void take(String key, Entry theirs) {
        latest = Math.max(latest, theirs.stamp());
        Entry mine = entries.get(key);
        if (mine == null || theirs.isAfter(mine)) entries.put(key, theirs);
    }

    /** Moves what this member holds and does not own: somebody has come or gone, or whoever passed it on did not know better. */
    private void handOver() {
        for (String key : entries.keys()) if (!owner(key).equals(id())) send(owner(key), new Yours(key, entries.remove(key)));
    }

    /** Whoever has just started must not stamp with numbers that are long past. */
    @Override protected Integer localState(boolean join) {
        return latest;
    }

    @Override protected void merge(Integer theirs, boolean join) {
        latest = Math.max(latest, theirs);
    }
}
