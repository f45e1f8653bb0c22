package distsys.algo.crdt;

import java.util.List;

/**
 * The 2P-set: what is removed stays removed, for ever. Shapiro et al. 2011, §3.3.2. Each removal leaves a tombstone, so the state never
 * shrinks.
 *
 * @param added   all that was ever added
 * @param removed all that was ever removed
 */
public record TwoPhaseSet<E extends Comparable<E>>(GSet<E> added, GSet<E> removed) implements Crdt<TwoPhaseSet<E>> {

    /** The set to which nothing was ever added. */
    public static <E extends Comparable<E>> TwoPhaseSet<E> empty() {
        return new TwoPhaseSet<E>(GSet.empty(), GSet.empty());
    }

    /** Whether {@code element} was added, and never removed. */
    public boolean contains(E element) {
        return added.contains(element) && !removed.contains(element);
    }

    /** The set after {@code element} was added. If it was ever removed, that changes nothing. */
    public TwoPhaseSet<E> add(E element) {
        return merge(addDelta(element));
    }

    /** A delta with only that change. */
    public TwoPhaseSet<E> addDelta(E element) {
        return new TwoPhaseSet<>(GSet.of(List.of(element)), GSet.empty());
    }

    /** The set after {@code element} was removed; only what is in it can be. */
    public TwoPhaseSet<E> remove(E element) {
        return merge(removeDelta(element));
    }

    /** A delta with only that change: nothing, if {@code element} is not in the set. */
    public TwoPhaseSet<E> removeDelta(E element) {
        // §3.3.2: its precondition is that the element is there.
        return contains(element) ? new TwoPhaseSet<>(GSet.empty(), GSet.of(List.of(element))) : empty();
    }

    @Override public TwoPhaseSet<E> merge(TwoPhaseSet<E> other) {
        return new TwoPhaseSet<>(added.merge(other.added), removed.merge(other.removed));
    }
}
