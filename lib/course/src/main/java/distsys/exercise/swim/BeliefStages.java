package distsys.exercise.swim;

import static distsys.exercise.swim.BeliefExercise.heardOfItself;
import static distsys.exercise.swim.BeliefExercise.words;
import static distsys.exercise.swim.Rumours.RIGHT;
import static distsys.judge.grade.Violation.broken;
import static java.time.Duration.ofSeconds;

import distsys.algo.swim.Belief;
import distsys.algo.swim.BeliefRule;
import distsys.algo.swim.RuledSwim;
import distsys.algo.swim.Status;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.model.NodeId;
import distsys.run.Fault;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link BeliefExercise}: a short run for each stage, and then all small cases that the stage covers. */
final class BeliefStages {

    private enum Level { SUSPECT, REFUTE, REJOIN }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Is the report about `accuse` or `overrides`? Compare what that method was given with what it returned.",
            "Silence justifies only a suspicion, in the same incarnation. Within one incarnation, only a strictly worse status is news.",
            "`accuse` returns a `Belief` of `Status.SUSPECT`, `known.incarnation()` and `me`. For equal incarnations, `overrides` tests "
                    + "whether `heard.status().compareTo(known.status())` is positive."})
    @DisplayName("A crashed node is suspected, and then declared dead")
    void crash(Trials<BeliefRule> trials) {
        run(trials, Level.SUSPECT, 12, new Fault.Crash(ofSeconds(1), null, 2));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Compare the two incarnation numbers in the report. Is what the node heard old news, or new?",
            "`answer` raises the number to refute a current suspicion, but not for old news or `ALIVE`. In `overrides`, a higher "
                    + "number wins and a lower one loses.",
            "In `overrides`, compare the statuses only if the incarnations are equal. In `answer`, go one higher if `heard` is "
                    + "`SUSPECT` in incarnation `mine`."})
    @DisplayName("A node that was only paused refutes the suspicion")
    void pause(Trials<BeliefRule> trials) {
        run(trials, Level.REFUTE, 8, new Fault.Pause(ofSeconds(1), ofSeconds(5), 2));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Would `ALIVE`, with the number that `answer` returned, override what the others believe? Does `overrides` accept it?",
            "After a restart, `mine` can be far below the number in `heard`. A refutation must be above that number, and then beats "
                    + "every status.",
            "In `answer`, if `heard` is not `ALIVE` and its incarnation is at least `mine`, return its incarnation plus one. "
                    + "`overrides` needs no special case for a death."})
    @DisplayName("A node that was declared dead restarts and rejoins")
    void restart(Trials<BeliefRule> trials) {
        run(trials, Level.REJOIN, 22, new Fault.Pause(ofSeconds(1), ofSeconds(5), 2), new Fault.Crash(ofSeconds(8), ofSeconds(18), 2));
    }

    private static void run(Trials<BeliefRule> trials, Level level, int seconds, Fault... faults) {
        trials.each(trial -> BeliefStory.tell(trial, () -> {
            trial.run(trial.settings().withFaults(List.of(faults)).withUntil(ofSeconds(seconds)),
                    () -> new RuledSwim(new Checked(trial.make(), level)));
            // Two boxed Integers of 1,000 are equal, but not the same object.
            Rumours.everyCase(new Checked(trial.make(), level), new Rumours.Breach() {}, List.of(0, 1, 2, 1_000),
                    NodeId.of(0), NodeId.of(1), NodeId.of(2));
        }));
    }

    /** Asks the learner's rule only about the cases that the level covers, so that later methods may still be unwritten. */
    private record Checked(BeliefRule rule, Level level) implements BeliefRule {

        @Override public Belief accuse(Belief known, NodeId me) {
            Belief right = RIGHT.accuse(known, me);
            Belief said = Rumours.said(rule.accuse(known, me));
            boolean staysGone = known.status().isGone() && words(said).equals(words(known));
            if (said.equals(right) || staysGone) return right;
            throw broken("accuse-returns-wrong-belief", "accuse(…) returns the wrong belief.",
                    me + " got no ack from a node that it considered " + words(known) + ".")
                    .expected(words(right) + ", by " + me, words(said) + ", by " + said.by());
        }

        @Override public boolean overrides(Belief heard, Belief known) {
            boolean right = RIGHT.overrides(heard, known);
            boolean covered = level == Level.REJOIN || heard.incarnation() == known.incarnation()
                    || level == Level.REFUTE && !heard.status().isGone() && !known.status().isGone();
            if (!covered || rule.overrides(heard, known) == right) return right;
            throw broken("wrong-override", right ? "overrides(…) rejects news." : "overrides(…) accepts old news.",
                    "A node's list said " + words(known) + ", and it heard " + words(heard) + ".").expected(right, !right);
        }

        @Override public int answer(Belief heard, int mine) {
            boolean covered = level == Level.REJOIN || level == Level.REFUTE && !heard.status().isGone() && heard.incarnation() <= mine;
            if (!covered) return RIGHT.answer(heard, mine);
            int next = rule.answer(heard, mine);
            if (heard.status() != Status.ALIVE && heard.incarnation() >= mine && next <= heard.incarnation()) {
                throw broken("answer-not-refute-claim", "answer(…) does not refute the claim.", heardOfItself(heard, mine))
                        .expected("an incarnation above " + heard.incarnation(), next);
            }
            if (next == mine || next > mine && Rumours.isContradicted(heard, mine)) return next;
            throw broken("answer-changes-incarnation-without-reason", "answer(…) changes the incarnation without a reason.",
                    heardOfItself(heard, mine)).expected(mine, next);
        }
    }
}
