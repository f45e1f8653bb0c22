package distsys.see;

import distsys.model.NodeId;
import distsys.see.Opinions.Change;
import distsys.see.Opinions.Status;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A member's standing through a run: how many of the others considered it suspect, dead or gone, and when it was really down or paused.
 *
 * @param held  from each instant on; the first is that of the first change
 * @param downs when it did not run
 */
record Standing(NodeId member, List<Held> held, List<Down> downs) {

    record Held(long time, Map<Status, Integer> by) {
        int by(Status s) {
            return by.getOrDefault(s, 0);
        }
    }

    /** @param to when it went on, or the end of the run */
    record Down(long from, long to, boolean paused) {}

    static List<Standing> of(Trace trace, Opinions opinions) {
        var all = new ArrayList<Standing>();
        for (NodeId member : opinions.members) all.add(new Standing(member, held(trace, opinions, member), downs(trace, member)));
        return all;
    }

    private static List<Held> held(Trace trace, Opinions opinions, NodeId member) {
        var now = new TreeMap<NodeId, Status>();
        var all = new ArrayList<Held>();
        var crashes = new ArrayList<>(trace.keptOfKind(Kind.CRASH));
        for (Change c : opinions.changes) {
            if (!c.about().equals(member) || c.isOwn()) continue;
            while (!crashes.isEmpty() && crashes.getFirst().seq() < c.event().seq()) forget(crashes.removeFirst(), now, all);
            now.put(c.who(), c.now());
            all.add(new Held(c.event().time(), count(now)));
        }
        for (Event crash : crashes) forget(crash, now, all);
        return all;
    }

    /** A member that is down believes nothing. */
    private static void forget(Event crash, Map<NodeId, Status> now, List<Held> all) {
        if (now.remove(crash.node()) != null) all.add(new Held(crash.time(), count(now)));
    }

    private static Map<Status, Integer> count(Map<NodeId, Status> now) {
        var count = new EnumMap<Status, Integer>(Status.class);
        for (Status s : now.values()) count.merge(s, 1, Integer::sum);
        return count;
    }

    /** When a node was down or paused. */
    static List<Down> downs(Trace trace, NodeId member) {
        return downs(trace.events(), trace.end(), member);
    }

    /** The same from some of a run's events; a stretch that does not end among them lasts until {@code end}. */
    static List<Down> downs(List<Event> events, long end, NodeId member) {
        var all = new ArrayList<Down>();
        Event since = null;
        for (Event e : events) {
            if (!member.equals(e.node())) continue;
            boolean begins = e.kind() == Kind.CRASH || e.kind() == Kind.PAUSE, ends = e.kind() == Kind.RESTART || e.kind() == Kind.RESUME;
            if (since != null && (begins || ends)) all.add(new Down(since.time(), e.time(), since.kind() == Kind.PAUSE));
            if (begins || ends) since = begins ? e : null;
        }
        if (since != null) all.add(new Down(since.time(), end, since.kind() == Kind.PAUSE));
        return all;
    }

    Held last() {
        return held.isEmpty() ? new Held(0, Map.of()) : held.getLast();
    }

    boolean isDown(long time) {
        return downs.stream().anyMatch(d -> d.from() <= time && time < d.to());
    }

    boolean isDownAtEnd(long end) {
        return !downs.isEmpty() && downs.getLast().to() == end;
    }

    /** The most members that believed this of it at one time. */
    int most(Status s) {
        return held.stream().mapToInt(h -> h.by(s)).max().orElse(0);
    }

    /** Whether it was ever considered dead while it ran. */
    boolean isWronged() {
        return held.stream().anyMatch(h -> h.by(Status.DEAD) > 0 && !isDown(h.time()));
    }
}
