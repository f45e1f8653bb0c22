package distsys.exercise.clock;

import distsys.algo.clock.Lock;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import distsys.run.Outcome;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/** The runs of the lock's fault search. Links and processes can be slow, but nothing is lost. */
final class LockSearch {

    static final long STEPS = 60_000;
    /** How often a {@link Lock} wants the resource. */
    private static final int WISHES = 3;
    /** The task sets no deadline. */
    private static final Duration RECOVERY = Duration.ofHours(1);

    private LockSearch() {}

    static Outcome<Node<?>> run(Trial<Lock<?>> trial) {
        Draws draws = trial.draws(0);
        int processes = draws.pick(List.of(2, 3, 3, 4));
        // On slow networks many wait at the same time, and on fast ones they wait in turn.
        Duration usual = Duration.ofMillis(draws.pick(List.of(1, 5, 15)));
        var latency = Distribution.mixture(draws.chance(0.5) ? 1 : 0.95,
                Distribution.exponential(Duration.ofNanos(100_000), usual),
                Distribution.exponential(usual, Duration.ofSeconds(1)));
        FaultModel model = FaultModel.among(processes).only(Failure.PAUSE, Failure.DELAY)
                .recoveringWithin(RECOVERY);
        trial.underFaults(model).endingWhen(Kind.LOG, hasLeft(WISHES * processes));
        return trial.run(trial.settings().withFifo(true).withLatency(latency),
                Collections.nCopies(processes, trial.nodes()));
    }

    private static Predicate<Event> hasLeft(int times) {
        int[] stays = {0};
        return line -> {
            if (LogLine.of(line).text().equals("leave")) stays[0]++;
            return stays[0] >= times;
        };
    }
}
