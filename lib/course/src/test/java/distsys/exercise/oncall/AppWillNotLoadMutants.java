package distsys.exercise.oncall;

import distsys.algo.oncall.ChatSoftware;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.List;

/** Repairs and non-repairs for 82-app-will-not-load. A goal leaves constants free, so mechanical mutants would mostly be right. */
@Mutants(value = "82-app-will-not-load", mechanical = false, seeds = 100)
final class AppWillNotLoadMutants {

    private static final String ID = "82-app-will-not-load";
    private static final String NUDGE = "Sometimes a cache really is lost. How much of the database's work then ends up in the new one?";
    private static final String MORE = "Limit how many start-ups wait for the database, or run only queries that can finish in time.";

    private AppWillNotLoadMutants() {}

    static class Base implements ChatSoftware {
        @Override public String record() {
            return Records.right(ID);
        }
    }

    @Right("limits the start-ups that wait for the database")
    static class Limits extends Base {
        @Override public boolean mayQuery(int pending) {
            return pending < 2;
        }
    }

    @Right("drops queries that cannot finish in time")
    static final class DropsHopeless extends Base {
        @Override public boolean runs(long waited, long cost, long left) {
            return cost + 50 < left;
        }
    }

    @Right("stores results that arrive late")
    static final class StoresLate extends Base {
        @Override public boolean stores(boolean hasTimedOut) {
            return true;
        }
    }

    @Mutant(value = "did nothing on call", fails = "mitigation")
    static final class Idle extends Limits {
        @Override public String record() {
            return Records.idle(ID);
        }
    }

    @Mutant(value = "got one part of the diagnosis wrong", fails = "diagnosis")
    static final class Misdiagnosed extends Limits {
        @Override public String record() {
            return Records.misdiagnosed(ID);
        }
    }

    @Mutant(value = "changes nothing", fails = "repair", hints = {NUDGE, MORE})
    static final class Unchanged extends Base {}

    @Mutant(value = "waits longer before replacing a cache, which removes only the trigger", fails = "repair", hints = {NUDGE, MORE})
    static final class PatientManager extends Base {
        @Override public boolean replaces(long silentFor) {
            return silentFor >= 10_000;
        }
    }

    @Mutant(value = "never replaces a cache", fails = "repair", hints = {NUDGE, MORE})
    static final class NeverReplaces extends Base {
        @Override public boolean replaces(long silentFor) {
            return false;
        }
    }

    @Mutant(value = "limits the start-ups, but also replaces healthy caches", fails = "repair", hints = {NUDGE, MORE})
    static final class AlwaysReplaces extends Limits {
        @Override public boolean replaces(long silentFor) {
            return true;
        }
    }

    @Mutant(value = "keeps entries for longer", fails = "repair", hints = {NUDGE, MORE})
    static final class LongLifetime extends Base {
        @Override public long lifetime() {
            return 3_600_000;
        }
    }

    @Mutant(value = "drops only queries that have already timed out", fails = "repair", hints = {NUDGE, MORE})
    static final class DropsExpired extends Base {
        @Override public boolean runs(long waited, long cost, long left) {
            return left > 0;
        }
    }

    @Mutant(value = "cheat: asks one shard, although the members are on all three", fails = "repair", hints = {NUDGE, MORE})
    static final class OneShard extends Limits {
        @Override public List<Query> queries(List<Integer> missing, boolean isShardedByUser) {
            return super.queries(missing, false);
        }
    }

    @Mutant(value = "cheat: loads the app without the missing channels", fails = "repair", hints = {NUDGE, MORE})
    static final class LoadsAnyway extends Base {
        @Override public boolean loadsWith(int found, int wanted) {
            return true;
        }
    }
}
