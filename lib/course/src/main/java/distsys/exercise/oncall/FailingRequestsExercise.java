package distsys.exercise.oncall;

import distsys.algo.oncall.CellSoftware;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.outage.Scenario;
import distsys.outage.cells.Cells;

/** See {@link Cells}. */
@Asks(id = "81-failing-requests", title = "81 · half of all requests fail", type = CellSoftware.class, answer = "Repair",
        explanation = "Either side can break the loop: servers can ask less often, or the service can stop doing useless work.",
        visible = @Runs(seeds = 6, length = 1, nodes = 1), submission = @Runs(seeds = 24, length = 1, nodes = 1))
public final class FailingRequestsExercise extends OnCall<CellSoftware> {

    @Override public Scenario<CellSoftware> scenario() {
        return new Cells();
    }
}
