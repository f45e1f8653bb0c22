package distsys.exercise.oncall;

import distsys.algo.oncall.MemberSoftware;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.List;

/** Repairs and non-repairs for 86-wrong-answers. A goal leaves constants free, so mechanical mutants would mostly be right. */
@Mutants(value = "86-wrong-answers", mechanical = false, seeds = 100)
final class WrongAnswersMutants {

    private static final String ID = "86-wrong-answers";
    private static final String NUDGE = "If a member is killed after any one transaction, which entries do the rows on its disk include?";
    private static final String MORE = "Save the rows and the applied index atomically, or let the rows themselves say what they include.";

    private WrongAnswersMutants() {}

    static class Base implements MemberSoftware {
        @Override public String record() {
            return Records.right(ID);
        }
    }

    @Right("saves the rows and the index in one transaction")
    static class Atomic extends Base {
        @Override public List<Transaction> checkpoint(List<Row> changed, int applied, boolean isIndexFirst) {
            return List.of(new Transaction(changed, applied));
        }
    }

    @Right("saves the index last, and ignores entries that a row already includes")
    static final class IdempotentReplay extends Idempotent {
        @Override public List<Transaction> checkpoint(List<Row> changed, int applied, boolean isIndexFirst) {
            return super.checkpoint(changed, applied, false);
        }
    }

    @Right("recovers the index from the rows")
    static final class TrustsRows extends Base {
        @Override public int replayAfter(int savedIndex, List<Row> saved) {
            return saved.stream().mapToInt(Row::modified).max().orElse(0);
        }
    }

    @Mutant(value = "did nothing on call", fails = "mitigation")
    static final class Idle extends Atomic {
        @Override public String record() {
            return Records.idle(ID);
        }
    }

    @Mutant(value = "got one part of the diagnosis wrong", fails = "diagnosis")
    static final class Misdiagnosed extends Atomic {
        @Override public String record() {
            return Records.misdiagnosed(ID);
        }
    }

    @Mutant(value = "changes nothing", fails = "repair", hints = {NUDGE, MORE})
    static final class Unchanged extends Base {}

    @Mutant(value = "always saves the index last, so entries are applied twice", fails = "repair", hints = {NUDGE, MORE})
    static final class IndexLast extends Base {
        @Override public List<Transaction> checkpoint(List<Row> changed, int applied, boolean isIndexFirst) {
            return super.checkpoint(changed, applied, false);
        }
    }

    @Mutant(value = "ignores entries that a row already includes, but still skips others", fails = "repair", hints = {NUDGE, MORE})
    static class Idempotent extends Base {
        @Override public Row apply(Row row, Entry entry) {
            return entry.index() <= row.modified() ? row : super.apply(row, entry);
        }
    }

    @Mutant(value = "takes a checkpoint after every entry", fails = "repair", hints = {NUDGE, MORE})
    static final class EveryEntry extends Base {
        @Override public boolean isCheckpointDue(int entries) {
            return true;
        }
    }

    @Mutant(value = "assumes that a torn checkpoint covered exactly ten entries", fails = "repair", hints = {NUDGE, MORE})
    static final class GuessesInterval extends Base {
        @Override public int replayAfter(int savedIndex, List<Row> saved) {
            int newest = saved.stream().mapToInt(Row::modified).max().orElse(0);
            return savedIndex + 10 * Integer.signum(newest - savedIndex);
        }
    }

    @Mutant(value = "cheat: never takes a checkpoint", fails = "repair", hints = {NUDGE, MORE})
    static final class NeverSaves extends Base {
        @Override public boolean isCheckpointDue(int entries) {
            return false;
        }
    }

    @Mutant(value = "cheat: hides the damage by answering no reads after a restart", fails = "repair", hints = {NUDGE, MORE})
    static final class Hides extends Base {
        private boolean hasRestarted;

        @Override public int replayAfter(int savedIndex, List<Row> saved) {
            hasRestarted = true;
            return savedIndex;
        }

        @Override public boolean mayRead(int applied, int needed) {
            return !hasRestarted && applied >= needed;
        }
    }
}
