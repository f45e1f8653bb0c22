package distsys.see.busy;

import distsys.model.NodeId;
import distsys.run.Use;
import distsys.see.text.Down;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;

/** A job's work by machine: when each was done, and which one the others waited for. Times are in nanoseconds. */
final class Tasks {

    static final int MOST_ROWS = 80, KINDS = 4;
    private static final int MOST_BARS = 700;

    record Bar(int kind, long from, long to) {}

    /** @param done when its last work ends, which may be after the end of the run */
    record Row(NodeId node, List<Bar> bars, List<Down> downs, long done) {
        boolean isDown(long time) {
            return downs.stream().anyMatch(down -> down.from() <= time && time <= down.to());
        }
    }

    final long from, to, end;
    /** When all machines but the last were done. */
    final long othersDone;
    /** In the order in which they begin. */
    final List<String> kinds;
    final List<Row> all = new ArrayList<>(), shown = new ArrayList<>();
    /** Null unless one machine needs over a tenth longer than all the others. */
    final Row straggler;
    /** When any machine did each kind of work. */
    final List<Bar> phases;

    Tasks(BusyContent of, List<Use> uses, long runEnd) {
        from = of.from();
        to = of.to();
        List<Use> sorted = uses.stream().sorted(Comparator.comparingLong(Use::begins)).toList();
        kinds = sorted.stream().map(of::kind).distinct().toList();
        var byNode = new TreeMap<NodeId, List<Bar>>();
        var bars = new ArrayList<Bar>();
        for (Use use : sorted) {
            bars.add(new Bar(Math.min(KINDS - 1, kinds.indexOf(of.kind(use))), use.begins(), use.ends()));
            byNode.computeIfAbsent(use.node(), _ -> new ArrayList<>()).add(bars.getLast());
        }
        byNode.forEach((node, own) -> all.add(new Row(node, own, of.downs(node), own.stream().mapToLong(Bar::to).max().orElseThrow())));
        List<Row> byEnd = all.stream().sorted(Comparator.comparingLong(Row::done)).toList();
        Row last = byEnd.getLast();
        end = Math.min(runEnd, last.done());
        othersDone = byEnd.get(Math.max(0, all.size() - 2)).done();
        straggler = othersDone <= end && last.done() - othersDone > othersDone / 10 ? last : null;
        phases = merged(bars, (to - from) / 20);
        int stride = Math.ceilDiv(all.size(), MOST_ROWS);
        for (int i = all.indexOf(last) % stride; i < all.size(); i += stride) shown.add(all.get(i));
    }

    /** The bars of each row that is shown, joined across the shortest gaps until they fit into an output. */
    List<List<Bar>> bars() {
        for (long gap = -1; ; gap = Math.max(gap * 2, (to - from) / 800 + 1)) {
            var rows = new ArrayList<List<Bar>>();
            for (Row row : shown) rows.add(merged(row.bars(), gap));
            if (rows.stream().mapToInt(List::size).sum() <= MOST_BARS) return rows;
        }
    }

    private List<Bar> merged(List<Bar> bars, long gap) {
        var merged = new ArrayList<Bar>();
        var latest = new HashMap<Integer, Integer>();
        for (Bar bar : bars) {
            if (bar.to() <= Math.max(from, bar.from()) || bar.from() >= Math.min(to, end)) continue;
            Integer at = latest.get(bar.kind());
            if (at != null && bar.from() - merged.get(at).to() <= gap) {
                merged.set(at, new Bar(bar.kind(), merged.get(at).from(), Math.max(bar.to(), merged.get(at).to())));
            } else {
                latest.put(bar.kind(), merged.size());
                merged.add(bar);
            }
        }
        return merged;
    }

    String kind(int kind) {
        return kind == KINDS - 1 && kinds.size() > KINDS ? "others" : kinds.get(kind);
    }

    /** The machines that are up, and have no more work. */
    int waiting(long time) {
        return (int) all.stream().filter(row -> row.done() <= time && !row.isDown(time)).count();
    }

    boolean waitsForStraggler() {
        return straggler != null && end - othersDone > othersDone / 10 && waiting(othersDone) > 0;
    }

    String finding() {
        if (!waitsForStraggler()) return "The work of " + Plural.of(all.size(), "machine") + " ends at " + time(end);
        return "After " + time(othersDone) + ", " + wait(waiting(othersDone)) + " another "
                + time(end - othersDone) + " for one";
    }

    static String time(long nanos) {
        return nanos < 1e12 ? BusyContent.time(nanos) : Plural.number(Math.round(nanos / 1e9)) + " s";
    }

    static String wait(int machines) {
        return Plural.of(machines, "machine") + (machines == 1 ? " waits" : " wait");
    }
}
