package distsys.exercise.broadcast;

import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.util.HashSet;
import java.util.List;

/** Names the messages that were not needed, and what made a node send them. */
record TrafficStory(Trace trace) {

    /** So many events are shown of a storm in which no value is repeated. */
    private static final int BEGINNING = 60;
    private static final int MESSAGES_TOLD = 5;

    /** Ends where a value first crosses a link again: the rest of a storm says nothing new. */
    Violation storm(Violation found) {
        var crossed = new HashSet<List<Object>>();
        for (Event e : Events.of(trace).sent("Gossip").list()) {
            for (String value : Events.values(e)) {
                if (!crossed.add(List.of(e.from(), e.to(), value))) return repeated(found, e, value);
            }
        }
        return found.beginning(trace, BEGINNING);
    }

    /** A message that was sent when all nodes should have been silent. */
    Violation late(Violation found, Event sent) {
        List<String> values = sent.type().equals("Gossip") ? Events.values(sent) : List.of();
        Violation told = values.isEmpty() ? withTrigger(found, sent) : repeated(found, sent, values.getFirst());
        return told.because(sent, "By now it should be silent.");
    }

    Violation repeated(Violation found, Event sent, String value) {
        Events earlier = Events.of(trace).before(sent).carrying(value);
        Events copies = earlier.sent("Gossip").along(sent);
        Events arrivals = earlier.arrivals().where(e -> sent.to().equals(e.node()));
        String sends = sent.from() + " sends " + value + " to " + sent.to();
        return withTrigger(found, sent).because(copies.first(), sends + " for the first time.")
                .because(arrivals.first(), sent.to() + " receives " + value + ".")
                .because(arrivals.count() > 1 ? arrivals.last() : null, sent.to() + " receives " + value + " again.")
                .because(earlier.delivered("GossipOk").against(sent).last(), "This acknowledges " + value + ".")
                .because(sent, sends + (copies.count() == 0 ? "." : " again."));
    }

    /** Counts the messages up to the first that is over the limit. There must be such a message. */
    Violation overLimit(Violation found, List<Event> messages, int limit) {
        Event excess = messages.get(limit);
        Violation told = found.upTo(trace, excess)
                .because(Events.of(trace).before(excess).ofKind(Kind.CRASH).last(), "It never comes back.");
        for (int i = Math.max(0, limit + 1 - MESSAGES_TOLD); i <= limit; i++) {
            told = told.because(messages.get(i), "Message " + (i + 1) + ".");
        }
        return told.because(excess, "The count began at " + Times.text(messages.getFirst().time())
                + ", and the limit is " + limit + ".");
    }

    /** The first few digests of the node that sent the last one, which show its rate. */
    Violation digests(Violation found, List<Event> digests) {
        List<Event> own = digests.stream().filter(e -> e.from().equals(digests.getLast().from())).toList();
        List<Event> first = own.stream().limit(MESSAGES_TOLD).toList();
        Violation told = found.upTo(trace, first.getLast());
        for (int i = 0; i < first.size(); i++) told = told.because(first.get(i), "Digest " + (i + 1) + ".");
        return told.because(first.getLast(), "This node sends " + own.size() + " in " + Times.text(trace.end()) + ".");
    }

    /** Ends at the first GossipOk that has no Gossip to answer. */
    Violation acknowledgements(Violation found) {
        int received = 0, acknowledged = 0;
        for (Event e : trace.events()) {
            if (e.kind() == Kind.DELIVER && e.type().equals("Gossip")) received++;
            if (e.kind() == Kind.SEND && e.type().equals("GossipOk")) acknowledged++;
            if (acknowledged > received) {
                return withTrigger(found, e).because(e, "That makes " + Plural.of(acknowledged, "acknowledgement")
                        + " for " + Plural.of(received, "Gossip message") + ".");
            }
        }
        return found.in(trace);
    }

    private Violation withTrigger(Violation found, Event sent) {
        Events before = Events.of(trace).before(sent);
        Event handler = before.where(e -> e.kind().runsHandler() && sent.node().equals(e.node())).last();
        return found.upTo(trace, sent).because(handler == null ? null : before.causeOf(handler), "");
    }
}
