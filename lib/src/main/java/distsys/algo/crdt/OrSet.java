package distsys.algo.crdt;

import distsys.model.NodeId;
import java.util.List;

/**
 * The observed-remove set: a removal removes what its replica has seen, so whoever adds the same element at the same time wins, and an
 * element can come back. Shapiro et al. 2011, §3.3.5; without tombstones: Bieniusa et al. 2012.
 */
public record OrSet<E>(Dotted<E> dots) implements Crdt<OrSet<E>> {

    /** The set to which nothing was ever added. */
    public static <E> OrSet<E> empty() {
        return new OrSet<>(Dotted.empty());
    }

    /** What is in it, each once. */
    public List<E> elements() {
        return dots.values().stream().distinct().toList();
    }

    /** Whether {@code element} is in it. */
    public boolean contains(E element) {
        return dots.values().contains(element);
    }

    /** The set after {@code who} has added {@code element}. */
    public OrSet<E> add(NodeId who, E element) {
        return merge(addDelta(who, element));
    }

    /** A delta with only that change. */
    public OrSet<E> addDelta(NodeId who, E element) {
        return new OrSet<>(dots.replaceDelta(who, element::equals, element));
    }

    /** The set after {@code element} was removed. */
    public OrSet<E> remove(E element) {
        return merge(removeDelta(element));
    }

    /** A delta with only that change. */
    public OrSet<E> removeDelta(E element) {
        return new OrSet<>(dots.removeDelta(element::equals));
    }

    @Override public OrSet<E> merge(OrSet<E> other) {
        return new OrSet<>(dots.merge(other.dots));
    }
}
