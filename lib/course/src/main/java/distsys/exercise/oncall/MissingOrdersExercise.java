package distsys.exercise.oncall;

import distsys.algo.oncall.BrokerSoftware;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.outage.Scenario;
import distsys.outage.queue.Orders;

/** See {@link Orders}. */
@Asks(id = "80-missing-orders", title = "80 · orders are missing", type = BrokerSoftware.class, answer = "Repair",
        explanation = "Copies in memory can all vanish together, so a confirmed order needs a copy that outlasts the power cut: "
                + "on a disk, or at a sender that will resend it.",
        visible = @Runs(seeds = 6, length = 1, nodes = 1), submission = @Runs(seeds = 24, length = 1, nodes = 1))
@Stage(id = "own", title = "Your outage", checks = "ownOutage", in = MissingOrdersStages.class, seeds = 1,
        task = "The outage that you diagnosed happens again, with nobody on call. Edit the code so that 95% of requests succeed and no "
                + "confirmed order is lost.",
        rules = {@Rule(value = "95% of requests succeed", mutant = "WaitsTooLong"),
                @Rule(value = "No confirmed order is lost", mutant = "SyncsAfterwards")})
@Stage(id = "both", title = "Both failures", checks = {"repair", "garbledLog"}, seeds = 2,
        task = "This system can fail in two ways, and your shift showed you one. Meet the whole goal, which is at the top of the class "
                + "that you got after your diagnosis.",
        rules = {@Rule(value = "The repair also survives the failure that your shift did not show", mutant = "SyncsFirst"),
                @Rule(value = "It survives every power cut in the goal", mutant = "ResendsTooFew")})
public final class MissingOrdersExercise extends OnCall<BrokerSoftware> {

    @Override public Scenario<BrokerSoftware> scenario() {
        return new Orders();
    }
}
