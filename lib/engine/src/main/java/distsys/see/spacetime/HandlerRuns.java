package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.see.lanes.LaneChart;
import distsys.see.lanes.LaneChart.Place;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Where a diagram's events are in time. A delivery and the sends that it leads to happen at one
 * instant, and share a place. Handlers that run at one node at the same instant stand side by side.
 */
final class HandlerRuns {

    /** As a fraction of the axis: how far apart such handlers are, and how much they may take. */
    private static final double NUDGE = 0.018, MOST_NUDGED = 0.15;

    /** One run of a handler, or another thing that happened at a node. */
    record Run(Place place, List<Event> events) {
        Event first() {
            return events.getFirst();
        }

        boolean has(Kind kind) {
            return events.stream().anyMatch(e -> e.kind() == kind);
        }
    }

    final List<Run> all = new ArrayList<>();
    private final Map<Long, Run> bySeq = new HashMap<>();
    private final Window window;
    private final Warp warp;
    private final double scale;

    HandlerRuns(DiagramContent of, List<NodeId> nodes) {
        window = of.drawn();
        warp = of.warp();
        var atEnd = new HashMap<NodeId, Integer>();
        for (Event e : window.events()) {
            if (e.time() == window.to() && e.kind().runsHandler()) {
                atEnd.merge(e.node(), 1, Integer::sum);
            }
        }
        int crowd = atEnd.values().stream().reduce(1, Math::max);
        scale = 1 - Math.min(MOST_NUDGED, NUDGE * (crowd - 1));
        for (int lane = 0; lane < nodes.size(); lane++) {
            List<List<Event>> runs = runs(nodes.get(lane));
            for (int i = 0; i < runs.size(); ) i = placeInstant(lane, runs, i);
        }
    }

    private List<List<Event>> runs(NodeId node) {
        var runs = new ArrayList<List<Event>>();
        for (Event e : window.events()) {
            if (!node.equals(e.node()) || !e.kind().atNode()) continue;
            boolean goesOn = !runs.isEmpty() && runs.getLast().getLast().time() == e.time()
                    && !e.kind().runsHandler() && e.kind() != Kind.CRASH;
            if (goesOn) runs.getLast().add(e);
            else runs.add(new ArrayList<>(List.of(e)));
        }
        return runs;
    }

    /** Places all runs of one instant, and returns the index of the first run of the next. */
    private int placeInstant(int lane, List<List<Event>> runs, int first) {
        long time = runs.get(first).getFirst().time();
        int end = first;
        while (end < runs.size() && runs.get(end).getFirst().time() == time) end++;
        double room = (end < runs.size() ? at(runs.get(end).getFirst().time()) : 1) - at(time);
        int gaps = end - first - (end < runs.size() ? 0 : 1);
        double step = Math.min(NUDGE, room / Math.max(1, gaps));
        for (int i = first; i < end; i++) {
            var place = new Place(Math.min(1, at(time) + (i - first) * step), lane);
            var run = new Run(place, runs.get(i));
            all.add(run);
            for (Event e : run.events()) bySeq.put(e.seq(), run);
        }
        return end;
    }

    double at(long time) {
        if (time < window.from()) return LaneChart.BEFORE;
        if (time > window.to()) return LaneChart.AFTER;
        long length = window.to() - window.from();
        return Math.clamp(scale * (warp.at(time) - window.from()) / length, 0, 1);
    }

    /** Null for what happens at no node, or outside the window. */
    Run of(long seq) {
        return bySeq.get(seq);
    }

    /** A window may end among the events of one instant. */
    double at(Event e) {
        if (of(e.seq()) != null) return of(e.seq()).place().at();
        List<Event> shown = window.events();
        if (!shown.isEmpty() && e.seq() < shown.getFirst().seq()) return LaneChart.BEFORE;
        return !shown.isEmpty() && e.seq() > shown.getLast().seq() ? LaneChart.AFTER : at(e.time());
    }
}
