package distsys.algo.crdt;

import distsys.model.Disk;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.TreeMap;

/**
 * A node's copy of a value, and what each other node has not yet confirmed of it: the anti-entropy algorithm of Almeida et al. 2018
 * that keeps causal order. News are numbered; whoever gets them confirms the number, and until then hears them again, together with all
 * that is newer. Others' news are passed on like own ones.
 *
 * <p>The value and the number of the last news are on the disk: a node that forgot what it has added would begin its totals anew, below
 * those that the others know, and lose all that it adds until it has passed them.
 *
 * @param <S> the type of the value
 */
final class Replica<S extends Crdt<S>> {

    /** News for another node: {@code state} holds all before number {@code upTo} that it has not confirmed. */
    record News<S>(long upTo, S state) {}

    /** So many news are kept one by one; who lacks older ones is sent the whole value. */
    private static final int KEPT = 100;

    private S value;
    private long number;
    private final TreeMap<Long, S> recent = new TreeMap<>();
    private final TreeMap<NodeId, Long> confirmed = new TreeMap<>();

    /** The copy that {@code disk} holds, or {@code nothing}. */
    Replica(Disk disk, S nothing) {
        value = disk.read("value", nothing);
        number = disk.read("number", 0L);
    }

    S value() {
        return value;
    }

    /** Merges news, own or others', and makes them durable; nothing happens if they are old. */
    void learn(S news, Disk disk) {
        if (value.includes(news)) return;
        value = value.merge(news);
        recent.put(number++, news);
        if (recent.size() > KEPT) recent.pollFirstEntry();
        disk.write("value", value);
        disk.write("number", number);
        disk.sync();
    }

    /** What {@code peer} has not confirmed; null if there is nothing. */
    News<S> newsFor(NodeId peer) {
        long known = confirmed.getOrDefault(peer, 0L);
        if (known >= number) return null;
        // What is no longer kept, or was learnt before a crash, can only be sent as part of the whole.
        if (recent.isEmpty() || recent.firstKey() > known) return new News<>(number, value);
        var unconfirmed = new ArrayList<>(recent.tailMap(known).values());
        return new News<>(number, Crdt.join(unconfirmed.getFirst(), unconfirmed));
    }

    /** {@code peer} has all before number {@code upTo}. */
    void confirm(NodeId peer, long upTo) {
        confirmed.merge(peer, upTo, Math::max);
    }
}
