package distsys.exercise.echo;

import distsys.algo.echo.Results;
import distsys.algo.echo.Targets;
import distsys.model.Draws;
import java.util.List;

/** Results and targets from the ends of their ranges: nothing, one, billions, and the nearest number on either side of a target. */
record ExtremeTable(Results results, Targets asked) {

    private static final List<Integer> REQUESTS = List.of(1, 2, 3, 7, 128, 1_001, 65_536, 16_777_217, 50_000_001, 2_000_000_000,
            Integer.MAX_VALUE);
    private static final List<Integer> MILLIS = List.of(1, 2, 127, 128, 999, 1_000, 32_768, 60_001, 16_777_217, Integer.MAX_VALUE);
    private static final List<Double> SHARES = List.of(0.0, 0.125, 0.5, 2 / 3.0, 0.9, 0.9999, 0.999_999_9, 1.0, 1.0);
    private static final List<Double> MESSAGES = List.of(0.001, 0.3, 1.0, 12.345, 30.0, 1e6, 1e10);

    static ExtremeTable drawn(Draws draws) {
        var asked = new Targets(draws.pick(SHARES), draws.chance(0.05) ? 0 : draws.pick(MESSAGES), target(draws), target(draws));
        if (draws.chance(0.05)) return new ExtremeTable(new Results(0, 0, 0, 0, 0, 0, 0, 0, 0, 0), asked);
        int all = draws.pick(REQUESTS);
        long enough = (long) Math.ceil(all * asked.okFraction());
        int ok = Math.clamp(draws.pick(List.of(enough - 1, enough, enough, enough + 1, (long) all, (long) all, enough / 2)), 0, all);
        int info = part(all - ok, draws);
        // Each value needs a request that sent it.
        int lost = draws.chance(0.1) ? some(all, draws) : 0, stable = draws.chance(0.1) ? 0 : some(all - lost, draws);
        int slowest = near(asked.slowestMillis(), draws), median = Math.min(slowest, near(asked.medianMillis(), draws));
        return new ExtremeTable(new Results(ok, all - ok - info, info, stable, part(stable, draws), lost, part(all - lost - stable, draws),
                near(asked.messagesPerOp(), draws), median, slowest), asked);
    }

    private static int target(Draws draws) {
        return draws.chance(0.05) ? 0 : draws.pick(MILLIS);
    }

    private static int part(int whole, Draws draws) {
        return draws.pick(List.of(0, whole / 2, whole));
    }

    /** At least one, unless there is none. */
    private static int some(int most, Draws draws) {
        return Math.min(most, draws.pick(REQUESTS));
    }

    private static int near(int target, Draws draws) {
        return Math.clamp(draws.pick(List.of(0L, target / 2L, target - 1L, target - 1L, target - 1L, (long) target, 3L * target)), 0,
                Integer.MAX_VALUE);
    }

    private static double near(double target, Draws draws) {
        return Math.max(0, draws.pick(List.of(0.0, target / 2, target - 0.001, Math.nextDown(target), Math.nextDown(target), target,
                3 * target)));
    }
}
