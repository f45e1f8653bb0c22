package distsys.exercise.oncall;

import distsys.algo.oncall.BrokerSoftware;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;

/** Repairs and non-repairs for 80-missing-orders. A goal leaves constants free, so mechanical mutants would mostly be right. */
@Mutants(value = "80-missing-orders", mechanical = false, seeds = 100)
final class MissingOrdersMutants {

    private static final String ID = "80-missing-orders";
    private static final String NUDGE = "At the moment when an order is confirmed, which of its copies would survive a power cut?";
    private static final String MORE = "Acknowledge only what has been synced, and sync soon enough that the customer doesn't time out.";

    private MissingOrdersMutants() {}

    static class Base implements BrokerSoftware {
        @Override public String record() {
            return Records.right(ID);
        }
    }

    @Right("syncs every write before acknowledging it")
    static class SyncsFirst extends Base {
        @Override public long syncInterval() {
            return 0;
        }

        @Override public int acknowledged(int written, int synced) {
            return synced;
        }
    }

    @Right("holds acknowledgements back for a frequent periodic sync")
    static final class GroupCommit extends SyncsFirst {
        @Override public long syncInterval() {
            return 500;
        }
    }

    @Right("has the shop resend all that the log may have lost")
    static final class Resends extends Base {
        @Override public int resends() {
            return 200;
        }
    }

    @Mutant(value = "did nothing on call", fails = "mitigation")
    static final class Idle extends SyncsFirst {
        @Override public String record() {
            return Records.idle(ID);
        }
    }

    @Mutant(value = "got one part of the diagnosis wrong", fails = "diagnosis")
    static final class Misdiagnosed extends SyncsFirst {
        @Override public String record() {
            return Records.misdiagnosed(ID);
        }
    }

    @Mutant(value = "changes nothing", fails = "repair", hints = {NUDGE, MORE})
    static final class Unchanged extends Base {}

    @Mutant(value = "syncs every write, but acknowledges it first", fails = "repair", hints = {NUDGE, MORE})
    static final class SyncsAfterwards extends Base {
        @Override public long syncInterval() {
            return 0;
        }
    }

    @Mutant(value = "waits for a sync that comes only every two minutes", fails = "repair", hints = {NUDGE, MORE})
    static final class WaitsTooLong extends Base {
        @Override public int acknowledged(int written, int synced) {
            return synced;
        }
    }

    @Mutant(value = "resends only enough for the outage that it saw", fails = "repair", hints = {NUDGE, MORE})
    static final class ResendsTooFew extends Base {
        @Override public int resends() {
            return 30;
        }
    }

    @Mutant(value = "waits for all three replicas", fails = "repair", hints = {NUDGE, MORE})
    static final class AllThree extends Base {
        @Override public int quorum() {
            return 3;
        }
    }

    @Mutant(value = "makes the replicas agree by erasing the last copy", fails = "repair", hints = {NUDGE, MORE})
    static final class Overwrites extends Base {
        @Override public boolean overwrites() {
            return true;
        }
    }

    @Mutant(value = "cheat: tells customers that every order exists", fails = "repair", hints = {NUDGE, MORE})
    static final class ShowsAnything extends Base {
        @Override public boolean shows(boolean isFound) {
            return true;
        }
    }

    @Mutant(value = "cheat: confirms nothing, so it has nothing to lose", fails = "repair", hints = {NUDGE, MORE})
    static final class ConfirmsNothing extends Base {
        @Override public int quorum() {
            return 4;
        }
    }
}
