package distsys.trace;

import distsys.model.NodeId;
import distsys.trace.Detail.Course;
import distsys.trace.Detail.Disturbance;
import distsys.trace.lazy.LazyList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the event that ends each fault. Equal faults may overlap, and the network stays cut until
 * the last of them is over. So each end belongs to one beginning: the earliest that is still open.
 */
final class FaultPairing {

    /** @param node null for a fault of the network */
    private record Alike(Kind kind, NodeId node, Detail detail) {}

    private final List<FaultInterval> all = new ArrayList<>();
    /** These and {@link #outages} hold positions in {@link #all}. */
    private final Map<Alike, Deque<Integer>> open = new HashMap<>();
    private final Map<NodeId, Integer> outages = new HashMap<>();
    /** How many pauses of each node have begun and not ended. */
    private final Map<NodeId, Integer> pauses = new HashMap<>();

    private FaultPairing() {}

    static List<FaultInterval> of(List<Event> events) {
        var pairing = new FaultPairing();
        List<Event> outline = LazyList.outline(events);
        for (int i = 0; i < outline.size(); i++) {
            switch (outline.get(i).kind()) {
                case CUT, FAULT -> pairing.begin(events.get(i));
                case HEAL -> pairing.end(Kind.CUT, events.get(i));
                case CALM -> pairing.end(Kind.FAULT, events.get(i));
                case CRASH, PAUSE, RESTART, RESUME -> pairing.changeOutage(events.get(i));
                default -> { }
            }
        }
        return List.copyOf(pairing.all);
    }

    private void begin(Event event) {
        if (event.detail() instanceof Disturbance(var _, Course course) && course == Course.INSTANT) {
            close(add(event), event);
            return;
        }
        open.computeIfAbsent(new Alike(event.kind(), event.node(), event.detail()),
                _ -> new ArrayDeque<>()).add(add(event));
    }

    private void end(Kind begin, Event event) {
        if (begin == Kind.CUT && !(event.detail() instanceof Sides)) {
            // A heal that names no sides ends every partition.
            open.forEach((alike, positions) -> {
                if (alike.kind() == Kind.CUT) positions.forEach(at -> close(at, event));
            });
            open.keySet().removeIf(alike -> alike.kind() == Kind.CUT);
            return;
        }
        Deque<Integer> positions = open.get(new Alike(begin, event.node(), event.detail()));
        if (positions != null && !positions.isEmpty()) close(positions.remove(), event);
    }

    /** A node has one outage at a time, so a crash or another pause takes over from a pause. */
    private void changeOutage(Event event) {
        Kind kind = event.kind();
        if (event.isHalt()) endArmedCrash(event);
        int before = pauses.getOrDefault(event.node(), 0);
        int after = kind == Kind.PAUSE ? before + 1 : kind == Kind.RESUME ? before - 1 : 0;
        // Its pause began before the last crash, or while the node was down.
        if (event.detail() instanceof Detail.StillPaused) after = Math.max(1, after);
        pauses.put(event.node(), Math.max(0, after));
        if (kind == Kind.RESUME && after != 0) return;
        Integer earlier = outages.remove(event.node());
        if (earlier != null) close(earlier, event);
        if (kind == Kind.CRASH || kind == Kind.PAUSE) outages.put(event.node(), add(event));
    }

    private void endArmedCrash(Event crash) {
        open.entrySet().removeIf(entry -> {
            boolean isSpent = crash.node().equals(entry.getKey().node())
                    && entry.getKey().detail() instanceof Disturbance(var _, Course course)
                    && course == Course.UNTIL_CRASH;
            if (isSpent) entry.getValue().forEach(at -> close(at, crash));
            return isSpent;
        });
    }

    private int add(Event begin) {
        all.add(new FaultInterval(begin, null));
        return all.size() - 1;
    }

    private void close(int position, Event end) {
        all.set(position, new FaultInterval(all.get(position).begin(), end));
    }
}
