package distsys.exercise.mapreduce;

import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import distsys.run.Settings;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A run of the fault search, which crashes and pauses workers. The lab loses no message unless the
 * master also times out on that worker. A model cannot say that, so the cuts are drawn here.
 *
 * @param deadline     by when the job must be finished
 * @param isFair       whether the run keeps the lab's promises
 * @param hasStraggler whether some workers are slow for a while
 */
record MasterSearch(Shift shift, Duration deadline, boolean isFair, boolean hasStraggler) {

    private static final int FIRST = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** A straggler that is drawn here may take half an hour for one task. */
    private static final Duration RECOVERY = Shift.END.multipliedBy(4);

    static MasterSearch run(Trial<Node<?>> trial) {
        Draws draws = trial.draws(20);
        int workers = draws.pick(List.of(1, 2, 2, 3, 3, 4)), maps = 1 + draws.nextInt(4);
        var faults = new ArrayList<Fault>();
        for (int worker = FIRST; worker < FIRST + workers; worker++) {
            if (draws.chance(0.3)) faults.add(cut(draws, worker));
        }
        boolean hasStraggler = draws.chance(0.5), areAllSlow = draws.chance(0.5);
        int slowest = FIRST + draws.nextInt(workers);
        for (int worker = FIRST; hasStraggler && worker < FIRST + workers; worker++) {
            // Then tasks outlast cuts, and faults find their backups running.
            if (areAllSlow || worker == slowest) faults.add(straggler(draws, worker));
        }
        // Tasks take some seconds, so that faults find them running.
        var plan = new Plan(workers, Plan.input(maps, (100 + draws.nextInt(200)) / maps),
                1 + draws.nextInt(3), faults);
        boolean[] isFinished = {false};
        var model = FaultModel.among(IntStream.range(FIRST, FIRST + workers).boxed().toList())
                .only(Failure.CRASH, Failure.PAUSE)
                .timingOutAfter(TIMEOUT).recoveringWithin(RECOVERY);
        trial.underFaults(model)
                .endingWhen(Kind.DELIVER, e -> isFinished[0] |= e.type().equals("Finished"));
        // A master that counts ticks needs more events to wait for a straggler.
        Settings roomy = trial.settings().withEvents(2 * trial.settings().events());
        var shift = new Shift(trial, plan, roomy);
        boolean isFair = trial.faults().stream().noneMatch(MasterSearch::stopsMastersTimers)
                && faults.stream().allMatch(fault -> isNoticed(shift, fault));
        return new MasterSearch(shift, trial.healed().plus(RECOVERY), isFair, hasStraggler);
    }

    private static Fault cut(Draws draws, int worker) {
        Duration at = Duration.ofMillis(400 + draws.nextInt(40_000));
        Duration until = at.plusMillis(26_000 + draws.nextInt(40_000));
        return new Fault.Cut(at, until, List.of(0), List.of(worker), false);
    }

    private static Fault straggler(Draws draws, int worker) {
        Duration at = Duration.ofMillis(draws.chance(0.5) ? 0 : draws.nextInt(20_000));
        return new Fault.Straggler(at, at.plusSeconds(90), worker, 5 + draws.nextInt(55));
    }

    /** The search does that to skip time, but the lab's master never fails. */
    private static boolean stopsMastersTimers(Fault fault) {
        return fault instanceof Fault.LateTimers late && late.nodes().contains(0);
    }

    private static boolean isNoticed(Shift shift, Fault fault) {
        if (!(fault instanceof Fault.Cut cut)) return true;
        NodeId worker = NodeId.of(cut.to().getFirst());
        return shift.tasks().contact().isKnown(worker, cut.at().toNanos());
    }

    void recovers(Trial<Node<?>> trial) {
        MasterExercise.complete(trial, shift, deadline);
        MasterExercise.forgetsTheLost(shift);
        IdleWorkers.areNone(shift, false);
        // With a straggler, these would also blame the crashes for a mistake in the backups.
        if (!hasStraggler) MasterExercise.forgetsNoOthers(shift);
    }

    void backsUp() {
        Assignments.areNotEarly(shift);
        Results.areTheFirst(shift);
        if (hasStraggler) IdleWorkers.areNone(shift, true);
        if (hasStraggler) MasterExercise.forgetsNoOthers(shift);
    }
}
