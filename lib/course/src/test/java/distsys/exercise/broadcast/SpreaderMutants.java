package distsys.exercise.broadcast;

import distsys.algo.broadcast.Overlay;
import distsys.algo.broadcast.Talk;
import distsys.algo.broadcast.Talk.Alarm;
import distsys.algo.broadcast.Talk.Broadcast;
import distsys.algo.broadcast.Talk.BroadcastOk;
import distsys.algo.broadcast.Talk.Digest;
import distsys.algo.broadcast.Talk.Gossip;
import distsys.algo.broadcast.Talk.GossipOk;
import distsys.algo.broadcast.Talk.Read;
import distsys.algo.broadcast.Talk.ReadOk;
import distsys.algo.broadcast.Talk.Topology;
import distsys.algo.broadcast.Talk.TopologyOk;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Wrong spreaders. */
@Mutants(value = "05-spreader", shows = {"a node alone", "more than one way"})
final class SpreaderMutants {

    private SpreaderMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base extends Node<Talk> {
        final TreeSet<Integer> seen = new TreeSet<>();
        List<NodeId> neighbours = id().index() == 0 ? peers() : List.of(members().getFirst());

        @Override protected void receive(NodeId from, Talk msg) {
            switch (msg) {
                case Topology(int number, var topology) -> {
                    told(topology.get(id()));
                    send(from, new TopologyOk(number));
                }
                case Broadcast(int number, int value) -> {
                    spread(value, from);
                    send(from, new BroadcastOk(number));
                }
                case Read(int number) -> send(from, new ReadOk(number, List.copyOf(seen)));
                case Gossip(List<Integer> values) -> gossip(from, values);
                case Alarm _ -> alarm();
                case GossipOk _, Digest _ -> { }
            }
        }

        void told(List<NodeId> given) { }

        void gossip(NodeId from, List<Integer> values) {
            for (int value : values) spread(value, from);
        }

        void spread(int value, NodeId from) {
            if (!seen.add(value)) return;
            forward(value, from);
        }

        void forward(int value, NodeId from) {
            for (NodeId neighbour : neighbours) if (!neighbour.equals(from)) send(neighbour, new Gossip(List.of(value)));
        }

        void alarm() { }
    }

    /** Takes the topology it is given. */
    abstract static class Obedient extends Base {
        @Override void told(List<NodeId> given) {
            neighbours = given;
        }
    }

    @Mutant(value = "drops the value when the neighbour list is empty", fails = "everywhere", hints = {
            "A single node has no neighbours. What does your node do with the value then?",
            "Add the value to seen before you look at the neighbours."})
    static final class DropsWhenAlone extends Obedient {
        @Override void spread(int value, NodeId from) {
            if (neighbours.isEmpty()) return;
            super.spread(value, from);
        }
    }

    @Mutant(value = "tells its neighbours only what clients tell it: a value goes one hop", fails = "everywhere", hints = {
            "Follow one value from node to node. Where does it stop?",
            "A value from another node must be passed on just like a value from a client."})
    static final class OneHop extends Obedient {
        @Override void gossip(NodeId from, List<Integer> values) {
            seen.addAll(values);
        }
    }

    @Mutant(value = "the node in the middle keeps what it hears to itself", fails = "everywhere", hints = {
            "One node knows the value, and the others are waiting for it. Which node should tell them?",
            "The node in the middle must pass on what it hears from the others, not only what clients send to it."})
    static final class MuteHub extends Base {
        @Override void forward(int value, NodeId from) {
            if (id().index() > 0) super.forward(value, from);
        }
    }

    @Mutant(value = "the node in the middle knows 25 nodes by heart", fails = "everywhere", hints = {
            "How many nodes does this cluster have? Which of them lack the value?",
            "Do not rely on 25 nodes: members() and peers() have as many elements as there are nodes."})
    static final class KnowsTwentyFive extends Base {
        KnowsTwentyFive() {
            if (neighbours.size() > 24) neighbours = neighbours.subList(0, 24);
        }
    }

    @Mutant(value = "the node in the middle passes over the last of many: few clients ever ask that one", fails = "everywhere", hints = {
            "Which node lacks the value, and which node should send it there? One of your lists or loops leaves it out.",
            "Write down the neighbours of each node. Can you get from every node to every other one?"})
    static final class ForgetsTheLast extends Base {
        ForgetsTheLast() {
            if (neighbours.size() > 4) neighbours = neighbours.subList(0, neighbours.size() - 1);
        }
    }

    @Mutant(value = "takes the first of several values only", fails = "everywhere", hints = {
            "There were several values in one Gossip. How many of them did the receiver store?",
            "Loop over all the values in a Gossip."})
    static final class FirstOnly extends Base {
        private final List<Integer> waiting = new ArrayList<>();

        @Override void forward(int value, NodeId from) {
            if (waiting.isEmpty()) after(ms(100), new Alarm(0));
            waiting.add(value);
        }

        @Override void alarm() {
            for (NodeId neighbour : neighbours) send(neighbour, new Gossip(List.copyOf(waiting)));
            waiting.clear();
        }

        @Override void gossip(NodeId from, List<Integer> values) {
            super.gossip(from, values.subList(0, 1));
        }
    }

    @Mutant(value = "forwards on every receipt, back to the sender too: a storm", fails = "quiet", hints = {
            "When does your node pass a value on: whenever it hears it, or only the first time?",
            "Check the set before you send: if (!seen.add(value)) return;"})
    static final class Storm extends Obedient {
        @Override void spread(int value, NodeId from) {
            seen.add(value);
            for (NodeId neighbour : neighbours) send(neighbour, new Gossip(List.of(value)));
        }
    }

    /** On no run could anybody be asked what it has: that must not count as if all had everything. */
    @Mutant(value = "thanks the sender twice for whatever it hears, and tells nobody else", fails = "everywhere")
    static final class Thanks extends Obedient {
        @Override void gossip(NodeId from, List<Integer> values) {
            seen.addAll(values);
            for (int i = 0; i < 2; i++) send(from, new Gossip(values));
        }
    }

    @Mutant(value = "repeats its latest value every two seconds, for ever", fails = "quiet", hints = {
            "Every node has every value. What makes your node send another message?",
            "Nothing is lost on this network, so no message has to be repeated. Set an alarm only if there is something new to send."})
    static final class Repeats extends Base {
        @Override void forward(int value, NodeId from) {
            super.forward(value, from);
            if (id().index() == 0) after(ms(2_000), new Alarm(0));
        }

        @Override void alarm() {
            forward(seen.last(), id());
        }
    }

    @Mutant(value = "forwards before it looks whether the value is new", fails = "quiet", hints = {
            "When does your node pass a value on: whenever it hears it, or only the first time?",
            "Check the set before you send: if (!seen.add(value)) return;"})
    static final class ForwardsFirst extends Obedient {
        @Override void spread(int value, NodeId from) {
            forward(value, from);
            seen.add(value);
        }
    }

    @Mutant(value = "floods the grid that it is given: 8 hops from corner to corner", fails = "firstTarget", hints = {
            "How many hops are there between the two nodes that are farthest apart? Each hop takes 100 ms.",
            "You do not have to use the given topology: build a flatter one from members(), such as a star."})
    static final class OnTheGrid extends Obedient { }

    @Mutant(value = "every node tells everybody: fast, and 288 messages a request", fails = "firstTarget", hints = {
            "How many times does each node hear the same value?",
            "Let a node pass a value on to a few others, along a tree or a star, so that each node hears it once."})
    static final class TellsAll extends Base {
        TellsAll() {
            neighbours = peers();
        }
    }

    @Mutant(value = "a tree with two children each: 8 hops from leaf to leaf", fails = "firstTarget", hints = {
            "How many hops are there between the two nodes that are farthest apart? Each hop takes 100 ms.",
            "You do not have to use the given topology: build a flatter one from members(), such as a star."})
    static final class Binary extends Base {
        Binary() {
            neighbours = Overlay.tree(members().size(), 2).neighbours(id().index());
        }
    }

    @Mutant(value = "passes each value along a line", fails = "firstTarget", hints = {
            "How many hops are there between the two nodes that are farthest apart? Each hop takes 100 ms.",
            "You do not have to use the given topology: build a flatter one from members(), such as a star."})
    static final class OnTheLine extends Base {
        OnTheLine() {
            neighbours = peers().stream().filter(peer -> Math.abs(peer.index() - id().index()) == 1).toList();
        }
    }

    @Mutant(value = "lets values wait 400 ms for others to travel with: few messages, and too late for the first target",
            fails = "firstTarget", hints = {
            "Batching saves messages, but a value waits at each node that it passes. How long does it take in total?",
            "Shorten the wait: there is a lot of room between your number of messages and the limit."})
    static class Waits extends Base {
        private final List<Integer> waiting = new ArrayList<>();

        Duration tick() {
            return ms(400);
        }

        @Override void forward(int value, NodeId from) {
            if (waiting.isEmpty()) after(tick(), new Alarm(0));
            waiting.add(value);
        }

        @Override void alarm() {
            for (NodeId neighbour : neighbours) send(neighbour, new Gossip(List.copyOf(waiting)));
            waiting.clear();
        }
    }

    @Mutant(value = "lets values wait for a second at each node", fails = "secondTarget", hints = {
            "Batching saves messages, but a value waits at each node that it passes. How long does it take in total?",
            "Shorten the wait: there is a lot of room between your number of messages and the limit."})
    static final class WaitsLong extends Waits {
        @Override Duration tick() {
            return ms(1_000);
        }
    }

    @Mutant(value = "acknowledges every message on a network that loses none: 24 a request", fails = "secondTarget", hints = {
            "On this network nothing is lost. Which of your messages could you leave out?",
            "One message to each of the other 24 nodes is enough: send no acknowledgements and no repetitions."})
    static final class Acknowledges extends Base {
        @Override void gossip(NodeId from, List<Integer> values) {
            super.gossip(from, values);
            send(from, new GossipOk(values));
        }
    }

    @Mutant(value = "tells everything twice, to be on the safe side", fails = "secondTarget", hints = {
            "On this network nothing is lost. Which of your messages could you leave out?",
            "One message to each of the other 24 nodes is enough: send no acknowledgements and no repetitions."})
    static final class TellsTwice extends Base {
        @Override void forward(int value, NodeId from) {
            super.forward(value, from);
            super.forward(value, from);
        }
    }

    @Mutant(value = "sends at most twenty values of a batch, and drops the rest", fails = "everywhere", hints = {
            "Follow the missing value from the node that got it first. Which message should have carried it?",
            "Any number of values can arrive before the alarm goes off. Remove only those from the batch that you have sent."})
    static final class SmallBatches extends Base {
        private final List<Integer> waiting = new ArrayList<>();

        @Override void forward(int value, NodeId from) {
            if (waiting.isEmpty()) after(ms(80), new Alarm(0));
            waiting.add(value);
        }

        @Override void alarm() {
            for (NodeId neighbour : neighbours) send(neighbour, new Gossip(waiting.stream().limit(20).toList()));
            waiting.clear();
        }
    }

    @Mutant(value = "keeps the nodes that it has told in the bits of a long", fails = "everywhere", hints = {
            "How many nodes does this cluster have? Which of them lack the value?",
            "A cluster can have any size. Go through the list of neighbours, however long it is."})
    static final class NodesInALong extends Base {
        @Override void forward(int value, NodeId from) {
            long told = 0;
            for (NodeId neighbour : neighbours) {
                if (!neighbour.equals(from) && (told & 1L << neighbour.index()) == 0) send(neighbour, new Gossip(List.of(value)));
                told |= 1L << neighbour.index();
            }
        }
    }

    @Mutant(value = "passes on only values above the smallest int", fails = "everywhere", hints = {
            "Look at the missing value. Does your node use that number for something else, such as \"none\"?",
            "Every int is a value. Let seen.add(value) alone decide whether it is new."})
    static final class SmallestIsNone extends Base {
        @Override void forward(int value, NodeId from) {
            if (value != Integer.MIN_VALUE) super.forward(value, from);
        }
    }

    @Mutant(value = "sends everything once more after two quiet minutes", fails = "quiet", hints = {
            "Every node had every value long before this message. Which alarm made your node send it?",
            "On this network nothing is lost, so nothing needs to be repeated, not even rarely."})
    static final class SlowHeartbeat extends Base {
        @Override void forward(int value, NodeId from) {
            super.forward(value, from);
            after(seconds(120), new Alarm(0));
        }

        @Override void alarm() {
            for (NodeId neighbour : neighbours) send(neighbour, new Gossip(List.copyOf(seen)));
        }
    }

    /** A right answer that batches. Its subclasses each break one rule of a stage. */
    abstract static class Batching extends Base {
        final List<Integer> waiting = new ArrayList<>();

        Duration patience() {
            return ms(50);
        }

        @Override void forward(int value, NodeId from) {
            if (waiting.isEmpty()) after(patience(), new Alarm(0));
            waiting.add(value);
        }

        @Override void alarm() {
            neighbours.forEach(this::sendBatch);
            waiting.clear();
        }

        void sendBatch(NodeId neighbour) {
            send(neighbour, new Gossip(List.copyOf(waiting)));
        }
    }

    /** Never empties its batch, so it never sets a second alarm. */
    static final class OneBatchOnly extends Batching {
        @Override void alarm() {
            neighbours.forEach(this::sendBatch);
        }
    }

    static final class SendsSingly extends Batching {
        @Override void sendBatch(NodeId neighbour) {
            for (int value : waiting) send(neighbour, new Gossip(List.of(value)));
        }
    }

    static final class HardlyWaits extends Batching {
        @Override Duration patience() {
            return ms(1);
        }
    }

    /** Only up to 25 nodes: among more, the first stage would take its many messages for a storm. */
    static final class BatchesToAll extends Batching {
        BatchesToAll() {
            if (members().size() <= 25) neighbours = peers();
        }
    }

    /** Too few nodes are slow to move the median. */
    static final class SomeWaitLong extends Batching {
        @Override Duration patience() {
            return id().index() > 20 ? ms(700) : super.patience();
        }
    }

    @Right("sends each value at once, since a star meets both targets without batches")
    static final class Star extends Base {}

    @Right("has a timer that never stops, and sends a batch whenever there is something new")
    static final class Ticks extends Base {
        private final List<Integer> waiting = new ArrayList<>();

        @Override protected void start() {
            after(ms(50), new Alarm(0));
        }

        @Override void forward(int value, NodeId from) {
            waiting.add(value);
        }

        @Override void alarm() {
            if (!waiting.isEmpty()) for (NodeId neighbour : neighbours) send(neighbour, new Gossip(List.copyOf(waiting)));
            waiting.clear();
            start();
        }
    }

    static final class FirstNeighbourOnly extends Base {
        @Override void told(List<NodeId> given) {
            neighbours = given.stream().limit(1).toList();
        }
    }
}
