package distsys.exercise.failover;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.failover.Controller;
import distsys.exercise.Find;
import distsys.exercise.failover.Plan.Outage;
import distsys.exercise.failover.Service.Lead;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;

/** The checks of the early stages: at most one failover has to finish, and none of its fences or replies is lost. */
final class FailoverStages {

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Start at n1's last heartbeat. Is exactly one other server promoted afterwards, and in which epoch?",
            "All three servers send heartbeats, but only the primary's count. A new primary needs a new epoch, and its silence counts "
                    + "from its promotion.",
            "In `alive`, set `heard` to `now()` if the server equals `primary`. In `look`, raise `epoch` once the silence exceeds "
                    + "`PATIENCE`. Wherever you call `promote`, also update `primary` and `heard`."})
    @DisplayName("A crashed primary is replaced once, in a new epoch")
    void replacesCrashed(Trials<Controller> trials) {
        trials.each(trial -> judge(Service.of(trial, Weather.PLAIN_CRASH)));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Find where your controller first acted. How long had n1 been silent by then?",
            "Neither a late heartbeat nor a silent backup justifies a failover. The primary must be silent for longer than `PATIENCE`.",
            "Begin a failover only if `now().minus(heard).compareTo(PATIENCE) > 0`, and update `heard` on every heartbeat of the primary."})
    @DisplayName("A primary whose heartbeats are only a little late stays")
    void keepsHealthy(Trials<Controller> trials) {
        trials.each(trial -> judge(Service.of(trial, Weather.SLOW)));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare the silence in the story with `PATIENCE`. What does your condition in `look` make of it?",
            "A silence of exactly `PATIENCE` is allowed. Any longer one begins a failover.",
            "Begin a failover when `now().minus(heard).compareTo(PATIENCE) > 0`, with no margin."})
    @DisplayName("A failover begins as soon as the silence is longer than PATIENCE")
    void noticesSilence(Trials<Controller> trials) {
        trials.each(trial -> beginsWhenDue(Service.of(trial, Weather.FIRST_EDGE), null));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Look at the first promotion. Which of your fields changed in that step, and which did not?",
            "The new primary is watched like the first one. Its silence counts from its promotion, since its next heartbeat may be late.",
            "Wherever you call `promote`, set `primary` to that server and `heard` to `now()`. If you use `fencing`, reset it there."})
    @DisplayName("The new primary is watched, and its silence counts from its promotion")
    void watchesSuccessor(Trials<Controller> trials) {
        trials.each(trial -> {
            var run = Service.of(trial, Weather.SLOW_SUCCESSOR);
            if (run.leads.isEmpty()) throw FailoverExercise.notReplaced(run, null, run.outages.getFirst());
            beginsWhenDue(run, run.leads.getFirst());
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the epochs of your fences. Why did a later `look` raise the epoch again?",
            "The primary stays silent while the replies are on their way. That is still the same failover, with the same epoch.",
            "In `look`, raise `epoch` only if `fencing` is false, and then set it. Reset it when you promote."})
    @DisplayName("One silence begins only one failover")
    void beginsOnce(Trials<Controller> trials) {
        trials.each(trial -> {
            var run = Service.of(trial, Weather.N2_BEHIND);
            List<Event> fences = run.orders.stream().takeWhile(order -> order.type().equals("Fence")).toList();
            for (Event fence : fences) {
                int begun = Service.epoch(fences.getFirst()), epoch = Service.epoch(fence);
                if (epoch == begun) continue;
                Violation found = broken("second-failover-begins-during-first", "A second failover begins during the first.",
                        "Your controller fenced in epoch " + epoch
                        + " before epoch " + begun + " had a primary. No fence or reply was lost; a reply can take several looks.")
                        .expected("epoch " + begun + " until the promotion", "epoch " + epoch).upTo(run.trace, fence);
                throw new Causes(run).ofRestart(found, fences.getFirst(), fence);
            }
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Follow the fences and their replies. Which backups replied for the new epoch, and what did your controller do then?",
            "Either backup may be the only one with an acknowledged write, so wait for both. A reply can take longer than the next "
                    + "`look`, which must not begin another failover.",
            "In `look`, raise `epoch` only if `fencing` is false; set it, and fence both backups. In `fenced`, while `fencing`, put "
                    + "`end` into `ends`. With two entries, promote the server with the larger one, and update `primary`, `heard` and "
                    + "`fencing`."})
    @DisplayName("A primary that is cut off but alive is replaced, and no acknowledged write is lost")
    void fencesFirst(Trials<Controller> trials) {
        trials.each(trial -> {
            for (Weather weather : List.of(Weather.N2_BEHIND, Weather.N3_BEHIND)) {
                var run = Service.of(trial, weather);
                FailoverExercise.losesNothing(run);
                judge(run);
                run.leads.forEach(lead -> fenced(run, lead));
            }
        });
    }

    /** Even if no write happens to be lost. */
    private static void fenced(Service run, Lead lead) {
        long replies = run.repliesBy(run.ordered(lead)).stream().filter(reply -> Service.epoch(reply) > 1).map(Event::from)
                .distinct().count();
        if (replies >= 2) return;
        Violation found = broken("server-promoted-before-both", "A server is promoted before both backups are fenced.",
                "n1 can acknowledge writes as long as "
                + "one backup obeys epoch 1.").expected("2 replies for the new epoch", replies).upTo(run.trace, lead.event());
        throw new Causes(run).ofChoice(found, lead);
    }

    /**
     * A failover begins in the run's last outage, and no sooner. Finishing it may take the last stage's rules.
     *
     * @param lead the primary's promotion; null for the first primary
     */
    private static void beginsWhenDue(Service run, Lead lead) {
        Outage outage = run.outages.getLast();
        int epoch = lead == null ? 1 : lead.epoch(), primary = lead == null ? 1 : lead.server();
        long since = lead == null ? 0 : run.ordered(lead), at = Plan.ms(outage.at()).toNanos();
        // The epoch of a fence is the next stage's concern. But an early fence in the old epoch is harmless, and begins nothing.
        Predicate<Event> isDueFence = order -> order.type().equals("Fence") && order.time() > at
                && run.silence(primary, since, order.time()) > Controller.PATIENCE.toNanos();
        Event begun = Find.first(run.orders, order -> order.time() >= since && (Service.epoch(order) > epoch || isDueFence.test(order)));
        if (begun == null) throw FailoverExercise.notReplaced(run, lead, outage);
        FailoverExercise.justified(run, lead, begun);
    }

    private static void judge(Service run) {
        FailoverExercise.onePerEpoch(run);
        run.leads.forEach(lead -> FailoverExercise.needed(run, lead));
        FailoverExercise.recovers(run);
    }
}
