package distsys.figures;

import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Cuts a trace into steps, so that a picture can show each arrival together with its effect. */
final class Handlers {

    private Handlers() {}

    /**
     * One run of a handler, or a crash.
     *
     * @param fields those of the cause's node afterwards; a crash leaves them as they were
     */
    record Step(Event cause, Map<String, String> fields) {

        String node() {
            return cause.node().name();
        }
    }

    static List<Step> of(Trace trace) {
        var steps = new ArrayList<Step>();
        var latest = new HashMap<String, Map<String, String>>();
        for (Event e : trace.events()) {
            if (e.node() == null) continue;
            String node = e.node().name();
            if (e.kind().runsHandler() || e.kind() == Kind.CRASH) {
                latest.put(node, new HashMap<>(
                        e.kind() == Kind.RESTART ? Map.of() : latest.getOrDefault(node, Map.of())));
                steps.add(new Step(e, latest.get(node)));
            }
            if (latest.containsKey(node)) {
                latest.get(node).putAll(trace.changes().getOrDefault(e.seq(), Map.of()));
            }
        }
        return steps;
    }

    /** Whether two messages of one type arrive at the same time, and so can share a frame. */
    static boolean areSimultaneous(Event one, Event other) {
        return one != null && one.time() == other.time() && one.kind() == Kind.DELIVER
                && other.is(Kind.DELIVER, one.type());
    }
}
