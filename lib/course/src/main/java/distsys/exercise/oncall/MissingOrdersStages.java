package distsys.exercise.oncall;

import distsys.algo.oncall.BrokerSoftware;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.outage.Site;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The checks of {@link MissingOrdersExercise} that carry no points. */
final class MissingOrdersStages {

    private final MissingOrdersExercise exercise = new MissingOrdersExercise();

    @Property(kind = Kind.GOAL, points = 0,
            hints = {
                "Your code is tested once `record` has a diagnosis. Which method makes the decision that the verdict calls the weakness?",
                "A replica should promise only what would survive a crash, and after a restart trust only what it can verify.",
                "If orders were lost, count only synced entries in `acknowledged`, and shorten `syncInterval`. If entries were garbled, "
                        + "have `keeps` stop at the first bad checksum."})
    @DisplayName("Your own outage ends without an operator")
    void ownOutage(Trials<BrokerSoftware> trials) {
        trials.each(trial -> trials.note(survives(Marking.ownSeed(exercise, trial), "This run replays your own outage.", trial)));
    }

    @Property(kind = Kind.GOAL, points = 0,
            hints = {
                "Find the replica whose lookups fail. What did it load when it restarted?",
                "An entry that doesn't match its checksum is not an order. The leader still has a good copy.",
                "Have `keeps` keep the intact entries and no others. The follower then copies the rest from the leader."})
    @DisplayName("A follower recovers from a garbled log")
    void garbledLog(Trials<BrokerSoftware> trials) {
        trials.each(trial -> {
            long seed = trial.seed();
            while (!exercise.scenario().culprit(seed).diagnosis().contains("disk")) seed++;
            trials.note(survives(seed, "In this run, a disk fault garbled a follower's log.", trial));
        });
    }

    private String survives(long seed, String description, Trial<BrokerSoftware> trial) {
        var site = new Site<>(exercise.scenario(), seed, Site.Mode.INCIDENT, trial::make, List.of());
        return Marking.meetsGoal(exercise.scenario(), site, description, trial);
    }
}
