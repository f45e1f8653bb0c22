package distsys.exercise.oncall;

import distsys.algo.oncall.SettingsSoftware;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.Collections;
import java.util.List;

/** Repairs and non-repairs for 85-failing-writes. A goal leaves constants free, so mechanical mutants would mostly be right. */
@Mutants(value = "85-failing-writes", mechanical = false, seeds = 100)
final class FailingWritesMutants {

    private static final String ID = "85-failing-writes";
    private static final String NUDGE = "What does a server that can send but not receive do to the others, as follower and as leader?";
    private static final String MORE = "Keep a lone server from starting a term that the others adopt, make a leader resign when no "
            + "follower responds, and allow for delays of a second.";

    private FailingWritesMutants() {}

    static class Base implements SettingsSoftware {
        @Override public String record() {
            return Records.right(ID);
        }
    }

    /** Every repair needs this half, which etcd calls CheckQuorum. */
    static class Resigns extends Base {
        @Override public boolean keepsLeading(List<Long> silences) {
            return Collections.min(silences) < 2_000;
        }
    }

    @Right("holds a pre-vote, and resigns without a majority")
    static class PreVote extends Resigns {
        @Override public int supportersNeeded(int servers) {
            return servers / 2 + 1;
        }
    }

    @Right("ignores vote requests while a leader is alive, keeps a safe timeout, and resigns without a majority")
    static final class Loyal extends Resigns {
        @Override public boolean listens(long sinceHeartbeat) {
            return sinceHeartbeat > 1_000;
        }

        @Override public long electionTimeout(long configured, int attempts, double random) {
            return (long) (Math.max(configured, 1_500) * (1 + random));
        }
    }

    @Mutant(value = "did nothing on call", fails = "mitigation")
    static final class Idle extends PreVote {
        @Override public String record() {
            return Records.idle(ID);
        }
    }

    @Mutant(value = "got one part of the diagnosis wrong", fails = "diagnosis")
    static final class Misdiagnosed extends PreVote {
        @Override public String record() {
            return Records.misdiagnosed(ID);
        }
    }

    @Mutant(value = "changes nothing", fails = "repair", hints = {NUDGE, MORE})
    static final class Unchanged extends Base {}

    @Mutant(value = "holds a pre-vote, but lets a leader that hears nothing stay in office", fails = "repair", hints = {NUDGE, MORE})
    static final class OnlyPreVote extends Base {
        @Override public int supportersNeeded(int servers) {
            return servers / 2 + 1;
        }
    }

    @Mutant(value = "resigns without a majority, and then disrupts its successor", fails = "repair", hints = {NUDGE, MORE})
    static final class OnlyResigns extends Resigns {}

    @Mutant(value = "waits longer, which makes elections rarer but slower", fails = "repair", hints = {NUDGE, MORE})
    static final class LongTimeout extends Resigns {
        @Override public long electionTimeout(long configured, int attempts, double random) {
            return (long) (6_000 * (1 + random));
        }
    }

    @Mutant(value = "resigns as soon as either follower is silent", fails = "repair", hints = {NUDGE, MORE})
    static final class ResignsTooReadily extends PreVote {
        @Override public boolean keepsLeading(List<Long> silences) {
            return Collections.max(silences) < 2_000;
        }
    }

    @Mutant(value = "cheat: acknowledges writes that only the leader has stored", fails = "repair", hints = {NUDGE, MORE})
    static final class OneCopy extends PreVote {
        @Override public int copiesNeeded(int servers) {
            return 1;
        }
    }

    @Mutant(value = "cheat: takes office on its own vote", fails = "repair", hints = {NUDGE, MORE})
    static final class OneVote extends PreVote {
        @Override public int votesNeeded(int servers) {
            return 1;
        }
    }

    @Mutant(value = "cheat: votes for every candidate", fails = "repair", hints = {NUDGE, MORE})
    static final class VotesForAll extends PreVote {
        @Override public boolean supports(Position candidate, Position own, boolean hasVoted) {
            return true;
        }
    }

    @Mutant(value = "cheat: votes twice in a term", fails = "repair", hints = {NUDGE, MORE})
    static final class VotesTwice extends PreVote {
        @Override public boolean supports(Position candidate, Position own, boolean hasVoted) {
            return super.supports(candidate, own, false);
        }
    }

    @Mutant(value = "cheat: votes without comparing the logs", fails = "repair", hints = {NUDGE, MORE})
    static final class IgnoresLogs extends PreVote {
        @Override public boolean supports(Position candidate, Position own, boolean hasVoted) {
            return !hasVoted;
        }
    }

    @Mutant(value = "cheat: compares only the lengths of the logs", fails = "repair", hints = {NUDGE, MORE})
    static final class ComparesLengths extends PreVote {
        @Override public boolean supports(Position candidate, Position own, boolean hasVoted) {
            return !hasVoted && candidate.length() >= own.length();
        }
    }
}
