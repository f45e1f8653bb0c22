package distsys.exercise.oncall;

import distsys.outage.Scenario;
import distsys.outage.Site;
import distsys.see.Shown;
import java.util.ServiceLoader;

/**
 * Draws sites that have run a repair to the end of its test. It is a service because the incident room, which has the dashboard, depends
 * on this package.
 */
public interface RepairPictures {

    /** The incident room's implementation. */
    static RepairPictures load() {
        return ServiceLoader.load(RepairPictures.class, RepairPictures.class.getClassLoader()).findFirst().orElseThrow();
    }

    /** The dashboard of a run that missed the goal. */
    Shown failed(Scenario<?> scenario, Site<?> test);

    /** A run that met the goal, before and after the repair. The description says what happens in it. */
    Shown passed(Scenario<?> scenario, Site<?> test, String description);

    /** The learner's own outage before and after the repair, and also a passed test if the repair doesn't end that outage. */
    Shown replayed(Scenario<?> scenario, Site<?> own, Site<?> test);
}
