package distsys.algo.crdt;

import java.util.List;

/**
 * A value of which every replica has a copy, changes it alone, and merges it with what it hears of others. Shapiro et al. 2011, §2.3.1:
 * where states form a join semilattice and updates only go up in it, replicas that have heard of the same updates are equal.
 *
 * <p>Each update comes in two forms. {@code add(…)} is the new state. {@code addDelta(…)} is the least state that brings the news, of
 * the same type: {@code x.add(…)} equals {@code x.merge(x.addDelta(…))} (Almeida et al. 2018, delta-mutators). A replica sends the one
 * or the other; whoever hears it merges.
 *
 * <p>All types here are immutable and ordered: equal values have equal texts, whatever led to them.
 *
 * @param <S> the type itself
 */
public interface Crdt<S extends Crdt<S>> {

    /** What this and {@code other} know together: commutative, associative, idempotent. */
    S merge(S other);

    /** Whether {@code other} has no news for this: merging it would change nothing. */
    default boolean includes(S other) {
        return merge(other).equals(this);
    }

    /** All of these merged; {@code nothing} if there are none. */
    static <S extends Crdt<S>> S join(S nothing, List<S> states) {
        S all = nothing;
        for (S each : states) all = all.merge(each);
        return all;
    }
}
