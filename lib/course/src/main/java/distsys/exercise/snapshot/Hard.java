package distsys.exercise.snapshot;

import distsys.algo.snapshot.Branch;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Snapshots that ordinary runs never take: with a channel that is blocked for long, with late requests, and of a large bank. */
final class Hard {

    private static final int SMALL_RUNS = 6;
    private static final List<Duration> BLOCKED = List.of(Duration.ofMillis(400), Duration.ofHours(2));
    private static final Duration AFTERWARDS = Duration.ofHours(4);

    private Hard() {}

    /** Each branch is asked again in the middle of the snapshot and long after it. In some runs the snapshot begins before any transfer. */
    static void small(Trial<Branch> trial, Consumer<Picture> judge) {
        Draws draws = trial.draws(2);
        for (int run = 0; run < SMALL_RUNS; run++) {
            int size = 2 + run / 2;
            var asks = new ArrayList<Question>();
            if (run % 3 == 2) asks.add(new Question(Duration.ZERO, size - 1, new Branch.Begin()));
            for (Duration at : List.of(Duration.ofMillis(250), AFTERWARDS)) {
                for (int branch = 0; branch < size; branch++) asks.add(new Question(at, branch, new Branch.Begin()));
            }
            Settings settings = trial.settings().withSeed(draws.nextInt(Integer.MAX_VALUE));
            take(trial, size, settings, BLOCKED.get(run % 2), asks, judge);
        }
    }

    static void large(Trial<Branch> trial, int size, Consumer<Picture> judge) {
        take(trial, size, trial.settings().withKeep(Settings.KEEP, false), BLOCKED.getFirst(), List.of(), judge);
    }

    /** All that the last branch sends is held back, so all its transfers before its marker are in flight. */
    private static void take(Trial<Branch> trial, int size, Settings calm, Duration blocked, List<Question> asks, Consumer<Picture> judge) {
        var held = new Fault.Clog(Duration.ZERO, blocked, List.of(size - 1), IntStream.range(0, size - 1).boxed().toList());
        Settings settings = calm.withFifo(true).withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(40)))
                .withFaults(List.of(held));
        var interview = new Interview(trial, size, settings, asks);
        // An answer with timers of its own may use up the events while a channel is blocked.
        if (!interview.isEndless()) judge.accept(new Picture(interview.trace(), size));
    }
}
