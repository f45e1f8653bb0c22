package distsys.exercise.broadcast;

import static distsys.judge.grade.Violation.broken;

import distsys.exercise.broadcast.Outage.World;
import distsys.exercise.broadcast.Spreading.Load;
import distsys.judge.check.Verdict;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write a broadcast that meets fly.io's two efficiency targets.
 *
 * <p>What is asked of a broadcast on a network that loses nothing: that it is complete, that it ends, and what it costs.
 */
@Asks(id = "05-spreader", title = "05 · the efficient broadcast", type = Node.class, answer = "Spreader",
        explanation = "At least 24 messages are needed per value, one for each of the other nodes, and a tree needs no more. Which "
                + "tree is best depends on latency and on how much a single node can handle. Acknowledgements double the number: "
                + "that is what the next lesson pays for a network that loses messages.",
        visible = @Runs(seeds = 6, length = 2, nodes = {1, 2, 5}), submission = @Runs(seeds = 30, length = 8, nodes = {1, 2, 5, 9, 16}))
// Batching comes before the targets because full marks end the exercise, and a star can earn them without it.
@Stage(id = "flood", title = "Flood", in = SpreaderStages.class, seeds = 2, checks = {"spreads", "everywhere", "quiet", "extremes"},
        task = "Write `choose` and `spread`, so that every value reaches every node and the nodes then stop sending. The neighbours "
                + "must connect all nodes; for now, those that the topology suggests will do.",
        calls = "send(neighbour, new Gossip(List.of(value))): passes a value on",
        // No check can demand the suggested neighbours: the last stage replaces them, and this one must still pass.
        rules = {
            @Rule(value = "The neighbours connect all nodes", mutant = "FirstNeighbourOnly"),
            @Rule(value = "Every value reaches every node, however many hops away", mutant = "OneHop"),
            @Rule(value = "That holds for a node without neighbours", mutant = "DropsWhenAlone"),
            @Rule(value = "That holds for the values after the first", mutant = "OneBatchOnly"),
            @Rule(value = "That holds for many values at once", mutant = "SmallBatches"),
            @Rule(value = "That holds for any int", mutant = "SmallestIsNone"),
            @Rule(value = "That holds in a large cluster", mutant = "NodesInALong"),
            @Rule(value = "A value does not bounce between two nodes", mutant = "Storm"),
            @Rule(value = "A value does not go round a cycle forever", mutant = "ForwardsFirst"),
            @Rule(value = "No timer keeps the nodes sending", mutant = "Repeats"),
            @Rule(value = "The nodes stay silent", mutant = "SlowHeartbeat")})
@Stage(id = "batches", title = "Batches", in = SpreaderStages.class, seeds = 1, checks = "batches",
        task = "One of three nodes gets ten values, 2 ms apart. Spread them with at most ten messages between nodes. Collect values in "
                + "`spread`, and send them together in `sendBatches` when an `Alarm` arrives.",
        calls = {"after(ms(…), new Alarm(0)): delivers an Alarm to this node after that time; setting it again restarts the wait",
                "case Alarm _ -> sendBatches(): the line in receive that handles the timer",
                "new Gossip(values): one message with a whole list of values"},
        rules = {
            @Rule(value = "Ten values take at most ten messages", mutant = "OnTheGrid"),
            @Rule(value = "The collected values leave together", mutant = "SendsSingly"),
            @Rule(value = "The wait is long enough to collect several values", mutant = "HardlyWaits")})
@Stage(id = "targets", title = "Both targets", seeds = 1, checks = {"firstTarget", "secondTarget"},
        task = "Keep batching, on 25 nodes with 100 ms per hop. Choose an overlay and a wait that give fewer than 20 messages per "
                + "request, a median latency below 400 ms and a maximum below 600 ms.",
        calls = {"members(): all nodes, in the same order on every node", "peers(): all nodes but this one",
                "id().index(): this node's position in members()"},
        rules = {
            @Rule(value = "Fewer than 20 messages per request", mutant = "BatchesToAll"),
            @Rule(value = "The median latency is below 400 ms", mutant = "Waits"),
            @Rule(value = "The maximum latency is below 600 ms", mutant = "SomeWaitLong")})
public final class SpreaderExercise implements Exercise {

    /** The large cluster is the same whatever the length, and takes long: it is made for the first length only. */
    private static final int FIRST = 1;

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "Every value eventually reaches every node", mutant = "OneHop"),
            @Rule(value = "That holds however many values arrive at once", mutant = "SmallBatches"),
            @Rule(value = "That holds in clusters of any size", mutant = "KnowsTwentyFive"),
            @Rule(value = "That includes clusters of more than 64 nodes", mutant = "NodesInALong"),
            @Rule(value = "It holds for every value, whatever the number", mutant = "SmallestIsNone"),
            @Rule(value = "It also holds for a single node", mutant = "DropsWhenAlone")},
            hints = {
                "Follow the missing value from the node that got it first. Where does it stop, and who are that node's neighbours?",
                "The neighbour lists must connect all nodes, at any cluster size. A new value is stored and passed on, whether it came "
                        + "from a client or a node.",
                "In spread, add the value to seen first. If it is new, send a Gossip to every neighbour but the sender. In choose, make "
                        + "each link go both ways, and take the size from members()."})
    @DisplayName("Every value eventually reaches every node, in clusters of any size, including a single node")
    void everywhere(Trials<Node<?>> trials) {
        trials.andOnce(Extremes::spreadsEverywhere);
        trials.ifNever("did your cluster of several nodes fall silent, so that each could be asked what it has").each(trial -> {
            var run = Spreading.of(trial, Load.ANY);
            if (trial.size() > 1 && !run.isStorm()) trial.acted();
            if (trial.size() == 1) trial.saw("a node alone");
            if (trial.size() > 4) trial.saw("more than one way");
            if (run.isStorm()) return;                                                       // then no node could be asked
            askEach(Outage.of(trial, World.FEW));
            if (trial.size() > 1) askEach(Outage.of(trial, World.MANY));
            if (trial.size() == 2) askEach(Outage.of(trial, World.BURST));
            if (!run.isEndless() && run.found().verdict() == Verdict.FAIL) {
                throw incomplete(run, " (" + Plural.of(trial.size(), "node") + ")");
            }
        });
    }

    /** The workload's clients ask some nodes only. */
    private static void askEach(Outage run) {
        if (run.isEndless()) return;
        for (NodeId node : run.nodes()) {
            for (int value = 1; value <= run.values(); value++) {
                List<Integer> had = run.had(node);
                if (had != null && had.contains(value)) continue;
                var found = broken("value-not-everywhere", "A value is not everywhere.",
                        "In a cluster of " + Plural.of(run.nodes().size(), "node") + ", a client sent "
                        + "value " + value + " to " + run.told(value) + ". At " + Times.text(run.asked()) + " " + node
                        + (had == null ? " does not answer a read." : " lacks it: it has " + had.size() + " of "
                        + Plural.of(run.values(), "value") + "."))
                        .expected(value + " on every node", value + " missing on " + node);
                throw new MissingStory(run.trace()).lacks(found, node, value);
            }
        }
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A node passes a value on only once", mutant = "Storm"),
            @Rule(value = "Once the last value is everywhere, all nodes are silent", mutant = "Repeats"),
            @Rule(value = "They stay silent for good", mutant = "SlowHeartbeat")},
            hints = {
                "Pick a late message. Did its receiver already have the value? What made the sender send it?",
                "This network loses nothing, so a node needs to pass each value on only once.",
                "Send a value to your neighbours only if seen.add(value) returns true. If you batch, set an alarm only while something "
                        + "is waiting to be sent."})
    @DisplayName("Once the last value is everywhere, all nodes are silent")
    void quiet(Trials<Node<?>> trials) {
        trials.ifNever("did a node of yours send another one anything").andOnce(Extremes::fallsSilent).each(trial -> {
            var run = Spreading.of(trial, Load.ANY);
            if (run.isTalking(trial.size())) trial.acted();
            if (!run.isStorm()) {
                silent(Outage.of(trial, World.FEW));
                if (trial.size() > 1) silent(Outage.of(trial, World.MANY));
                return;
            }
            Trace trace = run.trace();
            var found = broken("broadcast-storm", "A broadcast storm.",
                    String.format(Locale.ROOT, "After %,d events, at %s, the %d nodes are still sending each other values that all of them "
                    + "have. This is how it begins.", trace.total(), Times.text(trace.end()), trial.size()))
                    .expected("silence after the last value has reached every node", "messages without end");
            throw new TrafficStory(trace).storm(found);
        });
    }

    private static void silent(Outage run) {
        Event noise = run.noise(Outage.SILENT);
        if (noise == null && !run.isStorm()) return;
        String cluster = "A cluster of " + Plural.of(run.nodes().size(), "node") + " got its last value in the first second, and ";
        var endless = (noise == null
                ? broken("broadcast-storm", "A broadcast storm.", cluster + String.format(Locale.ROOT,
                "after %,d events its nodes are still sending messages. This is how it begins.", run.trace().total()))
                : broken("never-ends", "It never ends.", cluster + "at " + Times.text(noise.time()) + " " + noise.from() + " still sends "
                + noise.payload() + " to " + noise.to() + "."))
                .expected("silence after the last value has reached every node", "messages without end");
        var story = new TrafficStory(run.trace());
        throw noise == null ? story.storm(endless) : story.late(endless, noise);
    }

    @Order(3)
    @Property(kind = Kind.BUDGET, points = 3, rules = {
            @Rule(value = "Fewer than 30 messages per request", mutant = "TellsAll"),
            @Rule(value = "Half of the values are everywhere within 400 ms, the slowest within 600 ms", mutant = "OnTheGrid")},
            hints = {
                "Which does the report name: messages, latency, or a broadcast that doesn't work yet? Count the messages and hops that "
                        + "one value needs.",
                "Each hop takes 100 ms, so a median below 400 ms allows three. On a tree each node hears a value once; extra links cost "
                        + "extra messages.",
                "Ignore the given topology, and let choose build a star: the first of members() tells all its peers(), and they tell "
                        + "only it. A batch waits at both hops, so keep the wait short, such as 50 ms."})
    @DisplayName("Challenge 3d: 25 nodes, 100 ms per hop: fewer than 30 messages per request, median below 400 ms, slowest below 600 ms")
    void firstTarget(Trials<Node<?>> trials) {
        trials.each(trial -> {
            if (trial.length() == FIRST) within(trials, Spreading.of(trial, Load.GLOMERS), 30, 400, 600);
        });
    }

    @Order(4)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "Fewer than 20 messages per request", mutant = "Acknowledges"),
            @Rule(value = "Half of the values are everywhere within 1 s, the slowest within 2 s", mutant = "WaitsLong")},
            hints = {
                "Compare the report with the three limits. How many messages does one value cause, and how long does it wait on its "
                        + "way?",
                "One message to each of the other 24 nodes is enough. About half of the requests are reads, which cost none.",
                "Use a star or a flat tree. Pass each new value on once, not back to its sender, with no acknowledgements and no long "
                        + "waits."})
    @DisplayName("Challenge 3e: the same cluster: fewer than 20 messages per request, median below 1 s, slowest below 2 s")
    void secondTarget(Trials<Node<?>> trials) {
        trials.each(trial -> {
            if (trial.length() == FIRST) within(trials, Spreading.of(trial, Load.GLOMERS), 20, 1_000, 2_000);
        });
    }

    private static void within(Trials<?> trials, Spreading run, double messages, int median, int slowest) {
        if (run.isEndless()) {
            var found = broken("broadcast-storm", "A broadcast storm.", String.format(Locale.ROOT,
                    "After %,d events the 25 nodes are still sending messages.", run.trace().total()));
            throw new TrafficStory(run.trace()).storm(found.expected("silence after the last value", "a run without end"));
        }
        if (run.found().verdict() == Verdict.FAIL) {
            // With its long run, so that a shorter one is told if there is one.
            throw incomplete(run, "");
        }
        var story = new TargetStory(run.trace());
        if (!(run.messagesPerRequest() < messages)) {
            throw story.costly(tooMuch("too-many-messages", "Too many messages.",
                    "messages per request", run.messagesPerRequest(), messages, run));
        }
        if (!(run.medianMillis() < median)) {
            var found = tooMuch("too-slow-median", "Too slow in the median.",
                    "ms until half of the values are everywhere", run.medianMillis(), median, run);
            throw story.slow(found, Duration.ofMillis(median));
        }
        if (!(run.slowestMillis() < slowest)) {
            var found = tooMuch("too-slow-worst", "Too slow at worst.",
                    "ms until the slowest value is everywhere", run.slowestMillis(), slowest, run);
            throw story.slow(found, Duration.ofMillis(slowest));
        }
        trials.note(String.format(Locale.ROOT, "Last run: %.2f messages per request, median %.0f ms, slowest %.0f ms.",
                run.messagesPerRequest(), run.medianMillis(), run.slowestMillis()));
    }

    private static Violation incomplete(Spreading run, String addition) {
        var found = broken("value-not-everywhere", "A value is not everywhere.", capital(run.found().why()) + "." + addition);
        return new MissingStory(run.trace()).lacksAny(found.expected("every value on every node", "an incomplete broadcast"));
    }

    private static Violation tooMuch(String id, String headline, String what, double is, double below, Spreading run) {
        return broken(id, headline,
                String.format(Locale.ROOT, "25 nodes, 100 ms per hop: %.2f messages per request; a value is everywhere after %.0f ms "
                + "(median) or %.0f ms (slowest).",
                run.messagesPerRequest(), run.medianMillis(), run.slowestMillis()))
                        .expected(String.format(Locale.ROOT, "below %.0f %s", below, what), String.format(Locale.ROOT, "%.2f", is));
    }

    private static String capital(String sentence) {
        return sentence.isEmpty() ? sentence : Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1);
    }
}
