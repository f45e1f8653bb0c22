package distsys.see.text;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Which nodes have a line in a picture, and in which order. A cluster under Maelstrom's workloads comes with four services, and most
 * protocols ask none of them. A node that does nothing keeps its line: that it is silent is what there is to see. Nodes on the same side of
 * a partition are next to each other, so that one partition is one band.
 */
public final class Lines {

    /** Maelstrom, doc/services.md. */
    private static final Set<String> SERVICES = Set.of("lin-kv", "seq-kv", "lww-kv", "lin-tso");
    /** With more lines or partitions than these, no order makes a picture clear, and looking for one takes long. */
    private static final int MOST_LINES = 40, MOST_PARTITIONS = 20;

    private final List<NodeId> shown;

    private Lines(List<NodeId> shown) {
        this.shown = List.copyOf(shown);
    }

    public static Lines of(Trace trace) {
        return of(trace, UnaryOperator.identity());
    }

    /** @param order the one that is wanted, as far as partitions allow, and unless it makes the arrows much longer */
    public static Lines of(Trace trace, UnaryOperator<List<NodeId>> order) {
        List<NodeId> given = takingPart(trace), wanted = order.apply(given);
        boolean isLonger = !wanted.equals(given) && 4 * span(trace, wanted) > 5 * span(trace, given);
        var best = new Lines(isLonger ? given : wanted);
        if (best.shown.size() > MOST_LINES || trace.keptOfKind(Kind.CUT).size() > MOST_PARTITIONS) return best;
        List<Cut> cuts = Cut.of(trace);
        for (Cut cut : cuts) {
            Lines sorted = best.bySide(cut);
            if (sorted.bands(cuts) < best.bands(cuts)) best = sorted;
        }
        return best;
    }

    /** How many rows the first thousand messages cross. */
    private static long span(Trace trace, List<NodeId> rows) {
        return trace.keptOfKind(Kind.SEND).stream().limit(1_000).mapToLong(e -> Math.abs(rows.indexOf(e.from()) - rows.indexOf(e.to())))
                .sum();
    }

    private static List<NodeId> takingPart(Trace trace) {
        if (trace.nodes().stream().noneMatch(n -> SERVICES.contains(n.name()))) return trace.nodes();
        var active = new HashSet<NodeId>();
        for (Event e : trace.events()) {
            if (e.kind() == Kind.START) continue;
            active.add(e.node());
            active.add(e.to());
        }
        return trace.nodes().stream().filter(n -> active.contains(n) || !SERVICES.contains(n.name())).toList();
    }

    /** The sides in the order of their first nodes; nodes that the partition does not name come last. */
    private Lines bySide(Cut cut) {
        List<Integer> sides = shown.stream().map(cut::side).toList();
        var sorted = new ArrayList<>(shown);
        sorted.sort(Comparator.comparingInt(n -> cut.side(n) < 0 ? shown.size() : sides.indexOf(cut.side(n))));
        return new Lines(sorted);
    }

    private int bands(List<Cut> cuts) {
        return cuts.stream().mapToInt(cut -> cut.gaps(shown).size()).sum();
    }

    /** The nodes with a line, from the top. */
    public List<NodeId> shown() {
        return shown;
    }
}
