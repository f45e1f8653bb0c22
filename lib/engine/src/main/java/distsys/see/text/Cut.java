package distsys.see.text;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.FaultInterval;
import distsys.trace.Kind;
import distsys.trace.Sides;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * A partition: from its cut to its heal, or to the end of the run.
 *
 * @param cut  the event that parts them
 * @param heal the event that ends it, or null
 */
public record Cut(Event cut, Event heal, Sides sides) {

    /** Equal partitions that overlap are one: nothing heals until the last of them is over. */
    public static List<Cut> of(Trace trace) {
        var cuts = new ArrayList<Cut>();
        var latest = new HashMap<Sides, Integer>();
        for (FaultInterval fault : trace.faults()) {
            if (fault.kind() != Kind.CUT) continue;
            Sides sides = fault.begin().sides();
            Cut before = latest.containsKey(sides) ? cuts.get(latest.get(sides)) : null;
            if (before != null && (before.heal == null || before.heal.seq() > fault.begin().seq())) {
                cuts.set(latest.get(sides), new Cut(before.cut, fault.end(), sides));
            } else {
                latest.put(sides, cuts.size());
                cuts.add(new Cut(fault.begin(), fault.end(), sides));
            }
        }
        return cuts;
    }

    public boolean during(long time) {
        return cut.time() <= time && (heal == null || time <= heal.time());
    }

    /** The number of the side that this node is on, or -1. */
    public int side(NodeId node) {
        return sides.sideOf(node);
    }

    /** The rows below which a band lies, if these nodes have the lines: the next one that is named is on another side. */
    public List<Integer> gaps(List<NodeId> lines) {
        var gaps = new ArrayList<Integer>();
        for (int row = 0, last = -1; row < lines.size(); row++) {
            if (side(lines.get(row)) < 0) continue;
            if (last >= 0 && side(lines.get(row)) != side(lines.get(last))) gaps.add(last);
            last = row;
        }
        return gaps;
    }
}
