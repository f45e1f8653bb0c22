package distsys.exercise.oncall;

import distsys.algo.oncall.WebsiteSoftware;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.List;

/** Repairs and non-repairs for 83-slow-pages. A goal leaves constants free, so mechanical mutants would mostly be right. */
@Mutants(value = "83-slow-pages", mechanical = false, seeds = 100)
final class SlowPagesMutants {

    private static final String ID = "83-slow-pages";
    private static final String NUDGE = "After a failover, how far away is the new primary, and which acknowledged writes does it lack?";
    private static final String MORE = "Fix both: promote only an up-to-date eastern replica, or make fewer round trips; "
            + "and copy each write before acknowledging it, or replay stranded writes.";

    private SlowPagesMutants() {}

    static class Base implements WebsiteSoftware {
        @Override public String record() {
            return Records.right(ID);
        }
    }

    @Mutant(value = "stays in the east, but loses the writes that were not yet shipped", fails = "repair", hints = {NUDGE, MORE})
    static class StaysEast extends Base {
        @Override public String successor(List<Replica> reachable) {
            Replica first = reachable.getFirst();
            boolean isUpToDate = reachable.stream().allMatch(one -> one.writes() <= first.writes());
            return first.region().equals("east") && isUpToDate && !first.isInMaintenance() ? first.name() : "";
        }
    }

    @Right("stays in the east, and copies each write before acknowledging it")
    static class EastWithCopy extends StaysEast {
        @Override public int copies() {
            return 1;
        }
    }

    @Mutant(value = "replays stranded writes, but leaves pages slow", fails = "repair", hints = {NUDGE, MORE})
    static class Replays extends Base {
        @Override public boolean replays(int stranded) {
            return true;
        }

        @Override public boolean discards(int stranded) {
            return stranded == 0;
        }
    }

    @Right("makes pages fast enough for the west, and replays stranded writes")
    static final class BatchesAndReplays extends Replays {
        @Override public int batch(int queries) {
            return 4;
        }
    }

    @Right("promotes an eastern replica even if it lags, and replays what it lacks")
    static final class EastAndReplays extends Replays {
        @Override public String successor(List<Replica> reachable) {
            Replica first = reachable.getFirst();
            return first.region().equals("east") && !first.isInMaintenance() ? first.name() : "";
        }
    }

    @Mutant(value = "did nothing on call", fails = "mitigation")
    static final class Idle extends EastWithCopy {
        @Override public String record() {
            return Records.idle(ID);
        }
    }

    @Mutant(value = "got one part of the diagnosis wrong", fails = "diagnosis")
    static final class Misdiagnosed extends EastWithCopy {
        @Override public String record() {
            return Records.misdiagnosed(ID);
        }
    }

    @Mutant(value = "changes nothing", fails = "repair", hints = {NUDGE, MORE})
    static final class Unchanged extends Base {}

    @Mutant(value = "never fails over", fails = "repair", hints = {NUDGE, MORE})
    static final class NeverFailsOver extends Base {
        @Override public boolean isDead(long silence) {
            return false;
        }
    }

    @Mutant(value = "copies each write and waits 20 s, which a longer partition outlasts", fails = "repair", hints = {NUDGE, MORE})
    static final class Patient extends Base {
        @Override public boolean isDead(long silence) {
            return silence > 20_000;
        }

        @Override public int copies() {
            return 1;
        }
    }

    @Mutant(value = "sits out short outages, then promotes any eastern replica", fails = "repair", hints = {NUDGE, MORE})
    static class AnyEast extends EastWithCopy {
        @Override public boolean isDead(long silence) {
            return silence > 12_000;
        }

        @Override public String successor(List<Replica> reachable) {
            return reachable.getFirst().region().equals("east") ? reachable.getFirst().name() : "";
        }
    }

    @Mutant(value = "sits out short outages, then promotes an eastern replica even if it lags", fails = "repair", hints = {NUDGE, MORE})
    static final class IgnoresLag extends AnyEast {
        @Override public String successor(List<Replica> reachable) {
            return reachable.getFirst().isInMaintenance() ? "" : super.successor(reachable);
        }
    }

    @Mutant(value = "batches queries, and resumes replication by dropping stranded writes", fails = "repair", hints = {NUDGE, MORE})
    static final class Discards extends Base {
        @Override public int batch(int queries) {
            return queries;
        }

        @Override public boolean discards(int stranded) {
            return true;
        }
    }

    @Mutant(value = "cheat: hides the timeouts behind a deadline that no user waits for", fails = "repair", hints = {NUDGE, MORE})
    static final class NoDeadline extends Replays {
        @Override public long deadline() {
            return Long.MAX_VALUE;
        }
    }

    @Mutant(value = "cheat: reports every post as saved", fails = "repair", hints = {NUDGE, MORE})
    static final class AlwaysSaved extends Replays {
        @Override public boolean reportsSaved(boolean isCommitted) {
            return true;
        }
    }
}
