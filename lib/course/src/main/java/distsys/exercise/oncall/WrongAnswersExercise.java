package distsys.exercise.oncall;

import distsys.algo.oncall.MemberSoftware;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.outage.Scenario;
import distsys.outage.members.Members;

/** See {@link Members}. */
@Asks(id = "86-wrong-answers", title = "86 · reads return wrong values", type = MemberSoftware.class, answer = "Repair",
        explanation = "Each entry must take effect exactly once, so the saved data and the record of what it includes must never disagree.",
        visible = @Runs(seeds = 6, length = 1, nodes = 1), submission = @Runs(seeds = 24, length = 1, nodes = 1))
public final class WrongAnswersExercise extends OnCall<MemberSoftware> {

    @Override public Scenario<MemberSoftware> scenario() {
        return new Members();
    }
}
