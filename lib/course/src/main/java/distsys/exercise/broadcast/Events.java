package distsys.exercise.broadcast;

import distsys.exercise.Find;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;
import java.util.function.Predicate;

/** Some events of a run, in order, for a story to search. A search that finds nothing gives null. */
record Events(List<Event> list) {

    static Events of(Trace trace) {
        return new Events(trace.events());
    }

    /** The values in a message, as the trace spells them; none if it is of an unknown type. */
    static List<String> values(Event e) {
        return switch (e.type()) {
            case "Broadcast" -> e.message().has("message") ? List.of(e.message().text("message")) : List.of();
            case "Gossip", "GossipOk", "ReadOk" -> Outage.carried(e).stream().map(Object::toString).toList();
            default -> List.of();
        };
    }

    Events where(Predicate<Event> wanted) {
        return new Events(list.stream().filter(wanted).toList());
    }

    Events ofKind(Kind kind) {
        return where(e -> e.kind() == kind);
    }

    Events sent(String type) {
        return ofKind(Kind.SEND).where(e -> e.type().equals(type));
    }

    Events delivered(String type) {
        return ofKind(Kind.DELIVER).where(e -> e.type().equals(type));
    }

    /** The deliveries from which a node can learn a value. */
    Events arrivals() {
        return ofKind(Kind.DELIVER).where(e -> e.type().equals("Broadcast") || e.type().equals("Gossip"));
    }

    Events carrying(String value) {
        return where(e -> e.payload().contains(value) && values(e).contains(value));
    }

    /** Those with the same sender and receiver as this message. */
    Events along(Event message) {
        return where(e -> message.from().equals(e.from()) && message.to().equals(e.to()));
    }

    /** Those that go the other way. */
    Events against(Event message) {
        return where(e -> message.to().equals(e.from()) && message.from().equals(e.to()));
    }

    Events before(Event end) {
        return where(e -> e.seq() < end.seq());
    }

    Events after(Event start) {
        return where(e -> e.seq() > start.seq());
    }

    /** The sending of this delivery, or the setting of this timer. */
    Event causeOf(Event effect) {
        return Find.first(list, e -> e.seq() == effect.cause());
    }

    Event first() {
        return list.isEmpty() ? null : list.getFirst();
    }

    Event last() {
        return list.isEmpty() ? null : list.getLast();
    }

    int count() {
        return list.size();
    }
}
