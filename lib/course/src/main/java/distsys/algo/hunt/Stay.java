package distsys.algo.hunt;

import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The time that a client had the lock.
 *
 * @param from in milliseconds since the run began
 * @param to   when it gave the lock back or crashed; the run's end if neither
 */
public record Stay(String client, int token, double from, double to) {

    /** All stays of a run, in the order in which they began. */
    public static List<Stay> in(Trace trace) {
        trace.requireAll("all stays");
        var begun = new TreeMap<String, Integer>();
        var stays = new ArrayList<Stay>();
        for (Event e : trace.events()) {
            String client = e.node() == null ? "" : e.node().name(), text = e.kind() == Kind.LOG ? LogLine.of(e).text() : "";
            if (text.startsWith(Worker.ENTERS)) {
                begun.put(client, stays.size());
                stays.add(new Stay(client, Integer.parseInt(text.substring(Worker.ENTERS.length())), ms(e), Double.MAX_VALUE));
            } else if (text.equals(Worker.LEAVES) || e.kind() == Kind.CRASH) {
                Integer which = begun.remove(client);
                if (which != null) stays.set(which, stays.get(which).until(ms(e)));
            }
        }
        if (!trace.events().isEmpty()) begun.values().forEach(open -> stays.set(open, stays.get(open).until(ms(trace.events().getLast()))));
        return List.copyOf(stays);
    }

    /** Who wanted the lock at the end of a run, and had not got it. */
    public static List<String> waiting(Trace trace) {
        trace.requireAll("who was waiting at the end");
        Map<String, Boolean> wants = new TreeMap<>();
        for (Event e : trace.events()) {
            if (e.kind() == Kind.CRASH) wants.remove(e.node().name());
            if (e.kind() != Kind.LOG) continue;
            String text = LogLine.of(e).text();
            if (text.equals(Worker.WANTS)) wants.put(e.node().name(), true);
            if (text.startsWith(Worker.ENTERS)) wants.remove(e.node().name());
        }
        return List.copyOf(wants.keySet());
    }

    private Stay until(double end) {
        return new Stay(client, token, from, end);
    }

    private static double ms(Event e) {
        return e.time() / 1e6;
    }

    @Override public String toString() {
        return String.format(java.util.Locale.ROOT, "%s had the lock from %.1f to %.1f ms, token %d", client, from, to, token);
    }
}
