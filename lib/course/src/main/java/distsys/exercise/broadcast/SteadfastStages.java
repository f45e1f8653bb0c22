package distsys.exercise.broadcast;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.broadcast.Overlay;
import distsys.algo.broadcast.Talk.Broadcast;
import distsys.algo.broadcast.Talk.Read;
import distsys.algo.broadcast.Talk.ReadOk;
import distsys.algo.broadcast.Talk.Topology;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link SteadfastExercise}: one short outage on a line of nodes. */
final class SteadfastStages {

    private static final int VALUE = 7;
    private static final Duration CUT = Duration.ofMillis(100), HEALED = CUT.plusMillis(500);
    /** These are the exercise's own deadlines, so any right answer meets them. */
    private static final Duration REPAIRED = HEALED.plusMillis(1_500), SILENT = HEALED.plusSeconds(10);

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the value from n0. Does `spread` set an alarm, and what does `receive` do with an Alarm "
                    + "and with a Gossip?",
            "A node cannot tell that a message was lost. It must remember the value and soon send it again. "
                    + "An alarm fires only once, so each retry must set the next.",
            "In `spread`, set the neighbour's alarm for 250 ms if it was owed nothing, and add the value to "
                    + "`owed`. On Alarm, send all that is owed in a Gossip, and set the alarm again. On Gossip, call "
                    + "`spread(values, from)`. If you already send GossipOk, its case must not throw."})
    @DisplayName("A value reaches all three nodes within 1.5 s after a short outage")
    void crossesACut(Trials<Node<?>> trials) {
        trials.each(trial -> {
            int nodes = 3;
            Interview run = run(trial, nodes, losing(0, 1), List.of(CUT), REPAIRED);
            for (int i = 0; i < nodes; i++) requireValue(run, NodeId.of(i), REPAIRED);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Look at the repeated Gossip. Does n1 answer it, and what does `receive` do with that answer at "
                    + "n0?",
            "Only an acknowledgement can end the retries. It can be lost too, so a Gossip needs one even if "
                    + "its values are not new.",
            "Answer every Gossip with `new GossipOk(values)`. On GossipOk, remove those values from "
                    + "`owed.get(from)`, and cancel that neighbour's alarm if none is left."})
    @DisplayName("The retries stop, even if the first acknowledgements are lost")
    void settles(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Interview run = run(trial, 2, losing(1, 0), List.of(CUT), SILENT.plusSeconds(5));
            Event late = new Events(run.sent(SILENT)).sent("Gossip").first();
            if (late == null) return;
            var found = broken("retries-never-stop", "The retries never stop.",
                    "Nothing is lost after " + Times.text(HEALED.toNanos()) + ", but at "
                    + Times.text(late.time()) + " " + late.from() + " still sends a Gossip to " + late.to() + ".");
            throw new TrafficStory(run.trace()).late(found.expected("silence", late.payload()), late);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Which value does the GossipOk name, and what does `receive` do to `owed` and to the alarm?",
            "A later value can arrive although an earlier one was lost. The earlier one is still owed, and "
                    + "still needs an alarm.",
            "On GossipOk, call `owed.get(from).removeAll(values)`. Cancel the alarm only if that set is now "
                    + "empty."})
    @DisplayName("A lost value is sent again, even if a later one is acknowledged first")
    void overtaken(Trials<Node<?>> trials) {
        // So close together that the second value is acknowledged before the first is retried.
        var broadcasts = List.of(HEALED.minusMillis(40), HEALED);
        trials.each(trial -> requireValue(run(trial, 2, losing(0, 1), broadcasts, SILENT), NodeId.of(1), SILENT));
    }

    private static Fault losing(int from, int to) {
        return new Fault.Cut(CUT, HEALED, List.of(from), List.of(to), true);
    }

    /** Gives n0 a value at each time in {@code broadcasts}, starting with {@link #VALUE}, and reads every node at the end. */
    private static Interview run(Trial<Node<?>> trial, int nodes, Fault outage, List<Duration> broadcasts, Duration read) {
        var script = new ArrayList<Question>();
        for (int i = 0; i < nodes; i++) {
            script.add(new Question(Duration.ZERO, i, new Topology(script.size(), Overlay.line(nodes).topology())));
        }
        for (int i = 0; i < broadcasts.size(); i++) {
            script.add(new Question(broadcasts.get(i), 0, new Broadcast(script.size(), VALUE + i)));
        }
        for (int i = 0; i < nodes; i++) script.add(new Question(read, i, new Read(script.size())));
        Settings settings = trial.settings().withLatency(Distribution.constant(Duration.ofMillis(15)))
                .withFaults(List.of(outage)).withUntil(read.plusMillis(100));
        return new Interview(trial, nodes, settings, script);
    }

    private static void requireValue(Interview run, NodeId node, Duration deadline) {
        for (Interview.Answer answer : run.answers()) {
            if (answer.from().equals(node) && answer.said() instanceof ReadOk read && read.messages().contains(VALUE)) return;
        }
        if (run.isEndless()) {
            var found = broken("nodes-never-rest", "The nodes never rest.",
                    "They keep sending messages or setting timers. This is how the run begins.");
            throw new TrafficStory(run.trace()).storm(found.expected("a wait between retries", "a run without end"));
        }
        var found = broken("value-not-everywhere", "A value is not everywhere.",
                "A client gave " + VALUE + " to n0 during an outage that ended at "
                + Times.text(HEALED.toNanos()) + ". At " + Times.text(deadline.toNanos()) + ", " + node + " still lacks it.")
                .expected(VALUE + " on every node", VALUE + " missing on " + node);
        throw new MissingStory(run.trace()).late(found, node, VALUE, HEALED);
    }
}
