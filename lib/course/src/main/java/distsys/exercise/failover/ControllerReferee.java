package distsys.exercise.failover;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.failover.Controller;
import distsys.exercise.Find;
import distsys.exercise.Referee;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The controller's guarantees are that no promotion can lose an acknowledged write, that an epoch
 * has one primary, and that the service comes back. A needless failover only delays writes, so it
 * earns a note. Times are in nanoseconds.
 */
final class ControllerReferee extends Referee {

    private static final long PATIENCE = Controller.PATIENCE.toNanos();

    private final Duration calm;
    private final NodeId victim;
    /** The replies for epochs after the primary's. An earlier one describes an outdated log. */
    private final List<Event> replies = new ArrayList<>();
    /** By server, the latest epoch that it has been sent. */
    private final Map<NodeId, Integer> ordered = new TreeMap<>();
    private NodeId primary = NodeId.of(1);
    private int epoch = 1;
    /** Null for the first primary. */
    private Event promotion;
    /** The first order for a later epoch; null unless a failover is in progress. */
    private Event begun;
    /** The primary's last heartbeat, and its last message of any kind; at least its promotion. */
    private long lastBeat, lastMessage;
    /** Whether the primary has ever given cause for a failover. */
    private boolean isSuspect;

    /** @param victim is gone from {@code calm} on, or null; all other servers are healthy then */
    ControllerReferee(Trace trace, Duration calm, NodeId victim) {
        super(trace);
        this.calm = calm;
        this.victim = victim;
    }

    @Override protected void heard(Event message) {
        long now = message.time();
        isSuspect |= now - lastBeat >= PATIENCE;
        boolean isBeat = message.type().equals("Beat");
        if (message.from().equals(primary)) {
            lastMessage = now;
            if (isBeat) lastBeat = now;
        }
        if (!isBeat && Service.epoch(message) > epoch) replies.add(message);
        if (now <= calm.plus(Service.RECOVERY).toNanos()) return;
        if (primary.equals(victim)) {
            fail("again", standstill(message, victim + " was gone, and the other two servers "
                    + "answered every fence", victim + " was still the primary"));
        } else if (victim == null && !replies.isEmpty()) {
            // An accepted fence stops the primary. With a backup gone, though, waiting is right.
            fail("again", standstill(message, "all servers answered every fence",
                    "a failover that had fenced a server was still unfinished"));
        }
    }

    @Override protected void sent(Event order) {
        boolean promotes = order.type().equals("Promote");
        if (!promotes && !order.type().equals("Fence")) return;
        int of = Service.epoch(order), latest = ordered.merge(order.to(), of, Math::max);
        boolean isForPrimary = order.to().equals(primary);
        isSuspect |= order.time() - lastBeat >= PATIENCE;
        if (of > epoch && begun == null) begin(order, promotes && isForPrimary);
        if (!promotes || of < epoch || of == epoch && isForPrimary) return;
        if (of < latest) {
            abstain();      // the server obeys only if the later order was lost
        } else if (of == epoch) {
            fail("one", secondPrimary(order));
        } else {
            promoted(order, of);
        }
    }

    private void begin(Event order, boolean keepsPrimary) {
        begun = order;
        if (isSuspect || keepsPrimary) return;
        note("stays", "your controller began to replace " + primary + ", the primary of epoch "
                + epoch + ", which had never been silent for PATIENCE.", "Set heard to now() on "
                + "each of the primary's heartbeats, and whenever you promote a server.");
    }

    private void promoted(Event order, int of) {
        boolean keepsPrimary = order.to().equals(primary);
        if (!keepsPrimary && !isUpToDate(order.to())) fail("keeps", unsafe(order));
        if (keepsPrimary && begun.time() - lastMessage > PATIENCE) {
            note("again", "your controller promoted " + primary + " for epoch " + of + ". That was "
                    + "the silent primary that it had set out to replace, and it had not been "
                    + "heard since.", "Promote the server that replied with the larger end, and "
                    + "update primary in every failover.");
        }
        primary = order.to();
        epoch = of;
        promotion = order;
        begun = null;
        lastBeat = order.time();
        lastMessage = order.time();
        // A controller that keeps its primary need not begin to count its silence again.
        isSuspect = keepsPrimary;
        replies.removeIf(reply -> Service.epoch(reply) <= of);
    }

    /** Any two servers include one with each acknowledged write, if both are fenced. */
    private boolean isUpToDate(NodeId server) {
        return replies.stream().filter(own -> own.from().equals(server))
                .anyMatch(own -> replies.stream()
                        .anyMatch(other -> !other.from().equals(server) && end(other) <= end(own)));
    }

    private static long end(Event reply) {
        return reply.message().number("end");
    }

    private Violation unsafe(Event order) {
        NodeId chosen = order.to();
        Event own = Find.last(replies, reply -> reply.from().equals(chosen));
        Event other = Find.last(replies, reply -> !reply.from().equals(chosen));
        String why = own == null ? chosen + " had not replied to a fence of this failover."
                : other == null ? "no other server had replied to a fence of this failover."
                : "its end was " + end(own) + ", and that of " + other.from() + " was " + end(other)
                        + ".";
        return broken("promotion-may-lose-writes", "A promotion can lose acknowledged writes.",
                promoted(order) + " But " + why)
                .expected("the server with the larger end of two replies", chosen)
                .upTo(trace, order).because(begun, "The failover began here.").because(own, "")
                .because(other, "").because(order, chosen + " may lack an acknowledged write.");
    }

    private Violation secondPrimary(Event order) {
        return broken("epoch-two-primaries", "An epoch has two primaries.",
                promoted(order) + " But " + primary + " was already the primary of that epoch.")
                .expected("one primary", primary + " and " + order.to()).upTo(trace, order)
                .because(promotion, "This gave the epoch its primary.")
                .because(order, "This gives it a second one.");
    }

    private static String promoted(Event order) {
        return "At " + Times.text(order.time()) + ", your controller promoted " + order.to()
                + " for epoch " + Service.epoch(order) + ".";
    }

    private Violation standstill(Event heartbeat, String circumstances, String state) {
        return broken("primary-not-replaced", "The primary is not replaced.",
                "From " + Times.text(calm) + " on, " + circumstances + ". "
                + Times.text(Service.RECOVERY) + " later, " + state + ".")
                .expected("a new primary", "none").upTo(trace, heartbeat)
                .because(promotion, "This was the last promotion.")
                .because(begun, "The failover began here.")
                .overdue(calm.toNanos(), heartbeat.time(), "no healthy server took over");
    }
}
