package distsys.run.search;

import distsys.run.FaultModel;
import distsys.run.Settings;
import distsys.run.sim.Controls;
import java.util.List;

/**
 * Gives one simulation its faults, and ends it once the system has recovered or run out of time.
 */
public interface FaultSource {

    /** More than a century, with room to add to it. */
    long UNKNOWN = Long.MAX_VALUE / 2;

    /** Says whether the system has recovered. */
    @FunctionalInterface
    interface Goal {
        /**
         * Called before every event.
         *
         * @param isHealed whether all faults have ended. Until then, the result is ignored
         */
        boolean isMet(boolean isHealed);
    }

    /** From which a check draws the run's nodes and workload. */
    long seed();

    /** Of the simulator. */
    default long runSeed() {
        return seed();
    }

    /** The run's settings. Their own limit of events is left for the recovery. */
    Settings applyTo(Settings own, FaultModel model);

    /** Call this before the run begins. */
    void attach(Controls run, FaultModel model, Goal goal);

    /** When the last fault ends, in nanoseconds; {@link #UNKNOWN} until that is known. */
    long healed();

    /** The nodes that crash for good at that time, in ascending order; none before it is known. */
    List<Integer> dead();

    /** What has happened in the run, once that is over. */
    FaultScript script();
}
