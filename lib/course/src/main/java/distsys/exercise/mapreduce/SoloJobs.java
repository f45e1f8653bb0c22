package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.UserProgram;
import distsys.exercise.SoloRuns;
import distsys.exercise.SoloRuns.Environment;
import distsys.exercise.mapreduce.StandInWorker.Habits;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Small jobs on {@link StandInWorker}s, which join late, restart, are cut off, stall and fail for
 * some minutes. Then all but one crash for good, and the master must finish the job with that one.
 */
final class SoloJobs {

    static final SoloRuns RUNS = new SoloRuns(2_000, SoloJobs::draw);

    /**
     * What the referee must know of a run.
     *
     * @param survivor the only worker from {@code calm} on
     */
    record Job(int maps, int parts, NodeId survivor, Duration calm) {

        /** It leaves time for a slow task, both of the master's timeouts, and the whole job. */
        Duration deadline() {
            return calm.plus(StandInWorker.SLOWEST).plusSeconds(200);
        }
    }

    private static final int FIRST = 2;
    /** The lab loses a message only if the master also times out on that worker. */
    private static final Duration SHORTEST_CUT = Duration.ofNanos(MasterLedger.DEAD).plusSeconds(1);

    private SoloJobs() {}

    /** Each run leaves some kinds of trouble out, so that the others get further. */
    private static Environment draw(Settings base, Draws draws) {
        int workers = draws.pick(List.of(1, 2, 2, 2, 3, 3, 3, 4));
        var job = new Job(1 + draws.nextInt(3), 1 + draws.nextInt(3),
                NodeId.of(FIRST + draws.nextInt(workers)),
                Duration.ofSeconds(60 + draws.nextInt(180)));
        var habits = new Habits(draws.pick(List.of(0.0, 0.2, 0.5)),
                draws.pick(List.of(0.2, 0.5, 0.9)), draws.pick(List.of(0.0, 0.6, 0.9)), job.calm());
        Duration uptime = Duration.ofSeconds(draws.pick(List.of(30, 120, 1_000)));
        var others = new ArrayList<Supplier<? extends Node<?>>>();
        others.add(() -> new UserProgram(job.maps(), job.parts()));
        var faults = new ArrayList<Fault>();
        for (int worker = FIRST; worker < FIRST + workers; worker++) {
            others.add(() -> new StandInWorker(habits));
            Duration joins = Duration.ZERO;
            if (worker > FIRST && draws.chance(0.5)) {
                joins = draws.delay(Duration.ofSeconds(1), job.calm());
                faults.add(new Fault.Join(joins, worker));
            }
            faults.addAll(outages(worker, joins, job.calm(), uptime, draws));
            if (worker != job.survivor().index()) {
                faults.add(new Fault.Crash(job.calm(), null, worker));
            }
        }
        Settings settings = base.withFifo(true).withFaults(faults)
                .withUntil(job.deadline().plusSeconds(10));
        return new Environment(settings, others, trace -> new MasterReferee(trace, job));
    }

    /** They are at least a second apart, so that no cut swallows a {@code Started}. */
    private static List<Fault> outages(int worker, Duration joins, Duration calm, Duration uptime,
                                       Draws draws) {
        var outages = new ArrayList<Fault>();
        Duration at = joins.plus(draws.delay(Duration.ofSeconds(1), uptime));
        while (true) {
            boolean isCut = draws.chance(0.5);
            Duration until = at.plus(isCut ? SHORTEST_CUT : Duration.ZERO)
                    .plus(draws.delay(Duration.ofMillis(20), Duration.ofSeconds(25)));
            if (until.compareTo(calm) >= 0) return outages;
            outages.add(isCut ? new Fault.Cut(at, until, List.of(0), List.of(worker), false)
                    : new Fault.Crash(at, until, worker));
            at = until.plus(draws.delay(Duration.ofSeconds(1), uptime));
        }
    }
}
