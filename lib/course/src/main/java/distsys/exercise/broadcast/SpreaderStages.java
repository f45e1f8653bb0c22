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
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link SpreaderExercise}, on a cluster that is small enough to watch. */
final class SpreaderStages {

    private static final int NODES = 3, BURST = 10;
    /** Half of what the burst takes without batching, on the best overlay. */
    private static final int MESSAGES = BURST * (NODES - 1) / 2;
    private static final int EVENTS = 5_000;
    private static final Duration HOP = Duration.ofMillis(100), GAP = Duration.ofMillis(2), READ = Duration.ofSeconds(5);

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the value from n0. Which neighbours did `choose` return, and what does `spread` do at each of them?",
            "A node stores a new value and passes it on, but ignores one that it has seen. If it collects values, it must set an Alarm "
                    + "and send them in `sendBatches`.",
            "`choose` can return `told`. In `spread`, return unless `seen.add(value)`. Then every neighbour but the sender must get the "
                    + "value in a Gossip, now or with the next batch."})
    @DisplayName("One value reaches all three nodes")
    void spreads(Trials<Node<?>> trials) {
        trials.each(trial -> spread(trial, 1));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the value in the report. Where does it stop, or what makes a node send it again?",
            "Every int is a value, and a cluster can have any size. Nothing is lost, so nothing needs to be repeated, not even rarely.",
            "Let `seen.add(value)` alone decide whether a value is new. Pass it on once, to every neighbour but the sender, and make "
                    + "sure that the neighbours connect all of members()."})
    @DisplayName("Any int reaches every node, in a large cluster too, and the nodes then stay silent for minutes")
    void extremes(Trials<Node<?>> trials) {
        trials.each(trial -> {
            // These runs are scripted, so one of the stage's trials is enough.
            if (trial.size() == 1) Extremes.floodsAndFallsSilent(trial);
        });
    }

    @Property(kind = Kind.BUDGET, points = 0, hints = {
            "Look at the Gossip messages. How many values does each carry, and is any value left behind?",
            "No overlay can help here: values must share messages. The first unsent value starts a timer, and all that arrive before it "
                    + "fires leave together.",
            "In `spread`, keep each new value and its sender, and set an Alarm for 50 ms if it is the first. On the Alarm, `sendBatches` "
                    + "sends each neighbour one Gossip with the values that came from others, and then forgets them."})
    @DisplayName("Ten values in quick succession reach all three nodes in at most ten messages")
    void batches(Trials<Node<?>> trials) {
        trials.each(trial -> {
            Interview run = spread(trial, BURST);
            List<Event> sent = run.sent(Duration.ZERO);
            if (sent.size() <= MESSAGES) return;
            var found = broken("too-few-values-share-message", "Too few values share a message.",
                    "The nodes sent each other " + sent.size() + " messages for " + BURST
                    + " values.").expected("at most " + MESSAGES + " messages", sent.size() + " messages");
            throw new TrafficStory(run.trace()).overLimit(found, sent, MESSAGES);
        });
    }

    /** Gives the values from 1 to {@code values} to the first node of a line, and requires that all nodes get them. */
    private static Interview spread(Trial<Node<?>> trial, int values) {
        var script = new ArrayList<Question>();
        for (int i = 0; i < NODES; i++) {
            script.add(new Question(Duration.ZERO, i, new Topology(script.size(), Overlay.line(NODES).topology())));
        }
        for (int value = 1; value <= values; value++) {
            script.add(new Question(HOP.multipliedBy(2).plus(GAP.multipliedBy(value)), 0, new Broadcast(script.size(), value)));
        }
        for (int i = 0; i < NODES; i++) script.add(new Question(READ, i, new Read(script.size())));
        Settings settings = trial.settings().withLatency(Distribution.constant(HOP)).withUntil(READ.plusSeconds(1)).withEvents(EVENTS);
        var run = new Interview(trial, NODES, settings, script);
        if (run.isEndless()) {
            var found = broken("nodes-never-rest", "The nodes never rest.",
                    "They keep sending messages or setting timers. This is how the run begins.");
            throw new TrafficStory(run.trace()).storm(found.expected("silence after the last value", "a run without end"));
        }
        for (int i = 0; i < NODES; i++) {
            for (int value = 1; value <= values; value++) requireValue(run, NodeId.of(i), value);
        }
        return run;
    }

    private static void requireValue(Interview run, NodeId node, int value) {
        for (Interview.Answer answer : run.answers()) {
            if (answer.from().equals(node) && answer.said() instanceof ReadOk read && read.messages().contains(value)) return;
        }
        var found = broken("value-not-everywhere", "A value is not everywhere.",
                "A client gave " + value + " to n0, but a read at " + node + " after "
                + Times.text(READ.toNanos()) + " does not return it.")
                .expected(value + " on every node", value + " missing on " + node);
        throw new MissingStory(run.trace()).lacks(found, node, value);
    }
}
