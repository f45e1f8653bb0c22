package distsys.exercise.counter;

import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** Picks the steps of one client that explain why it added too much or too little. Anything may be missing from the trace. */
final class ClientStory {

    /** The story has this many of the client's latest additions. */
    private static final int ADDITIONS = 3;

    private final Trace trace;
    private final NodeId client;
    /** By ticket, the store's first response, if it set the number. */
    private final Map<Long, Event> additions = new LinkedHashMap<>();
    /** By ticket, the first response that reached the client while it was waiting for it. */
    private final Map<Long, Event> responses = new HashMap<>();
    private long ticket = -1;
    /** The client's latest step, its latest awaited response, and the latest refusal among those. */
    private Event step, response, refusal;
    /** The first unawaited response to which it reacted, and the first step that replaced a ticket without having its response. */
    private Event stale, abandoned;
    /** The first response that it answered with an attempt that expects another number. */
    private Event misread;
    /** The sending of the latest message that was lost since {@link #response}. */
    private Event lost;

    private ClientStory(Trace trace, NodeId client) {
        this.trace = trace;
        this.client = client;
        trace.events().forEach(this::read);
    }

    /** @param found must have its trace */
    static Violation of(Violation found, Counting count) {
        return new ClientStory(found.trace(), count.culprit()).explain(found, count);
    }

    /** For a violation without a trace. A run that never ends is shown only until it has become monotonous. */
    static Violation ofLongRun(Violation found, Counting count) {
        Event end = count.tooMany() != null ? count.tooMany() : count.hasStopped() ? count.inVain() : null;
        return of(end == null ? found.in(count.trace()) : found.upTo(count.trace(), end), count);
    }

    private void read(Event e) {
        if (e.kind() == Kind.DROP && (client.equals(e.from()) || client.equals(e.to())) && trace.has(e.cause())) {
            lost = trace.event(e.cause());
        }
        if (e.kind() == Kind.SEND && isResponse(e) && isSet(e)) additions.putIfAbsent(ticket(e), e);
        if (!client.equals(e.node())) return;
        if (e.kind().runsHandler()) step = e;
        if (e.kind() == Kind.DELIVER && isResponse(e)) receive(e);
        // A client could send a class of its own that is called Cas.
        if (e.kind() == Kind.SEND && e.payload().matches("Cas\\(ticket=-?\\d+, expected=-?\\d+,.*") && ticket(e) != ticket) {
            boolean isReaction = response != null && step == response;
            if (misread == null && isReaction && e.message().number("expected") != response.message().number("value")) misread = step;
            if (abandoned == null && ticket >= 0 && !responses.containsKey(ticket)) abandoned = step;
            ticket = ticket(e);
        }
    }

    private void receive(Event e) {
        if (ticket(e) == ticket && responses.putIfAbsent(ticket, e) == null) {
            response = e;
            lost = null;
            if (!isSet(e)) refusal = e;
        } else if (stale == null && trace.has(e.seq() + 1)) {
            Kind next = trace.event(e.seq() + 1).kind();
            if (next == Kind.SEND || next == Kind.CANCEL || trace.changes().containsKey(e.seq())) stale = e;
        }
    }

    private Violation explain(Violation found, Counting count) {
        int made = 0;
        for (Event addition : additions.values()) {
            made++;
            Event heard = responses.get(ticket(addition));
            if (made <= additions.size() - ADDITIONS) continue;
            found = found.because(heard == null ? addition : heard, "Ticket " + ticket(addition) + " made addition " + made + " for "
                    + client + (made > count.each() ? ", which had only " + count.each() + " to make." : "."));
        }
        found = found.because(stale, client + " was not waiting for this response, but reacts to it.")
                .because(misread, "The new attempt does not expect the number in the response.")
                .because(abandoned, "It takes a new ticket without knowing what became of the previous one.");
        if (count.tooMany() != null) return found.because(step, "");
        return found.because(refusal, "This request was refused, so it added nothing.").because(response, "").because(lost, "")
                .because(step, "In the end, " + client + " has made " + count.made(client) + " of its "
                        + Plural.of(count.each(), "addition") + ".");
    }

    private boolean isResponse(Event e) {
        return e.type().equals("CasDone") && client.equals(e.to()) && e.from().equals(trace.nodes().getFirst());
    }

    private static boolean isSet(Event response) {
        return response.message().text("set").equals("true");
    }

    private static long ticket(Event message) {
        return message.message().number("ticket");
    }
}
