package distsys.algo.crdt;

import distsys.model.NodeId;
import java.util.Optional;

/**
 * The register in which the last writer wins. Shapiro et al. 2011, §3.2.1: of two writes the one with the later stamp stays, and the
 * other is lost without a word.
 *
 * <p>Stamps must differ, and a write that knows of another must have the later stamp. So a stamp is the writer's clock, or one more
 * than the stamp it saw if the clock is behind; of equal numbers the greater node's is the later.
 *
 * @param value what was written; empty if nothing was
 * @param stamp of that write; without unit, 0 before the first
 * @param who   wrote it; null before the first write
 */
public record LwwRegister<V>(Optional<V> value, long stamp, NodeId who) implements Crdt<LwwRegister<V>> {

    /** The register to which nothing was ever written. */
    public static <V> LwwRegister<V> empty() {
        return new LwwRegister<>(Optional.empty(), 0, null);
    }

    /** The register after {@code who}, whose clock shows {@code clock}, has written {@code value}. */
    public LwwRegister<V> write(NodeId who, long clock, V value) {
        return merge(writeDelta(who, clock, value));
    }

    /** A delta with only that change, which here is the whole register. */
    public LwwRegister<V> writeDelta(NodeId who, long clock, V value) {
        return new LwwRegister<>(Optional.of(value), Math.max(clock, stamp + 1), who);
    }

    @Override public LwwRegister<V> merge(LwwRegister<V> other) {
        if (stamp != other.stamp) return stamp > other.stamp ? this : other;
        if (who == null || other.who == null || who.equals(other.who)) return this;         // equal stamps of one node: one write
        return who.compareTo(other.who) > 0 ? this : other;
    }
}
