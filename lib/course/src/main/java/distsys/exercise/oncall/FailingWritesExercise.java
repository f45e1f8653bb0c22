package distsys.exercise.oncall;

import distsys.algo.oncall.SettingsSoftware;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.outage.Scenario;
import distsys.outage.settings.SettingsStore;

/** See {@link SettingsStore}. */
@Asks(id = "85-failing-writes", title = "85 · settings cannot be saved", type = SettingsSoftware.class, answer = "Repair",
        explanation = "A server that cannot hear a majority must neither depose a leader nor remain one. "
                + "In Raft libraries such as etcd's, these two rules are called PreVote and CheckQuorum.",
        visible = @Runs(seeds = 6, length = 1, nodes = 1), submission = @Runs(seeds = 24, length = 1, nodes = 1))
public final class FailingWritesExercise extends OnCall<SettingsSoftware> {

    @Override public Scenario<SettingsSoftware> scenario() {
        return new SettingsStore();
    }
}
