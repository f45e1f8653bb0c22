package distsys;

import distsys.trace.ClientCalls;
import distsys.trace.History;
import java.util.ArrayList;
import java.util.List;

/** The checks of histories that a sweep's test makes on one seed. */
final class SweepChecks {

    private static final ThreadLocal<SweepChecks> CURRENT = new ThreadLocal<>();

    private final List<Checked> made = new ArrayList<>();
    private boolean hasSeenASuccess;

    private SweepChecks() {}

    /**
     * The verdict, with its history's doubts. In a sweep, faults may leave one seed without any
     * success. That passes, and the sweep objects only if it is so on every seed.
     */
    static Checked settle(Checked verdict, String model, History history) {
        SweepChecks seed = CURRENT.get();
        if (seed == null) return verdict.unless(ClientCalls.doubt(history), model);
        seed.hasSeenASuccess |= history.hasASuccess();
        seed.made.add(verdict.unless(ClientCalls.flaw(history), model));
        return seed.made.getLast();
    }

    /**
     * Runs the test, and returns whether it has checked only histories in which nothing succeeded.
     *
     * @throws Run.NodeFailure if it has ignored a check that does not pass. Java lets a lambda's
     *                         value go unused, so {@code orThrow(r -> check(…))} compiles
     */
    static boolean areVacuousIn(Runnable test) {
        SweepChecks outer = CURRENT.get();
        var seed = new SweepChecks();
        CURRENT.set(seed);
        try {
            test.run();
        } finally {
            CURRENT.set(outer);
        }
        seed.made.stream().filter(checked -> !checked.wasRead()).forEach(Checked::orThrow);
        return !seed.made.isEmpty() && !seed.hasSeenASuccess;
    }
}
