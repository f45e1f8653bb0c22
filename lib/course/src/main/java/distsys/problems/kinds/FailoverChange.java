package distsys.problems.kinds;

import static distsys.problems.kinds.FailoverStep.ASK_AHEAD;
import static distsys.problems.kinds.FailoverStep.ASK_BEHIND;
import static distsys.problems.kinds.FailoverStep.CHECK;
import static distsys.problems.kinds.FailoverStep.FAIL_OVER;
import static distsys.problems.kinds.FailoverStep.FENCE_AHEAD;
import static distsys.problems.kinds.FailoverStep.FENCE_BEHIND;
import static distsys.problems.kinds.FailoverStep.GRANT;
import static distsys.problems.kinds.FailoverStep.LONG_WAIT;
import static distsys.problems.kinds.FailoverStep.NOTICE;
import static distsys.problems.kinds.FailoverStep.PROMOTE;
import static distsys.problems.kinds.FailoverStep.READ;
import static distsys.problems.kinds.FailoverStep.RESPONSE;
import static distsys.problems.kinds.FailoverStep.RESTART;
import static distsys.problems.kinds.FailoverStep.RETRY;
import static distsys.problems.kinds.FailoverStep.SHIP_AHEAD;
import static distsys.problems.kinds.FailoverStep.SHIP_BEHIND;
import static distsys.problems.kinds.FailoverStep.SHORT_WAIT;
import static distsys.problems.kinds.FailoverStep.WRITE;

import java.util.List;

/** A plausible change that breaks failover. Its texts have the placeholders of {@link FailoverStep}. */
enum FailoverChange {
    ONE_REPLY(Goal.LOSS,
            "Normally, the controller waits for both replies. The flaw: one is enough, and it chooses among those that have replied.",
            "Any order works if one backup is fenced and promoted without {write}, and the other, still unfenced, stores it. Say "
                    + "{ahead} is promoted. {behind} is still in epoch 1, so it accepts {old}’s log, and {old} acknowledges {write}.",
            SHIP_AHEAD, SHIP_BEHIND, FENCE_AHEAD, FENCE_BEHIND, PROMOTE),
    FORGETS_EPOCH(Goal.LOSS,
            "Normally, a backup saves its log and its epoch on disk. The flaw: it saves only its log, and restarts in epoch 1.",
            "Any order works if {behind} is fenced, restarts and then stores {write}, and {ahead} is promoted without it. {behind} "
                    + "reports the shorter log, so {ahead} wins. Back in epoch 1, {behind} accepts {write}, so {old} acknowledges it.",
            SHIP_AHEAD, SHIP_BEHIND, FENCE_AHEAD, FENCE_BEHIND, RESTART, PROMOTE),
    LATE_LEASE(Goal.STALE_READ,
            "Normally, a primary answers reads only during a 10-second lease. The flaw: {old} counts from the grant’s arrival, not "
                    + "from when it asked. The controller has just granted {old}’s request for a lease; the grant is in flight. "
                    + "The controller won’t fail over for 10 seconds. Clocks are exact, and only waiting takes time.",
            "Any order works if the grant arrives after a wait, the failover follows both waits, and Ann reads after the grant arrives "
                    + "and {write} is acknowledged, before {old} hears of epoch 2. Say the grant arrives at second 4. Then {old} "
                    + "answers reads until second 14, but is replaced at second 12.",
            GRANT, SHORT_WAIT, LONG_WAIT, FAIL_OVER, WRITE, NOTICE, READ),
    EARLY_CHECK(Goal.STALE_READ,
            "Normally, a primary checks its epoch with a backup after each read arrives. The flaw: it checks in advance, and "
                    + "answers the next read only if that check succeeded. {old} has not checked yet.",
            "Any order works if {old} checks before {behind} is fenced, and Ann reads after {write} is acknowledged, before {old} "
                    + "hears of epoch 2. {behind} confirms epoch 1. Then {ahead} takes over and acknowledges {write}, but {old} "
                    + "relies on its check and answers without {write}.",
            CHECK, FENCE_AHEAD, FENCE_BEHIND, PROMOTE, WRITE, NOTICE, READ),
    COMPARES_FIRST(Goal.LOSS,
            "Normally, the lengths come with those replies. The flaw: the controller collects both lengths first. Then it fences "
                    + "both backups, waits for both replies, and chooses by the earlier reports.",
            "Any order works if both reports precede both fences, {behind} stores {write} between its report and its fence, and "
                    + "{ahead} is promoted without it. {behind} reports the shorter log. Still in epoch 1, it accepts {write}, so "
                    + "{old} acknowledges it. The controller goes by the outdated report, and promotes {ahead}.",
            SHIP_AHEAD, SHIP_BEHIND, ASK_AHEAD, ASK_BEHIND, FENCE_AHEAD, FENCE_BEHIND, PROMOTE),
    LOCAL_FILTER(Goal.DUPLICATE,
            "Normally, each log entry includes its request’s ID, so that a retry is recognized. The flaw: a primary keeps the IDs "
                    + "only in its own memory.",
            "Any order works if {behind} stores {write} before its fence, the promotion follows both fences, and Ann, who has no "
                    + "acknowledgement, retries after that. With {write}, {behind} reports the longer log and is promoted. Only {old} "
                    + "knows the request’s ID, so {behind} appends {write} again.",
            SHIP_BEHIND, FENCE_AHEAD, FENCE_BEHIND, PROMOTE, RESPONSE, RETRY);

    enum Goal {
        LOSS("{old}’s whole log is in flight to both backups. All writes but {write} are acknowledged. {old} never hears of a "
                        + "refusal, so it does not step down.",
                "Build a run in which the new primary lacks an acknowledged write."),
        STALE_READ("Only a server that considers itself primary answers reads.",
                "Build a run in which Ann’s read misses a new write, {write}, that is already acknowledged."),
        DUPLICATE("{write} is Ann’s write. {old}’s whole log is in flight to {behind}; the copy for {ahead} was lost.",
                "Build a run in which the new primary’s log holds {write} twice.");

        final String situation, question;

        Goal(String situation, String question) {
            this.situation = situation;
            this.question = question;
        }
    }

    final Goal goal;
    final String rule, explanation;
    final List<FailoverStep> steps;

    FailoverChange(Goal goal, String rule, String explanation, FailoverStep... steps) {
        this.goal = goal;
        this.rule = rule;
        this.explanation = explanation;
        this.steps = List.of(steps);
    }

    boolean startsWithWriteInFlight() {
        return goal != Goal.STALE_READ;
    }

    /** If one reply is enough, merely promoting a backup that lags would reach the goal. */
    boolean startsWithEqualBackups() {
        return this == ONE_REPLY;
    }
}
