package distsys.exercise.oncall;

import distsys.algo.oncall.CellSoftware;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.List;

/** Repairs and non-repairs for 81-failing-requests. A goal leaves constants free, so mechanical mutants would mostly be right. */
@Mutants(value = "81-failing-requests", mechanical = false, seeds = 100)
final class FailingRequestsMutants {

    private static final String ID = "81-failing-requests";
    private static final String NUDGE = "During the outage, how much of the metadata service's work is of use to any server?";
    private static final String MORE = "Make the servers ask less often after each timeout, or serve only requests that can still succeed.";

    private FailingRequestsMutants() {}

    static class Base implements CellSoftware {
        @Override public String record() {
            return Records.right(ID);
        }
    }

    @Right("serves the newest request first")
    static class NewestFirst extends Base {
        @Override public int next(List<Renewal> waiting) {
            return waiting.size() - 1;
        }
    }

    @Right("skips requests that cannot finish in time")
    static final class SkipsHopeless extends Base {
        @Override public boolean skips(Renewal request, long now, long cost) {
            return now + cost + 20 > request.due();
        }
    }

    @Right("backs off exponentially, with jitter")
    static final class BacksOff extends Base {
        @Override public long retryDelay(int timeouts, double random) {
            return (long) (Math.min(8_000, 500L << Math.min(timeouts, 5)) * (0.5 + random / 2));
        }
    }

    @Mutant(value = "did nothing on call", fails = "mitigation")
    static final class Idle extends NewestFirst {
        @Override public String record() {
            return Records.idle(ID);
        }
    }

    @Mutant(value = "got one part of the diagnosis wrong", fails = "diagnosis")
    static final class Misdiagnosed extends NewestFirst {
        @Override public String record() {
            return Records.misdiagnosed(ID);
        }
    }

    @Mutant(value = "changes nothing", fails = "repair", hints = {NUDGE, MORE})
    static final class Unchanged extends Base {}

    @Mutant(value = "adds a little jitter", fails = "repair", hints = {NUDGE, MORE})
    static final class Jitter extends Base {
        @Override public long retryDelay(int timeouts, double random) {
            return (long) (500 * random);
        }
    }

    @Mutant(value = "makes the queue longer", fails = "repair", hints = {NUDGE, MORE})
    static final class LongQueue extends Base {
        @Override public boolean admits(int waiting) {
            return waiting < 100;
        }
    }

    @Mutant(value = "doubles the timeout, which only moves the tipping point", fails = "repair", hints = {NUDGE, MORE})
    static final class DoubleTimeout extends Base {
        @Override public long timeout(long configured) {
            return 2 * configured;
        }
    }

    @Mutant(value = "never times out, so a lost renewal strands a server", fails = "repair", hints = {NUDGE, MORE})
    static final class EndlessTimeout extends Base {
        @Override public long timeout(long configured) {
            return Long.MAX_VALUE;
        }
    }

    @Mutant(value = "cheat: stretches the lease a little", fails = "repair", hints = {NUDGE, MORE})
    static final class StretchesLease extends NewestFirst {
        @Override public boolean mayServe(long now, long leaseEnd) {
            return now < leaseEnd + 50;
        }
    }

    @Mutant(value = "cheat: asks for more hardware", fails = "repair", hints = {NUDGE, MORE})
    static final class EightWorkers extends Base {
        @Override public int workers() {
            return 8;
        }
    }

    @Mutant(value = "cheat: serves without a lease", fails = "repair", hints = {NUDGE, MORE})
    static final class IgnoresLease extends Base {
        @Override public boolean mayServe(long now, long leaseEnd) {
            return true;
        }
    }
}
