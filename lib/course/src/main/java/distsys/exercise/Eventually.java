package distsys.exercise;

import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import distsys.run.Outcome;
import java.time.Duration;
import java.util.List;

/** The fault search of a client that must finish and fall silent, but has no deadline. */
public final class Eventually {

    /** A client that backs off may wait about as long as all outages so far have lasted. */
    private static final Duration RECOVERY = Duration.ofDays(365);
    private static final Duration ALARM = Duration.ofMillis(100);
    private static final Duration ENOUGH = Duration.ofSeconds(10);

    private Eventually() {}

    /** Messages between these nodes are lost, delayed and duplicated. No node crashes. */
    public static FaultModel among(List<Integer> nodes) {
        return FaultModel.among(nodes).only(Failure.LOSS, Failure.DELAY, Failure.DUPLICATION)
                .timingOutAfter(ALARM).recoveringWithin(RECOVERY);
    }

    /** The search's own alarm outlasts the nodes, so such a run need not end as {@code QUIET}. */
    public static boolean isQuiet(Outcome<?> run) {
        return run.ending() != Outcome.Ending.BUDGET;
    }

    /** A client that retries very often uses up the run's events before it can finish. */
    public static boolean hadTime(Outcome<?> run, Duration healed) {
        return isQuiet(run) || run.end() > healed.plus(ENOUGH).toNanos();
    }
}
