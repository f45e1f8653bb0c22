package distsys.exercise.ids;

import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The run of {@link ManyIds} is too long to keep, so its story is rebuilt from the client's notes. Times are in nanoseconds. */
record Excerpt(NodeId machine, NodeId client, long latency) {

    record Exchange(int request, Object id, long asked, long answered) {

        String position() {
            return "This is id number " + Plural.number((request - 1) % Script.MOST + 1) + " of life " + ((request - 1) / Script.MOST + 1)
                    + ".";
        }
    }

    Violation explain(Violation found, Exchange first, Exchange second) {
        var events = new ArrayList<Event>();
        Event given = add(events, first), repeated = add(events, second);
        var trace = new Trace(TraceDetails.ofClients(List.of(client)), List.of(machine, client), events,
                Map.of(), 0, events.size());
        return found.in(trace, given, repeated)
                .because(given, first.position() + " Only two requests of this long run are shown, and no restarts.")
                .because(repeated, second.position() + " It is the same as the one "
                        + Plural.of(second.request() - first.request(), "request") + " earlier.");
    }

    /** Returns the sending of the response. Its arrival is left out, since it would seem to cause the next request shown. */
    private Event add(List<Event> events, Exchange exchange) {
        String id = exchange.id() instanceof String text ? '"' + text + '"' : exchange.id().toString();
        String request = "Generate(msgId=" + exchange.request() + ")";
        String response = "GenerateOk(inReplyTo=" + exchange.request() + ", id=" + id + ")";
        long seq = events.size();
        var sent = new Event(seq + 2, exchange.answered() - latency, machine, Kind.SEND, seq + 1, machine, client, response);
        events.add(new Event(seq, exchange.asked(), client, Kind.SEND, Event.NONE, client, machine, request));
        events.add(new Event(seq + 1, exchange.asked() + latency, machine, Kind.DELIVER, seq, client, machine, request));
        events.add(sent);
        return sent;
    }
}
