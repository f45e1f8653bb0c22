package distsys.exercise.failover;

import distsys.algo.failover.Controller;
import distsys.exercise.Find;
import distsys.exercise.failover.Plan.Outage;
import distsys.exercise.failover.Service.Lead;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the events that explain a violation. The trace may be cut off, so every search may return null. */
record Causes(Service run) {

    private static final long PATIENCE = Controller.PATIENCE.toNanos();

    /** Where the write went, and what the controller knew when it chose a server without it. */
    Violation ofLoss(Violation found, String write, Event done, Lead lead) {
        Event taken = Find.first(run.trace, e -> e.kind() == Kind.DELIVER && e.node().equals(done.node())
                && Service.mentions(e, write));
        return ofChoice(found, lead).because(taken, "").because(done, "The write " + write + " is acknowledged.")
                .because(lead.event(), "The new primary lacks " + write + ".");
    }

    /** The beginning of a failover, one reply of each server, and the promotion. */
    Violation ofChoice(Violation found, Lead lead) {
        Event promotion = promotion(lead);
        if (promotion == null) return found;
        List<Event> replies = run.repliesBy(promotion.time());
        List<String> servers = replies.stream().filter(e -> Service.epoch(e) == lead.epoch()).map(e -> e.from().name())
                .distinct().sorted().toList();
        String who = servers.isEmpty() ? "No server has" : servers.size() == 1 ? "Only " + servers.getFirst() + " has"
                : String.join(" and ", servers) + " have";
        return withLatest(found, replies, lead.epoch())
                .because(Find.first(run.orders, e -> Service.epoch(e) == lead.epoch()),
                        "This is the first use of epoch " + lead.epoch() + ".")
                .because(promotion, "Your controller chooses " + promotion.to() + ". " + who + " replied for epoch " + lead.epoch() + ".");
    }

    Violation ofSecondPrimary(Violation found, Lead second) {
        Lead earlier = Find.first(run.leads, lead -> lead.epoch() == second.epoch() && lead.server() != second.server());
        if (earlier != null) found = ofChoice(found, earlier).because(earlier.event(), "");
        return found.because(promotion(second), "Your controller promotes n" + second.server() + ", but epoch " + second.epoch()
                + " already has a primary.").because(second.event(), "");
    }

    /** Two fences of different epochs during the first primary's silence. */
    Violation ofRestart(Violation found, Event begun, Event again) {
        return withLatest(found, run.repliesBy(again.time()), Service.epoch(begun))
                .because(lastSign(null, begun.time()), "The silence of n1 counts from here.").because(begun, "The failover begins.")
                .because(again, "The epoch changes again, although no server has been promoted.");
    }

    /** @param old the promotion of the primary that is being replaced; null for the first primary */
    Violation ofHaste(Violation found, Lead old, Event begun) {
        int primary = old == null ? 1 : old.server();
        Event heard = lastSign(old, begun.time());
        String silence = silence(primary, heard, begun);
        if (old != null) {
            Event latest = Find.last(run.orders, e -> e.type().equals("Promote") && e.seq() < begun.seq());
            if (latest != null && latest.to().index() != primary && Service.epoch(latest) == old.epoch()) {
                found = found.because(latest, "Your controller also promotes " + latest.to() + " for epoch " + old.epoch() + ".");
            }
            found = found.because(lastSign(run.before(old.event().time()), old.event().time()), "")
                    .because(promotion(old), "n" + primary + " is the primary from here on.").because(old.event(), "");
        }
        return found.because(heard, "The silence of n" + primary + " counts from here.").because(begun, "A failover begins. " + silence);
    }

    /**
     * How far the failover got.
     *
     * @param old the promotion of the primary that failed; null for the first primary
     */
    Violation ofDelay(Violation found, Lead old, Outage outage) {
        int primary = old == null ? 1 : old.server();
        long at = Plan.ms(outage.at()).toNanos(), until = Plan.ms(outage.deadline()).toNanos();
        // A heartbeat may still be in flight when the outage begins.
        Event heard = lastSign(old, at + PATIENCE / 2);
        long due = (heard == null ? 0 : heard.time()) + PATIENCE;
        Event back = Find.first(run.beats, e -> e.from().index() == primary && e.time() > at + PATIENCE / 2);
        Event look = Find.first(run.atController(Kind.FIRE).toList(), e -> e.time() > due && (back == null || e.seq() < back.seq()));
        found = found.overdue(at, until, "no server replaced n" + primary)
                .because(promotion(old), "n" + primary + " is the primary from here on.")
                .because(heard, "The silence of n" + primary + " counts from here.");
        if (back != null && back.time() <= until) found = found.because(back, "n" + primary + " is heard again.");
        if (look != null) found = found.because(look, "look() runs. " + silence(primary, heard, look));
        List<Event> orders = run.orders.stream().filter(e -> e.time() >= at && e.time() <= until).toList();
        if (orders.isEmpty()) {
            Event other = Find.last(run.beats, e -> e.from().index() != primary && e.time() > at && e.time() <= due);
            return found.because(look, "No failover begins.").because(other, "This heartbeat is from a backup.");
        }
        Event last = orders.getLast();
        return withLatest(found, run.repliesBy(until).stream().filter(e -> e.time() >= at).toList(), Service.epoch(last))
                .because(last, "This is the last " + last.type() + " before the deadline.");
    }

    /** What the controller did around the last acknowledgement. */
    Violation ofStandstill(Violation found) {
        long since = run.acknowledged();
        Lead lead = run.before(Long.MAX_VALUE);
        int epoch = lead == null ? 1 : lead.epoch();
        Event unfinished = Find.first(run.orders, e -> Service.epoch(e) > epoch);
        if (unfinished != null) found = ofHaste(found, lead, unfinished).because(unfinished, "Its epoch never gets a primary.");
        return found.overdue(since, run.trace.end(), "no write was acknowledged").because(promotion(lead), "");
    }

    /** Each server's latest reply, unless it is an exact repeat on which the controller neither changed a field nor gave an order. */
    private Violation withLatest(Violation found, List<Event> replies, int epoch) {
        var latest = new TreeMap<NodeId, Event>();
        Set<Long> orderTimes = run.orders.stream().map(Event::time).collect(Collectors.toSet());
        for (Event reply : replies) {
            boolean hasEffect = run.trace.changes().containsKey(reply.seq()) || orderTimes.contains(reply.time());
            latest.merge(reply.from(), reply, (old, _) -> !hasEffect && old.payload().equals(reply.payload()) ? old : reply);
        }
        for (Event reply : latest.values()) {
            int of = Service.epoch(reply);
            found = found.because(reply, of == epoch ? "" : "This reply says nothing about epoch " + epoch + ".");
        }
        return found;
    }

    /** The primary's latest heartbeat, or its promotion if that came later. */
    private Event lastSign(Lead lead, long until) {
        int primary = lead == null ? 1 : lead.server();
        Event promotion = promotion(lead), beat = Find.last(run.beats, e -> e.from().index() == primary && e.time() <= until);
        return promotion != null && (beat == null || beat.seq() < promotion.seq()) ? promotion : beat;
    }

    private static String silence(int primary, Event heard, Event now) {
        return "n" + primary + " has been silent for " + Times.text(now.time() - (heard == null ? 0 : heard.time())) + "; PATIENCE is "
                + Times.text(PATIENCE) + ".";
    }

    private Event promotion(Lead lead) {
        if (lead == null) return null;
        return Find.first(run.orders, e -> e.type().equals("Promote") && e.to().index() == lead.server()
                && Service.epoch(e) == lead.epoch());
    }
}
