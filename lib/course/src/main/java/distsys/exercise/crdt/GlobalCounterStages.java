package distsys.exercise.crdt;

import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;

/** Runs with two or three small additions, so that a wrong sum shows which of them is missing. */
final class GlobalCounterStages {

    private static final Duration GAP = Duration.ofSeconds(1), SOON = Duration.ofSeconds(10), EVENTUALLY = Duration.ofSeconds(120);

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow one Add through `hear` and `learn`. The library also calls `begin`, `localState` and `merge`, so they must not "
                    + "throw: until you need them, leave them empty or return null.",
            "Every Add and Read needs an answer, even an Add of 0. Spread totals, not amounts. A `PnCounter` is immutable, so you must "
                    + "assign the result of a merge.",
            "On Add, call `learn(counter.addDelta(id(), delta))` and send AddOk. Pass a `PnCounter` to `learn`, too. Unless "
                    + "`counter.includes(news)`, it sets `counter = counter.merge(news)` and calls `spread(news)`."})
    @DisplayName("Two servers answer their clients, and both show the sum")
    void twoDoors(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Interview first = new Script(2).withFields().add(0, 4).add(1, 3).pause(GAP).add(0, 2)
                    .expect(SOON, "n0 added 4 while n1 added 3. Then n0 added 2.").judge(trial);
            new Script(2).withFields().add(0, 5).pause(GAP).add(0, -2).add(1, 0)
                    .expect(SOON, "n0 added 5 and then -2, and n1 added 0.").judge(trial);
            CounterCards.show(trial, first.trace());
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Which servers send the new total, apart from the one that got the Add?",
            "A server sends a rumour only a few times, and the library forwards nothing by itself.",
            "Call `spread(news)` in `learn` whenever the counter changes, whichever server the news came from."})
    @DisplayName("An addition spreads through a cluster of 16 servers")
    void manyDoors(Trials<Node<?>> trials) {
        trials.each(GlobalCounterExercise::reachesMany);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare the amounts with the value that was read. Was an addition skipped, or did a number overflow?",
            "Two clients may use the same request number, and a sum may be too large for an int.",
            "Pass every amount unchanged to `addDelta`, and answer each Read with the current `counter.value()`, as a long."})
    @DisplayName("Every client's additions count, however large they are")
    void anyClient(Trials<Node<?>> trials) {
        trials.each(trial -> {
            SameNumber.allCount(trial);
            Extremes.signed(trial);
        });
    }

    @Property(kind = Kind.BUDGET, points = 0, hints = {
            "Which call of `spread` or `send` caused the late update? Had the counter changed?",
            "A rumour dies out only if servers don't pass on what they already knew. You need no timer of your own.",
            "Call `spread` only in `learn`, and return before it if `counter.includes(news)`."})
    @DisplayName("A rumour dies out once both servers have heard it")
    void diesOut(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Interview run = new Script(2).withFields().add(0, 4).pause(Counted.SETTLED.plus(SOON)).judge(trial);
            Event late = Find.first(run.sent(Counted.SETTLED), e -> !GlobalCounterExercise.isMembership(e.message()));
            if (late == null) return;
            throw GlobalCounterExercise.chatter(Violation.broken("old-news-still-passed", "Old news is still passed on.",
                    "n0 added 4 in the first second, and "
                    + "nothing was added later. At " + Times.text(late.time()) + " " + late.node() + " still sends an update."),
                    run.trace(), late);
        });
    }

    @Property(kind = Kind.BUDGET, points = 0, hints = {
            "What reached the server just before it sent the update? Did that change its counter?",
            "Most push-pulls bring nothing new, and a Read never does.",
            "Call `spread` only in `learn`, after the test with `includes`."})
    @DisplayName("A push-pull that brings nothing new starts no rumour")
    void settles(Trials<Node<?>> trials) {
        trials.each(GlobalCounterExercise::staysQuiet);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The rumours were lost. Find an Exchange, the message of a push-pull: what did `localState` put in it, and what did `merge` "
                    + "do with that?",
            "Each side knows something that the other lacks, even if both show the same value. No client may wait for the other side.",
            "Return `counter` from `localState`, and call `learn(theirs)` in `merge`. Detect news with `includes`, not with `value`."})
    @DisplayName("Push-pull brings what was added during a partition")
    void heals(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Interview first = new Script(2).withFields().pause(GAP).cut(0, Duration.ofSeconds(3)).add(0, 4).add(1, 3)
                    .expect(EVENTUALLY, "During a partition of 3 s, n0 added 4 and n1 added 3.").judge(trial);
            GlobalCounterExercise.cancelsOut(trial);
            CounterCards.show(trial, first.trace());
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare n0's counter before the crash and after `begin`. What had it synced, and what had it told others?",
            "A server's own totals must never shrink, so the whole counter must be on disk before any other node hears of a change.",
            "In `learn`, write `counter` and call `disk().sync()` after the merge. Send AddOk only after `learn`. In `begin`, assign "
                    + "what `disk().read` returns to `counter`."})
    @DisplayName("A restarted server goes on from its old totals")
    void restarts(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Interview first = new Script(2).withFields().add(0, 5).pause(GAP).add(1, 1).pause(GAP).restart(0).add(0, 2)
                    .expect(EVENTUALLY, "n0 added 5, and n1 added 1. Then n0 restarted and added 2.").judge(trial);
            new Script(2).withFields().addAndCrash(0, 5, 1).add(0, 2)
                    .expect(EVENTUALLY, "n0 crashed while it was adding 5, restarted and added 2.").judge(trial);
            CounterCards.show(trial, first.trace());
        });
    }
}
