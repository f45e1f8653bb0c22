package distsys.problems.kinds;

import static distsys.problems.kinds.FailoverStep.ASK_AHEAD;
import static distsys.problems.kinds.FailoverStep.ASK_BEHIND;
import static distsys.problems.kinds.FailoverStep.CHECK;
import static distsys.problems.kinds.FailoverStep.FAIL_OVER;
import static distsys.problems.kinds.FailoverStep.FENCE_AHEAD;
import static distsys.problems.kinds.FailoverStep.FENCE_BEHIND;
import static distsys.problems.kinds.FailoverStep.GRANT;
import static distsys.problems.kinds.FailoverStep.LONG_WAIT;
import static distsys.problems.kinds.FailoverStep.PROMOTE;
import static distsys.problems.kinds.FailoverStep.RESTART;
import static distsys.problems.kinds.FailoverStep.SHIP_AHEAD;
import static distsys.problems.kinds.FailoverStep.SHIP_BEHIND;
import static distsys.problems.kinds.FailoverStep.SHORT_WAIT;
import static distsys.problems.kinds.FailoverStep.WRITE;

import distsys.see.problem.Ordering.Verdict;
import java.util.List;

/**
 * The rules of a flawed failover. They refuse the first step that is impossible or puts the goal out
 * of reach, and give the cause.
 *
 * @param past steps that all left the run open
 */
record FailoverRun(FailoverChange change, List<FailoverStep> past) {

    private static final String NO_SUCCESSOR = "There is no new primary yet.";

    Verdict judge(FailoverStep step) {
        boolean hasSuccessor = past.contains(PROMOTE) || past.contains(FAIL_OVER);
        return switch (step) {
            case ASK_AHEAD, ASK_BEHIND, CHECK, SHORT_WAIT, LONG_WAIT -> Verdict.OPEN;
            case SHIP_AHEAD -> shipAhead();
            case SHIP_BEHIND -> shipBehind();
            case FENCE_AHEAD, FENCE_BEHIND -> fence(step);
            case RESTART -> openIf(past.contains(FENCE_BEHIND),
                    "{behind} is still in epoch 1, so its only restart makes it forget nothing. Both fences will hold.");
            case PROMOTE -> promote();
            case GRANT -> openIf(past.contains(SHORT_WAIT) || past.contains(LONG_WAIT),
                    "The grant arrives without delay, so {old}’s lease will have expired by the time the controller can fail over.");
            case FAIL_OVER -> openIf(past.contains(SHORT_WAIT) && past.contains(LONG_WAIT),
                    "Fewer than 10 seconds have passed, so the controller is still waiting.");
            case WRITE -> openIf(hasSuccessor, NO_SUCCESSOR);
            case NOTICE -> Verdict.refused(hasSuccessor ? "{old} learns of epoch 2, steps down and answers no more reads." : NO_SUCCESSOR);
            case RESPONSE -> Verdict.refused(isStored() ? "Ann now knows that {write} succeeded, so she will never retry it."
                    : "No backup has stored {write} yet, so {old} has not acknowledged it.");
            case RETRY -> hasSuccessor ? Verdict.SOLVED : Verdict.refused(NO_SUCCESSOR);
            case READ -> read();
        };
    }

    private Verdict shipAhead() {
        if (past.contains(FENCE_AHEAD)) return Verdict.OPEN;
        if (change == FailoverChange.ONE_REPLY) return store();
        return Verdict.refused("{ahead} is not fenced, so it stores {write}. {behind} can report the longer log only if it has "
                + "{write} too, so the new primary will have every write.");
    }

    private Verdict shipBehind() {
        if (change == FailoverChange.LOCAL_FILTER) return Verdict.OPEN;
        if (change == FailoverChange.ONE_REPLY) return past.contains(FENCE_BEHIND) ? Verdict.OPEN : store();
        if (!past.contains(ASK_BEHIND) && !past.contains(FENCE_BEHIND)) {
            return Verdict.refused("{behind} stores {write} before it reports its length. So the longest log reported will "
                    + "include {write}, and the new primary will have it.");
        }
        if (past.contains(FENCE_BEHIND) && !past.contains(RESTART)) {
            return Verdict.refused("{behind} is in epoch 2, so it refuses the log. Now {write} could be acknowledged only through "
                    + "{ahead}, which wins the promotion.");
        }
        return store();
    }

    private Verdict store() {
        if (isStored()) return Verdict.refused("Both backups have now stored {write}, so the new primary will have it either way.");
        return past.contains(PROMOTE) ? Verdict.SOLVED : Verdict.OPEN;
    }

    private Verdict fence(FailoverStep fence) {
        boolean isAhead = fence == FENCE_AHEAD;
        if (change == FailoverChange.COMPARES_FIRST && !past.containsAll(List.of(ASK_AHEAD, ASK_BEHIND))) {
            return Verdict.refused("The controller sends no fence until it has both reports.");
        }
        return switch (change) {
            case ONE_REPLY -> isAhead ? fenceEither("{ahead}", SHIP_AHEAD, FENCE_BEHIND)
                    : fenceEither("{behind}", SHIP_BEHIND, FENCE_AHEAD);
            case COMPARES_FIRST -> openIf(isAhead || isStored(), "{behind} will refuse {old}’s log from now on. So {write} could be "
                    + "acknowledged only through {ahead}, which wins the promotion.");
            case EARLY_CHECK -> openIf(isAhead || past.contains(CHECK),
                    "{behind} is now in epoch 2, so {old}’s check with it will fail, and {old} will answer no read.");
            case LOCAL_FILTER -> openIf(isAhead || isStored(),
                    "{behind} will refuse {old}’s log from now on. So no backup gets {write}, and a retry would add it only once.");
            case FORGETS_EPOCH, LATE_LEASE -> Verdict.OPEN;
        };
    }

    private Verdict fenceEither(String backup, FailoverStep ownShip, FailoverStep otherFence) {
        if (past.contains(ownShip)) return Verdict.refused(backup + " reports the longer log, with {write}, so it will be promoted.");
        return openIf(!past.contains(otherFence), "Both backups are now fenced without {write}, so it will never be acknowledged.");
    }

    private Verdict promote() {
        boolean ahead = past.contains(FENCE_AHEAD), behind = past.contains(FENCE_BEHIND);
        boolean hasReplies = change == FailoverChange.ONE_REPLY ? ahead || behind : ahead && behind;
        if (!hasReplies) return Verdict.refused("The controller is still waiting for a reply to its fence.");
        return change.goal == FailoverChange.Goal.LOSS && isStored() ? Verdict.SOLVED : Verdict.OPEN;
    }

    private Verdict read() {
        if (change == FailoverChange.LATE_LEASE && !past.contains(GRANT)) {
            return Verdict.refused("{old} has no lease yet, so it refuses the read.");
        }
        if (change == FailoverChange.EARLY_CHECK && !past.contains(CHECK)) {
            return Verdict.refused("{old} has not checked its epoch yet, so it refuses the read.");
        }
        return past.contains(WRITE) ? Verdict.SOLVED : Verdict.refused("{write} is not acknowledged yet, so Ann’s result is not stale.");
    }

    /** Whether a backup has accepted the old primary's log. */
    private boolean isStored() {
        boolean arrivedAfterRestart = past.contains(RESTART) && past.contains(SHIP_BEHIND);
        return arrivedAfterRestart || arrivedUnfenced(SHIP_AHEAD, FENCE_AHEAD) || arrivedUnfenced(SHIP_BEHIND, FENCE_BEHIND);
    }

    private boolean arrivedUnfenced(FailoverStep ship, FailoverStep fence) {
        return past.stream().takeWhile(step -> step != fence).anyMatch(ship::equals);
    }

    private static Verdict openIf(boolean condition, String objection) {
        return condition ? Verdict.OPEN : Verdict.refused(objection);
    }
}
