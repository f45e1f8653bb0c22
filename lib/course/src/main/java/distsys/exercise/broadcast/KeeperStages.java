package distsys.exercise.broadcast;

import static distsys.judge.grade.Violation.broken;
import static java.time.Duration.ofMillis;

import distsys.algo.broadcast.Overlay;
import distsys.algo.broadcast.Talk.Broadcast;
import distsys.algo.broadcast.Talk.Read;
import distsys.algo.broadcast.Talk.Topology;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.trace.Event;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** A stage's own check for {@link KeeperExercise}. Random crashes may all come before the first value, and would show nothing. */
final class KeeperStages {

    private static final int VALUE = 7;

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "What had `receive` synced when the node crashed, and what did `start` restore?",
            "A crash erases all fields, and may erase any write that was not synced.",
            "For a Broadcast, write a copy of the set under one key, sync, and then acknowledge. In `start`, "
                    + "read that key back into the set."})
    @DisplayName("An acknowledged value is still there after a restart")
    void restores(Trials<Node<?>> trials) {
        trials.each(KeeperStages::crashOnce);
    }

    private static void crashOnce(Trial<Node<?>> trial) {
        var script = List.of(new Question(ofMillis(0), 0, new Topology(1, Overlay.line(1).topology())),
                new Question(ofMillis(50), 0, new Broadcast(2, VALUE)),
                new Question(ofMillis(400), 0, new Read(3)));
        Fault crash = new Fault.Crash(ofMillis(200), ofMillis(250), 0);
        var run = new Interview(trial, 1, trial.settings().withFaults(List.of(crash)).withUntil(ofMillis(600)), script);
        Event read = Events.of(run.trace()).sent("ReadOk").first();
        // Missing responses are left to the other checks.
        if (read == null || Events.of(run.trace()).before(read).sent("BroadcastOk").count() == 0) return;
        if (Events.values(read).contains(String.valueOf(VALUE))) return;
        var found = broken("value-gone", "A value is gone.", VALUE + " was acknowledged, but a read after the restart does not return it.")
                .expected(VALUE + " among the values", Events.values(read).toString());
        throw new KeeperStory(run.trace()).gone(found, VALUE, read);
    }
}
