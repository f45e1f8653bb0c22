package distsys.exercise.failover;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.failover.Controller;
import distsys.exercise.failover.Service.Lead;
import distsys.exercise.failover.Service.Weather;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.trace.Times;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A controller that names another primary, and loses nothing that was confirmed. */
@Asks(id = "59-failover", title = "59 · a controller that fences", type = Controller.class, answer = "MyController",
        explanation = "The old primary may be alive, and nobody can ask it. But it needs one of the two others to confirm anything. "
                + "When both obey a new epoch, it is harmless, and what it had confirmed is in one of their logs. What is left "
                + "open: the controller itself may fail.",
        visible = @Runs(seeds = 25, length = 1, nodes = 1), submission = @Runs(seeds = 250, length = 1, nodes = 1))
public final class FailoverExercise implements Exercise {

    /** A second after the last sign of life somebody else must lead: patience, and some messages. */
    private static final Duration SOON = Duration.ofSeconds(1);

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, hints = {
            "look() is called twenty times a second. How long ago did the primary give its last sign of life?",
            "promote(server, epoch) needs a new epoch: a server that obeys epoch 2 does not become the primary of epoch 1."})
    @DisplayName("Within a second after the primary has crashed another server leads")
    void takesOver(Trials<Controller> trials) {
        trials.each(trial -> {
            var run = Service.of(trial, Weather.CRASH);
            long latest = run.at.plus(SOON).toNanos();
            if (run.leads.stream().anyMatch(lead -> lead.event().node().index() > 1 && lead.event().time() <= latest)) return;
            throw broken("Nobody takes over.", "n1 was the primary and crashed at " + Times.text(run.at)
                    + ". A second later no other server led.").in(run.trace);
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, hints = {
            "You do not hear the primary, but others may. Who must obey it no longer, before another one is named?",
            "A confirmed write is on one of the two other servers at least. You know whose log goes further when both have "
                    + "answered fence(…).",
            "Answers may be late: fenced(…) tells for which epoch."})
    @DisplayName("What a customer was told is written, the latest primary has")
    void keeps(Trials<Controller> trials) {
        trials.ifNever("did your controller name another primary").each(trial -> {
            for (Weather weather : new Weather[] {Weather.CRASH, Weather.CUT, Weather.TWICE}) {
                var run = Service.of(trial, weather);
                if (run.leads.isEmpty()) continue;
                trial.acted();
                trial.saw("another primary");
                if (run.lost.isEmpty()) continue;
                Lead last = run.leads.getLast();
                throw broken("Confirmed writes are lost.", last.event().node() + " leads epoch " + last.epoch() + " since "
                        + Times.text(last.event().time()) + ". It does not have "
                        + String.join(", ", run.lost.subList(0, Math.min(3, run.lost.size()))) + (run.lost.size() > 3 ? " and more" : "")
                        + ", which the customer was told "
                        + (run.lost.size() > 1 ? "are" : "is") + " written.").in(run.trace, run.leads.getFirst().event());
            }
        });
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2,
            hints = {"Signs of life may be late. Only a server that was silent for longer than PATIENCE counts as gone."})
    @DisplayName("While the primary is never silent for longer than PATIENCE, it stays")
    void stays(Trials<Controller> trials) {
        trials.each(trial -> {
            var run = Service.of(trial, Weather.SLOW);
            trial.saw("late signs of life");
            if (run.leads.isEmpty()) return;
            throw broken("A needless change.", "Signs of life were up to 200 ms apart from " + Times.text(run.at) + " on, and PATIENCE is "
                    + Times.text(Controller.PATIENCE)
                    + ". Your controller made " + run.leads.getFirst().event().node() + " the primary.")
                    .upTo(run.trace, run.leads.getFirst().event());
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 1, hints = {"Each primary that you name has an epoch of its own."})
    @DisplayName("No epoch has two primaries")
    void one(Trials<Controller> trials) {
        trials.ifNever("did your controller name another primary").each(trial -> {
            for (Weather weather : new Weather[] {Weather.CUT, Weather.TWICE}) {
                var run = Service.of(trial, weather);
                if (!run.leads.isEmpty()) trial.acted();
                for (Lead lead : run.leads) {
                    boolean first = lead.epoch() == 1 && lead.event().node().index() != 1;
                    Lead other = run.leads.stream().filter(o -> o.epoch() == lead.epoch() && !o.event().node().equals(lead.event().node()))
                            .findFirst().orElse(null);
                    if (!first && other == null) continue;
                    throw broken("Two primaries in one epoch.", lead.event().node() + " became the primary of epoch " + lead.epoch()
                            + ", which is "
                            + (first ? "n1's" : other.event().node() + "'s, too") + ".").upTo(run.trace, lead.event());
                }
            }
        });
    }

    @Order(5)
    @Property(kind = Kind.LIVENESS, points = 1, hints = {
            "The new primary can fail, too. Then the old one, which is back, is one of the two others.",
            "After a change you have not heard the new primary yet. Since when does its silence count?"})
    @DisplayName("When the next primary fails, it is replaced as well")
    void again(Trials<Controller> trials) {
        trials.each(trial -> {
            var run = Service.of(trial, Weather.TWICE);
            Duration crash = run.at.plusMillis(1_400);
            var leader = run.leads.stream().filter(lead -> lead.event().time() < crash.toNanos()).reduce((a, b) -> b).orElse(null);
            if (leader == null || leader.event().node().index() != 2) return;                    // the one that crashes did not lead
            trial.saw("a second change");
            if (run.leads.getLast().event().time() > crash.toNanos()) return;
            throw broken("The second primary is not replaced.", "n2 led epoch " + leader.epoch() + " and crashed at " + Times.text(crash)
                    + ". More than a second later nobody else led.").in(run.trace, leader.event());
        });
    }
}
