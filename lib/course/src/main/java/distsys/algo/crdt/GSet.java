package distsys.algo.crdt;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * The G-set: elements are added and stay. Shapiro et al. 2011, §3.3.1.
 *
 * @param elements in order, each once
 */
public record GSet<E extends Comparable<E>>(List<E> elements) implements Crdt<GSet<E>> {

    public GSet {
        elements = List.copyOf(elements);
    }

    /** The set without elements. */
    public static <E extends Comparable<E>> GSet<E> empty() {
        return new GSet<E>(List.of());
    }

    /** The set of these. */
    public static <E extends Comparable<E>> GSet<E> of(Collection<? extends E> elements) {
        return new GSet<>(List.copyOf(new TreeSet<E>(elements)));
    }

    /** Whether {@code element} is in it. */
    public boolean contains(E element) {
        return Collections.binarySearch(elements, element) >= 0;
    }

    /** The set with {@code element}. */
    public GSet<E> add(E element) {
        return merge(addDelta(element));
    }

    /** A delta with only that change: the set of this element. */
    public GSet<E> addDelta(E element) {
        return new GSet<>(List.of(element));
    }

    /** The union. */
    @Override public GSet<E> merge(GSet<E> other) {
        var union = new TreeSet<E>(elements);
        return union.addAll(other.elements) ? new GSet<>(List.copyOf(union)) : this;
    }
}
