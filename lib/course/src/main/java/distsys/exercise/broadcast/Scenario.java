package distsys.exercise.broadcast;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.broadcast.Overlay;
import distsys.algo.broadcast.Talk.Broadcast;
import distsys.algo.broadcast.Talk.BroadcastOk;
import distsys.algo.broadcast.Talk.Read;
import distsys.algo.broadcast.Talk.ReadOk;
import distsys.algo.broadcast.Talk.Topology;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** A run that is written down step by step, for the sizes and times that the drawn runs of {@link Outage} do not reach. */
final class Scenario {

    /** The values with the numbers {@code from} up to {@code to}, exclusive, which a client sends one node at the same time. */
    private record Batch(Duration at, int node, int from, int to) {}

    /** A round trip takes just under the 40 ms that lesson 06 allows. */
    private static final Duration HOP = Outage.LONGEST.minusNanos(10_000);
    private static final int EVENTS = 60_000;

    private final String story;
    private final Overlay overlay;
    private final List<Batch> batches = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private Duration asked;
    private Outcome<Node<?>> outcome;

    /** @param story the sentences with which a report begins */
    Scenario(Overlay overlay, String story) {
        this.overlay = overlay;
        this.story = story;
    }

    /** A client sends this node the {@linkplain Values values} with these numbers, {@code to} excluded. */
    Scenario tell(Duration at, int node, int from, int to) {
        batches.add(new Batch(at, node, from, to));
        return this;
    }

    Scenario with(Fault fault) {
        faults.add(fault);
        return this;
    }

    /** Runs it, and asks every node at this time what it has. */
    Scenario run(Trial<Node<?>> trial, Duration askAt) {
        asked = askAt;
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(overlay.size(), trial.nodes()));
        nodes.add(() -> new Client(overlay, batches, asked));
        Settings settings = trial.settings().withKeep(Settings.KEEP, false).withLatency(Distribution.constant(HOP)).withFaults(faults)
                .withEvents(EVENTS).withUntil(asked.plusMillis(500));
        outcome = trial.run(overlay.size(), settings, nodes);
        return this;
    }

    /** Fails unless every value was acknowledged and is everywhere. A node whose timers use up the run's events cannot be asked. */
    void isComplete(String id, String headline) {
        if (outcome.ending() == Outcome.Ending.BUDGET) return;
        var client = (Client) outcome.nodes().getLast();
        if (!client.open.isEmpty()) {
            int value = client.open.get(Collections.min(client.open.keySet()));
            var found = broken("client-gets-no-answer", "A client gets no answer.",
                    story + " No node answers the Broadcast of " + value + ".");
            throw new MissingStory(trace()).unansweredBroadcast(found.expected("BroadcastOk", "nothing"), value);
        }
        for (NodeId node : outcome.trace().nodes().subList(0, overlay.size())) {
            Set<Integer> had = client.had.get(node);
            if (had == null) {
                var found = broken("client-gets-no-answer", "A client gets no answer.", story + " " + node + " does not answer Read.");
                throw new MissingStory(trace()).unansweredRead(found.expected("ReadOk", "nothing"), node);
            }
            for (Batch batch : batches) {
                for (int i = batch.from(); i < batch.to(); i++) {
                    int value = Values.nth(i);
                    if (had.contains(value)) continue;
                    var found = broken(id, headline,
                            story + " A client sent " + value + " to n" + batch.node() + " at " + Times.text(batch.at())
                            + ". At " + Times.text(asked) + " " + node + " lacks it: it has " + Plural.of(had.size(), "value") + ".")
                            .expected(value + " on every node", value + " missing on " + node);
                    throw missing(found, node, value);
                }
            }
        }
    }

    private Violation missing(Violation found, NodeId node, int value) {
        var trail = new MissingStory(trace());
        Event healed = Events.of(trace()).ofKind(Kind.HEAL).last();
        return healed == null ? trail.lacks(found, node, value) : trail.late(found, node, value, Duration.ofNanos(healed.time()));
    }

    /** The messages that nodes sent one another from {@code from} until just before {@code to}. */
    List<Event> sent(Duration from, Duration to) {
        return outcome.trace().ofKind(Kind.SEND).stream().filter(e -> e.time() >= from.toNanos() && e.time() < to.toNanos()
                && e.from().index() < overlay.size() && e.to().index() < overlay.size()).toList();
    }

    /** Fails if there is such a message. */
    void none(List<Event> sent) {
        if (sent.isEmpty()) return;
        Event first = sent.getFirst();
        var found = broken("long-run-never-ends", "In a long run, it never ends.",
                story + " At " + Times.text(first.time()) + " " + first.from() + " still sends a "
                + first.type() + " to " + first.to() + ".").expected("silence", Plural.of(sent.size(), "message"));
        throw new TrafficStory(trace()).late(found, first);
    }

    Trace trace() {
        return outcome.trace();
    }

    String story() {
        return story;
    }

    private static final class Client extends Node<Object> implements ClientNode {

        private record Now(int batch) {}
        private record Ask() {}

        private final Overlay overlay;
        private final List<Batch> batches;
        private final Duration asked;
        /** The values that have not been acknowledged, by the numbers of their requests. */
        private final Map<Integer, Integer> open = new HashMap<>();
        private final Map<NodeId, Set<Integer>> had = new HashMap<>();
        private int number;

        Client(Overlay overlay, List<Batch> batches, Duration asked) {
            this.overlay = overlay;
            this.batches = batches;
            this.asked = asked;
        }

        @Override protected void start() {
            var topology = new Topology(++number, overlay.topology());
            for (int i = 0; i < overlay.size(); i++) send(members().get(i), topology);
            for (int i = 0; i < batches.size(); i++) after(batches.get(i).at(), new Now(i));
            after(asked, new Ask());
        }

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case Now(int which) -> {
                    Batch batch = batches.get(which);
                    for (int i = batch.from(); i < batch.to(); i++) {
                        open.put(++number, Values.nth(i));
                        send(members().get(batch.node()), new Broadcast(number, Values.nth(i)));
                    }
                }
                case Ask _ -> {
                    for (int i = 0; i < overlay.size(); i++) send(members().get(i), new Read(++number));
                }
                case BroadcastOk(int request) -> open.remove(request);
                case ReadOk(_, List<Integer> values) -> had.putIfAbsent(from, new HashSet<>(Keeping.numbers(values)));
                default -> { }                                  // TopologyOk, and whatever else the answer under test says to a client
            }
        }
    }
}
