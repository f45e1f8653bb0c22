package distsys.algo.store;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * One question that a {@link Customer} asked, seen from outside.
 *
 * @param read whether it only read
 * @param at   when it was asked, in the run's time
 * @param took how long the answer took; null if none came in time
 */
public record Asked(NodeId client, boolean read, Duration at, Duration took) {

    /** All questions of a run, in the order in which they were asked; costs a look at each event. */
    public static List<Asked> of(Trace trace) {
        trace.requireAll("all requests");
        var all = new ArrayList<Asked>();
        var tickets = new HashMap<NodeId, String>();
        var open = new HashMap<NodeId, Integer>();                          // looked up, never iterated
        for (Event e : trace.events()) {
            if (e.kind() == Kind.SEND && e.type().equals("Ask")) {
                open.put(e.node(), all.size());
                tickets.put(e.node(), ticket(e));
                all.add(new Asked(e.node(), e.payload().contains("\"r\""), Duration.ofNanos(e.time()), null));
            } else if (e.kind() == Kind.DELIVER && e.type().equals("Answer") && open.containsKey(e.node())) {
                if (!ticket(e).equals(tickets.get(e.node()))) continue;     // a late answer to a request that was given up
                int which = open.remove(e.node());
                Asked asked = all.get(which);
                all.set(which, new Asked(asked.client, asked.read, asked.at, Duration.ofNanos(e.time()).minus(asked.at)));
            } else if (e.kind() == Kind.FIRE && e.type().equals("GiveUp") && ticket(e).equals(tickets.get(e.node()))) {
                open.remove(e.node());
            }
        }
        return List.copyOf(all);
    }

    /** The first field of an {@link Ask}, of its {@link Answer}, and of the timer that gives it up. */
    private static String ticket(Event e) {
        return e.payload().replaceFirst("(?s)^\\D*(\\d*).*", "$1");
    }
}
