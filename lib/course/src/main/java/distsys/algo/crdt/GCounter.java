package distsys.algo.crdt;

import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The G-counter: how much each node has added, and nobody else writes a node's total. Shapiro et al. 2011, §3.1.2.
 *
 * <p>An update costs O(n) for n nodes, a merge O(n log n); a delta holds one total.
 *
 * @param totals by node, in order; who has added nothing is not there
 */
public record GCounter(List<Total> totals) implements Crdt<GCounter> {

    /** All that {@code who} has ever added. */
    public record Total(NodeId who, long sum) {}

    /** Nobody has added anything. */
    public static final GCounter ZERO = new GCounter(List.of());

    public GCounter {
        totals = List.copyOf(totals);
    }

    /** The sum of all totals. */
    public long value() {
        long sum = 0;
        for (Total t : totals) sum = Math.addExact(sum, t.sum());
        return sum;
    }

    /** What {@code who} has added. */
    public long of(NodeId who) {
        for (Total t : totals) if (t.who().equals(who)) return t.sum();
        return 0;
    }

    /** The counter after {@code who} has added {@code amount}, which is not negative. */
    public GCounter add(NodeId who, long amount) {
        return merge(addDelta(who, amount));
    }

    /** A delta with only that change: the new total of {@code who}. A sum, not a summand, so that hearing it twice does no harm. */
    public GCounter addDelta(NodeId who, long amount) {
        if (amount < 0) throw new IllegalArgumentException("a counter that only grows cannot add " + amount + "; a PnCounter can");
        return amount == 0 ? ZERO : new GCounter(List.of(new Total(who, Math.addExact(of(who), amount))));
    }

    /** The greater total of each node: totals only grow, so it is the later one. */
    @Override public GCounter merge(GCounter other) {
        var greater = new TreeMap<NodeId, Long>();
        for (Total t : totals) greater.put(t.who(), t.sum());
        for (Total t : other.totals) greater.merge(t.who(), t.sum(), Math::max);
        var all = new ArrayList<Total>();
        greater.forEach((who, sum) -> all.add(new Total(who, sum)));
        return new GCounter(all);
    }
}
