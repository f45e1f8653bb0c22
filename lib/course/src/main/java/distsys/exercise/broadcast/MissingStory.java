package distsys.exercise.broadcast;

import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows a value that a node lacks, from the client to where it stopped. */
record MissingStory(Trace trace) {

    Violation lacks(Violation found, NodeId node, int value) {
        Event read = lastRead(node);
        String text = String.valueOf(value);
        // A response that has the value cannot have reached the client.
        return read == null || Events.values(read).contains(text) ? unansweredRead(found, node) : follow(found, read, text);
    }

    /** The same, if the value was due after the network healed. */
    Violation late(Violation found, NodeId node, int value, Duration healed) {
        Event read = lastRead(node);
        return lacks(found, node, value).overdue(healed.toNanos(), read == null ? trace.end() : read.time(),
                "the network worked again, but " + node + " did not catch up on value " + value);
    }

    /** A workload's verdict is only a sentence, so this looks for the last read that lacks a value. */
    Violation lacksAny(Violation found) {
        Events all = Events.of(trace);
        List<String> values = all.delivered("Broadcast").list().stream().flatMap(e -> Events.values(e).stream()).toList();
        Event newest = all.delivered("Broadcast").last();
        // Where a trace is cut off, a value that a read lacks may still be on its way.
        if (newest == null || trace.isCutOff()) return found.in(trace);
        for (Event read : all.after(newest).sent("ReadOk").list().reversed()) {
            Set<String> had = new HashSet<>(Events.values(read));
            for (String value : values) {
                if (!had.contains(value)) return follow(found, read, value);
            }
        }
        return found.in(trace);
    }

    Violation unansweredRead(Violation found, NodeId node) {
        return unanswered(found, Events.of(trace).delivered("Read").where(e -> node.equals(e.node())).last());
    }

    Violation unansweredBroadcast(Violation found, int value) {
        return unanswered(found, Events.of(trace).delivered("Broadcast").carrying(String.valueOf(value)).first());
    }

    private Violation unanswered(Violation found, Event request) {
        if (request == null) return found.in(trace);
        return found.upTo(trace, request).because(request, "The client gets no " + request.type() + "Ok for this.");
    }

    private Event lastRead(NodeId node) {
        return Events.of(trace).sent("ReadOk").where(e -> node.equals(e.node())).last();
    }

    private Violation follow(Violation found, Event read, String value) {
        Events before = Events.of(trace).before(read), withValue = before.carrying(value);
        Map<NodeId, Event> reached = new LinkedHashMap<>();
        withValue.arrivals().list().forEach(e -> reached.putIfAbsent(e.node(), e));
        Violation told = found.upTo(trace, read).because(read, value + " is missing.")
                .because(withValue.delivered("Broadcast").first(), value + " enters the cluster.");
        if (reached.containsKey(read.node())) {
            return told.because(reached.get(read.node()), read.node() + " does receive " + value + ".");
        }
        Events gossip = withValue.sent("Gossip");
        Set<NodeId> crashed = new HashSet<>(before.ofKind(Kind.CRASH).list().stream().map(Event::node).toList());
        Events inVain = gossip.where(e -> !reached.containsKey(e.to()) && !crashed.contains(e.to()));
        Events direct = inVain.where(e -> e.to().equals(read.node()));
        if (inVain.count() > 0) return lastAttempt(told, before, direct.count() > 0 ? direct : inVain, value);

        told = told.because(read, "No Gossip with it was sent to " + read.node() + ".")
                .because(gossip.last(), "This is the last step that passes " + value + " on.");
        Event end = new Events(List.copyOf(reached.values())).last();
        if (end == null) return told;
        Event next = before.after(end).sent("Gossip").where(e -> e.node().equals(end.node())).first();
        boolean leavesItOut = next != null && !Events.values(next).contains(value);
        return told.because(end, end.node() + " is the last node that " + value + " reaches.")
                .because(leavesItOut ? next : null, "Its next Gossip lacks " + value + ".");
    }

    /** The value was sent but never arrived, so what matters is why the sender did not try again. */
    private static Violation lastAttempt(Violation told, Events all, Events attempts, String value) {
        Event last = attempts.last();
        Events later = all.after(last);
        Event acknowledgement = later.delivered("GossipOk").against(last).where(e -> !Events.values(e).contains(value)).first();
        Events timers = all.where(e -> last.node().equals(e.node()))
                .where(e -> e.kind() == Kind.SET || e.kind() == Kind.CANCEL || e.kind() == Kind.FIRE);
        return told.because(last, "This is attempt " + attempts.along(last).count() + " to send " + value + " to "
                        + last.to() + ", and the last before the read.")
                .because(acknowledgement, "This does not acknowledge " + value + ".")
                .because(endsWithRestart(timers) ? timers.last() : null, "This restarts a timer that was already running.")
                .because(timers.last(), "After this, no timer of " + last.node() + " fires before the read.")
                .because(later.ofKind(Kind.HEAL).last(), "");
    }

    private static boolean endsWithRestart(Events timers) {
        Event set = timers.last();
        if (set == null || set.kind() != Kind.SET) return false;
        Event previous = timers.before(set).where(e -> e.payload().equals(set.payload())).last();
        return previous != null && previous.kind() == Kind.SET;
    }
}
