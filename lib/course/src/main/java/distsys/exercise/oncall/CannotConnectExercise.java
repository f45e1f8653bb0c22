package distsys.exercise.oncall;

import distsys.algo.oncall.EndpointSoftware;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Trial;
import distsys.outage.Scenario;
import distsys.outage.endpoint.Endpoint;

/** See {@link Endpoint}. */
@Asks(id = "84-cannot-connect", title = "84 · clients cannot connect", type = EndpointSoftware.class, answer = "Repair",
        explanation = "Whatever an enactor has checked may have changed by the time its request arrives, so the DNS service must check.",
        visible = @Runs(seeds = 6, length = 1, nodes = 1), submission = @Runs(seeds = 24, length = 1, nodes = 1))
public final class CannotConnectExercise extends OnCall<EndpointSoftware> {

    @Override public Scenario<EndpointSoftware> scenario() {
        return new Endpoint();
    }

    @Override void exhaustively(Trial<EndpointSoftware> trial) {
        EveryPlanOrder.check(trial);
    }
}
