package distsys.exercise.oncall;

import distsys.algo.oncall.WebsiteSoftware;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.outage.Scenario;
import distsys.outage.regions.Regions;

/** See {@link Regions}. */
@Asks(id = "83-slow-pages", title = "83 · pages time out", type = WebsiteSoftware.class, answer = "Repair",
        explanation = "A failover must end with a primary that the application can use, and that has every acknowledged write.",
        visible = @Runs(seeds = 6, length = 1, nodes = 1), submission = @Runs(seeds = 24, length = 1, nodes = 1))
public final class SlowPagesExercise extends OnCall<WebsiteSoftware> {

    @Override public Scenario<WebsiteSoftware> scenario() {
        return new Regions();
    }
}
