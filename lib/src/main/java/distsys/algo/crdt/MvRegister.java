package distsys.algo.crdt;

import distsys.model.NodeId;
import java.util.List;

/**
 * The multi-value register: a write takes the place of what its replica has seen; of writes that did not know of each other all stay,
 * until somebody who has seen them writes again. Shapiro et al. 2011, §3.2.2.
 */
public record MvRegister<V>(Dotted<V> dots) implements Crdt<MvRegister<V>> {

    /** The register to which nothing was ever written. */
    public static <V> MvRegister<V> empty() {
        return new MvRegister<>(Dotted.empty());
    }

    /** None, one, or several that were written at the same time. */
    public List<V> values() {
        return dots.values();
    }

    /** The register after {@code who} has written {@code value}. */
    public MvRegister<V> write(NodeId who, V value) {
        return merge(writeDelta(who, value));
    }

    /** A delta with only that change. */
    public MvRegister<V> writeDelta(NodeId who, V value) {
        return new MvRegister<>(dots.replaceDelta(who, _ -> true, value));
    }

    @Override public MvRegister<V> merge(MvRegister<V> other) {
        return new MvRegister<>(dots.merge(other.dots));
    }
}
