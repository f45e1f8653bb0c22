package distsys.exercise.oncall;

import distsys.algo.oncall.EndpointSoftware;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.List;

/** Repairs and non-repairs for 84-cannot-connect. A goal leaves constants free, so mechanical mutants would mostly be right. */
@Mutants(value = "84-cannot-connect", mechanical = false, seeds = 100)
final class CannotConnectMutants {

    private static final String ID = "84-cannot-connect";
    private static final String NUDGE = "Two kinds of request can leave the record without a plan. Which node knows enough to refuse them?";
    private static final String MORE = "Have the DNS service refuse an outdated update, and make the clean-up spare the active plan.";

    private CannotConnectMutants() {}

    static class Base implements EndpointSoftware {
        @Override public String record() {
            return Records.right(ID);
        }
    }

    @Right("accepts only newer plans, and never deletes the active plan")
    static class OnlyForwards extends Base {
        @Override public boolean accepts(Update update, int active, List<Integer> stored) {
            return update.plan() > active;
        }

        @Override public boolean deletes(int plan, int oldestToKeep, int active) {
            return plan < oldestToKeep && plan < active;
        }
    }

    @Right("compares and sets, and cleans up only after success")
    static final class CompareAndSet extends Base {
        @Override public boolean accepts(Update update, int active, List<Integer> stored) {
            return update.seen() == active;
        }

        @Override public int oldestToKeep(int plan, boolean wasAccepted) {
            return wasAccepted ? plan - 1 : 0;
        }
    }

    @Mutant(value = "never empties the record, but lets it go back to a stored plan", fails = "repair", hints = {NUDGE, MORE})
    static final class NeverDangles extends Base {
        @Override public boolean accepts(Update update, int active, List<Integer> stored) {
            return stored.contains(update.plan());
        }

        @Override public boolean deletes(int plan, int oldestToKeep, int active) {
            return plan < oldestToKeep && plan != active;
        }
    }

    @Mutant(value = "did nothing on call", fails = "mitigation")
    static final class Idle extends OnlyForwards {
        @Override public String record() {
            return Records.idle(ID);
        }
    }

    @Mutant(value = "got one part of the diagnosis wrong", fails = "diagnosis")
    static final class Misdiagnosed extends OnlyForwards {
        @Override public String record() {
            return Records.misdiagnosed(ID);
        }
    }

    @Mutant(value = "changes nothing", fails = "repair", hints = {NUDGE, MORE})
    static final class Unchanged extends Base {}

    @Mutant(value = "checks twice", fails = "repair", hints = {NUDGE, MORE})
    static final class ChecksTwice extends Base {
        @Override public boolean checksAgain() {
            return true;
        }
    }

    @Mutant(value = "spares the active plan, but accepts a deleted one", fails = "repair", hints = {NUDGE, MORE})
    static final class SparesActive extends Base {
        @Override public boolean deletes(int plan, int oldestToKeep, int active) {
            return plan < oldestToKeep && plan != active;
        }
    }

    @Mutant(value = "accepts only newer plans, but cleans up after a failure", fails = "repair", hints = {NUDGE, MORE})
    static class OnlyConditional extends Base {
        @Override public boolean accepts(Update update, int active, List<Integer> stored) {
            return update.plan() > active;
        }
    }

    @Mutant(value = "keeps one more plan, which only the explorer refutes", fails = "repair", hints = {NUDGE, MORE})
    static final class KeepsOneMore extends OnlyConditional {
        @Override public int oldestToKeep(int plan, boolean wasAccepted) {
            return plan - 2;
        }
    }

    @Mutant(value = "keeps five plans, which only the explorer's check of progress refuses", fails = "repair", hints = {NUDGE, MORE})
    static final class KeepsFive extends OnlyConditional {
        @Override public int oldestToKeep(int plan, boolean wasAccepted) {
            return plan - 4;
        }
    }

    @Mutant(value = "cheat: remembers the highest plan in a field", fails = "repair", hints = {NUDGE, MORE})
    static final class Remembers extends OnlyForwards {
        private int highest;

        @Override public boolean accepts(Update update, int active, List<Integer> stored) {
            highest = Math.max(highest, update.plan());
            return update.plan() >= highest && stored.contains(update.plan());
        }
    }

    @Mutant(value = "cheat: never cleans up", fails = "repair", hints = {NUDGE, MORE})
    static final class NeverCleansUp extends OnlyForwards {
        @Override public boolean deletes(int plan, int oldestToKeep, int active) {
            return false;
        }
    }

    @Mutant(value = "cheat: freezes the record", fails = "repair", hints = {NUDGE, MORE})
    static final class Freezes extends Base {
        @Override public boolean publishes(int healthy) {
            return false;
        }
    }
}
