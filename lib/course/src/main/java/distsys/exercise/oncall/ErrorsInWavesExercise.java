package distsys.exercise.oncall;

import distsys.algo.oncall.EdgeSoftware;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.outage.Scenario;
import distsys.outage.edge.Edge;

/** See {@link Edge}. */
@Asks(id = "87-errors-in-waves", title = "87 · errors come in waves", type = EdgeSoftware.class, answer = "Repair",
        explanation = "A generated file is input like any other: remove duplicates, or reject a sudden jump in size, even if it fits.",
        visible = @Runs(seeds = 6, length = 1, nodes = 1), submission = @Runs(seeds = 24, length = 1, nodes = 1))
public final class ErrorsInWavesExercise extends OnCall<EdgeSoftware> {

    @Override public Scenario<EdgeSoftware> scenario() {
        return new Edge();
    }
}
