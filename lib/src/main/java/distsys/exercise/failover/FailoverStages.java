package distsys.exercise.failover;

import distsys.algo.failover.Controller;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The checks of the early stages: at most one failover, during which no fence or reply is lost. */
final class FailoverStages {

    @Property(kind = Kind.LIVENESS, points = 0, hints = {
            "Start at n1's last heartbeat. Is exactly one other server promoted afterwards, and in which epoch?",
            "All three servers send heartbeats, but only the primary's count. A new primary needs a new epoch, and its silence counts "
                    + "from its promotion.",
            "In `alive`, set `heard` to `now()` if the server equals `primary`. In `look`, raise `epoch` once the silence exceeds "
                    + "`PATIENCE`. Wherever you call `promote`, also update `primary` and `heard`."})
    @DisplayName("A crashed primary is replaced once, in a new epoch")
    void replacesCrashed(Trials<Controller> trials) {
        trials.each(trial -> judge(Service.of(trial, Weather.PLAIN_CRASH)));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Find where your controller first acted. How long had n1 been silent by then?",
            "Neither a late heartbeat nor a silent backup justifies a failover. The primary must be silent for longer than `PATIENCE`.",
            "Begin a failover only if `now().minus(heard).compareTo(PATIENCE) > 0`, and update `heard` on every heartbeat of the primary."})
    @DisplayName("A primary whose heartbeats are only a little late stays")
    void keepsHealthy(Trials<Controller> trials) {
        trials.each(trial -> judge(Service.of(trial, Weather.SLOW)));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Follow the fences and their replies. Had both backups replied for the same epoch before the promotion, and with which ends?",
            "Either backup may be the only one with an acknowledged write, so wait for both. A reply can take longer than the next "
                    + "`look`, which must not begin another failover.",
            "In `look`, raise `epoch` only if `fencing` is false; set it, and fence both backups. In `fenced`, while `fencing`, put "
                    + "`end` into `ends`. With two entries, promote the server with the larger one, and update `primary`, `heard` and "
                    + "`fencing`."})
    @DisplayName("A primary that is cut off but alive is replaced, and no acknowledged write is lost")
    void fencesFirst(Trials<Controller> trials) {
        trials.each(trial -> {
            for (Weather weather : List.of(Weather.N2_BEHIND, Weather.N3_BEHIND)) {
                var run = Service.of(trial, weather);
                FailoverExercise.losesNothing(run);
                judge(run);
            }
        });
    }

    private static void judge(Service run) {
        FailoverExercise.onePerEpoch(run);
        run.leads.forEach(lead -> FailoverExercise.needed(run, lead));
        FailoverExercise.recovers(run);
    }
}
