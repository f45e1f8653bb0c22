package distsys.algo.crdt;

import distsys.model.NodeId;

/**
 * The PN-counter: two counters that only grow, one for what was added and one for what was taken away. Shapiro et al. 2011, §3.1.3. A
 * single map with signed totals would not do: the greater total is then not the later one.
 *
 * @param added what was added
 * @param taken what was taken away
 */
public record PnCounter(GCounter added, GCounter taken) implements Crdt<PnCounter> {

    /** Nobody has done anything. */
    public static final PnCounter ZERO = new PnCounter(GCounter.ZERO, GCounter.ZERO);

    /** What was added less what was taken away. */
    public long value() {
        return Math.subtractExact(added.value(), taken.value());
    }

    /** The counter after {@code who} has added {@code amount}, which may be negative. */
    public PnCounter add(NodeId who, long amount) {
        return merge(addDelta(who, amount));
    }

    /** Only what {@link #add} would change, as a small counter that replicas can merge. */
    public PnCounter addDelta(NodeId who, long amount) {
        return amount >= 0 ? new PnCounter(added.addDelta(who, amount), GCounter.ZERO)
                : new PnCounter(GCounter.ZERO, taken.addDelta(who, Math.negateExact(amount)));
    }

    @Override public PnCounter merge(PnCounter other) {
        return new PnCounter(added.merge(other.added), taken.merge(other.taken));
    }
}
