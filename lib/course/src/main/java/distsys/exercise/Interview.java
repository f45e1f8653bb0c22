package distsys.exercise;

import distsys.judge.grade.Trial;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.FaultModel.Cue;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.run.sim.Steering;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import distsys.trace.lazy.LazyList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A run of the nodes under test with one client, which says to each of them what is on its list, each thing at its time. */
public final class Interview {

    /** What is said to the node with this index, and when. */
    public record Question(Duration at, int node, Object said) {}

    /** What the client hears from whom, and the event of that. */
    public record Answer(NodeId from, Object said, Event heard) {}

    private static class Client extends Node<Object> implements ClientNode {

        private record Due(int which) {}
        private record Heard(NodeId from, Object said) {}

        private final List<Question> questions;
        private final List<Heard> heard = new ArrayList<>();

        Client(List<Question> questions) {
            this.questions = questions;
        }

        @Override protected void start() {
            for (int i = 0; i < questions.size(); i++) after(questions.get(i).at(), new Due(i));
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Due(int which)) send(NodeId.of(questions.get(which).node()), questions.get(which).said());
            else heard.add(new Heard(from, msg));
        }
    }

    /** Takes its questions from a queue that is filled during the run. Only a timer can wake a node, so it polls. */
    private static final class PollingClient extends Client {

        private record Poll() {}

        private static final Duration PERIOD = Duration.ofMillis(15);

        private final transient Queue<Question> queue;

        PollingClient(Queue<Question> queue) {
            super(List.of());
            this.queue = queue;
        }

        @Override protected void start() {
            after(PERIOD, new Poll());
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (!(msg instanceof Poll)) {
                super.receive(from, msg);
                return;
            }
            for (Question next = queue.poll(); next != null; next = queue.poll()) send(NodeId.of(next.node()), next.said());
            after(PERIOD, msg);
        }
    }

    /** Says what to ask now; the questions' own times do not count. */
    public interface Asker {
        List<Question> questions(boolean afterFaults);

        /** How often it asks after the last fault. */
        default Duration period() {
            return Duration.ofMillis(100);
        }

        /** Gets each of {@link Interview#answers} as it arrives, which lets a search end the run early. */
        default void hear(NodeId from, Object said) {}
    }

    /** Asks when a fault search cues it, and again and again after the last fault. */
    private static final class CuedClient extends Client {

        private record Again() {}

        private final transient Asker asker;

        CuedClient(Asker asker) {
            super(List.of());
            this.asker = asker;
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (!(msg instanceof Cue || msg instanceof Again)) {
                super.receive(from, msg);
                asker.hear(from, msg);
                return;
            }
            for (Question next : asker.questions(msg != Cue.REQUEST)) send(NodeId.of(next.node()), next.said());
            if (msg != Cue.REQUEST) after(asker.period(), new Again());
        }
    }

    private final int size;
    private final boolean isFromThePaper;
    private final Outcome<Node<?>> outcome;
    /** Null until they are asked for. */
    private List<Answer> answers;

    /** Runs {@code size} nodes and the client. */
    public Interview(Trial<? extends Node<?>> trial, int size, Settings settings, List<Question> questions) {
        this(trial, size, settings, () -> new Client(List.copyOf(questions)), null);
    }

    /**
     * The same, if faults and questions depend on what happens.
     *
     * @param queue   the client asks whatever is added to it within 15 ms; the questions' own times do not count
     * @param nemesis is called before every event, and returns whether the run is over
     */
    public Interview(Trial<? extends Node<?>> trial, int size, Settings settings, Queue<Question> queue, Predicate<Steering> nemesis) {
        this(trial, size, settings, () -> new PollingClient(queue), nemesis);
    }

    /** The same in a fault search, whose model must cue the client, node {@code size}. */
    public Interview(Trial<? extends Node<?>> trial, int size, Settings settings, Asker asker) {
        this(trial, size, settings, () -> new CuedClient(asker), null);
    }

    private Interview(Trial<? extends Node<?>> trial, int size, Settings settings, Supplier<Client> asker,
                      Predicate<Steering> nemesis) {
        this.size = size;
        isFromThePaper = trial.isFromThePaper();
        // One supplier for all: nodes that are made in one go are a group, and so the members.
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>(Collections.nCopies(size, trial.nodes()));
        nodes.add(asker);
        // Without a strict digest, only the messages that a check reads are written as text.
        outcome = trial.run(size, settings.withStrict(false), nodes, nemesis);
    }

    /** See {@link Trial#isFromThePaper}. */
    public boolean isFromThePaper() {
        return isFromThePaper;
    }

    public Trace trace() {
        return outcome.trace();
    }

    /** Whether the run was cut because its budget of events was used up. */
    public boolean isEndless() {
        return outcome.ending() == Outcome.Ending.BUDGET;
    }

    /** Whether every answer has its event. A node that logs very much can overflow the trace. */
    public boolean isFullyTraced() {
        long kept = LazyList.outline(trace().events()).stream().filter(e -> e.kind() == Kind.DELIVER && e.node().index() == size).count();
        return kept == ((Client) outcome.nodes().get(size)).heard.size();
    }

    /** All that the client has heard, in that order. */
    public List<Answer> answers() {
        if (answers != null) return answers;
        var all = new ArrayList<Answer>();
        List<Event> events = Find.all(trace(), e -> e.kind() == Kind.DELIVER && e.node().index() == size);
        List<Client.Heard> heard = ((Client) outcome.nodes().get(size)).heard;
        for (int i = 0; i < heard.size(); i++) {
            all.add(new Answer(heard.get(i).from(), heard.get(i).said(), i < events.size() ? events.get(i) : null));
        }
        answers = List.copyOf(all);
        return answers;
    }

    /** Whether the nodes said anything to each other. */
    public boolean isShared() {
        return !sent(Duration.ZERO).isEmpty();
    }

    /** How many messages each of the nodes sent to the others in this last part of the run, a second. */
    public double rate(Duration last) {
        return sent(Duration.ofNanos(outcome.end()).minus(last)).size() / (double) size / last.toSeconds();
    }

    /** What the nodes sent to each other from this time on. */
    public List<Event> sent(Duration since) {
        long from = since.toNanos();
        return Find.all(trace(), e -> e.kind() == Kind.SEND && e.time() >= from && e.from().index() < size && e.to().index() < size);
    }

    /** All nodes but this one, of so many. */
    public static List<Integer> others(int size, int one) {
        return IntStream.range(0, size).filter(i -> i != one).boxed().toList();
    }
}
