package distsys.exercise.failover;

import distsys.exercise.SoloRuns;
import distsys.exercise.SoloRuns.Environment;
import distsys.exercise.failover.StandInServer.Habits;
import distsys.model.Draws;
import distsys.model.NodeId;
import distsys.run.Settings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Failovers in quick succession among {@link StandInServer}s. After some seconds the trouble ends,
 * except that one server may be gone for good, and the controller must settle on a healthy primary.
 */
final class SoloFailovers {

    static final SoloRuns RUNS = new SoloRuns(2_500, SoloFailovers::draw);

    private SoloFailovers() {}

    /** Each run leaves some kinds of trouble out, so that the others get further. */
    private static Environment draw(Settings base, Draws draws) {
        var habits = new Habits(draws.pick(List.of(0.0, 0.02, 0.05)),
                draws.pick(List.of(0.0, 0.3, 0.6)), draws.pick(List.of(0.0, 0.3, 0.8)),
                draws.delay(Duration.ofSeconds(1), Duration.ofSeconds(8)),
                draws.chance(0.5) ? NodeId.of(1 + draws.nextInt(3)) : null);
        Duration end = habits.calm().plus(Service.RECOVERY).plusMillis(100);
        return new Environment(base.withUntil(end),
                Collections.nCopies(3, () -> new StandInServer(habits)),
                trace -> new ControllerReferee(trace, habits.calm(), habits.victim()));
    }
}
