package distsys.see.spacetime;

import distsys.see.text.Cut;
import distsys.see.text.Json;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.FaultInterval;
import distsys.trace.Kind;
import distsys.trace.Sides;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A run's faults for {@code live/reading.js}, which neither pairs them nor reads payloads. */
public final class FaultsJson {

    private static final Set<Kind> WORDED =
            EnumSet.of(Kind.CRASH, Kind.CUT, Kind.HEAL, Kind.FAULT, Kind.CALM);

    private FaultsJson() {}

    /**
     * Two lists. The first has each fault: the numbers of its first and last event, or -1 if it
     * does not end; a short name; a description; and for a partition, the side of each node, or -1.
     * The second has the number and the sentence of each event that needs those facts.
     *
     * @param part the events of the run that the page holds
     */
    public static String of(Trace whole, Trace part) {
        // Its events may be out of order: a changed run holds those of the earlier one too.
        Set<Long> held = part.events().stream().map(Event::seq).collect(Collectors.toSet());
        var faults = new ArrayList<List<Object>>();
        for (Cut cut : Cut.of(whole)) {
            if (!held.contains(cut.cut().seq())) continue;
            faults.add(List.of(cut.cut().seq(), numberOf(cut.heal()), "partition",
                    Words.separated(cut.sides()), sideOfEach(whole, cut.sides())));
        }
        for (FaultInterval fault : whole.faults()) {
            Event begin = fault.begin();
            if (fault.kind() == Kind.CUT || !held.contains(begin.seq())) continue;
            boolean isOutage = fault.isOutage();
            faults.add(List.of(begin.seq(), numberOf(fault.end()),
                    isOutage ? Words.outage(begin) : Words.fault(begin.type()),
                    isOutage ? "" : Words.faultInFull(begin), List.of()));
        }
        faults.sort(Comparator.comparingLong(fault -> (long) fault.getFirst()));
        return Json.of(List.of(faults, part.events().stream().filter(e -> WORDED.contains(e.kind()))
                .map(e -> List.of(e.seq(), Words.deed(e))).toList()));
    }

    private static List<Integer> sideOfEach(Trace trace, Sides sides) {
        var byName = new HashMap<String, Integer>();
        for (int side = 0; side < sides.groups().size(); side++) {
            for (String name : sides.groups().get(side)) byName.putIfAbsent(name, side);
        }
        return trace.nodes().stream().map(node -> byName.getOrDefault(node.name(), -1)).toList();
    }

    private static long numberOf(Event event) {
        return event == null ? Event.NONE : event.seq();
    }
}
