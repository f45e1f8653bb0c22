package distsys.exercise.gossip;

import distsys.algo.gossip.Sync;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Forty nodes under test, of which one is told something: who calls whom, and how far it gets. */
final class Crowd {

    static final int NODES = 40;

    /** A round is a second. By random calls the news needs 5 or 6 of them, and 8 at most in 10,000 trials. */
    static final int ROUNDS = 12;

    private final Interview interview;

    /** A client tells one node, and asks all of them in the end. */
    private Crowd(Trial<Node<?>> trial) {
        var questions = new ArrayList<Question>();
        questions.add(new Question(Duration.ZERO, 0, new Sync.Write("k", "v")));
        for (int i = 0; i < NODES; i++) questions.add(new Question(Duration.ofSeconds(ROUNDS).plusMillis(500), i, new Sync.Read("k")));
        interview = new Interview(trial, NODES, trial.settings().withUntil(Duration.ofSeconds(ROUNDS + 1)), questions);
    }

    static Crowd of(Trial<Node<?>> trial) {
        return trial.once(Crowd.class, () -> new Crowd(trial));
    }

    Trace trace() {
        return interview.trace();
    }

    boolean isEndless() {
        return interview.isEndless();
    }

    /** How many nodes had the news in the end. The write was answered with it, too. */
    int know() {
        return (int) interview.answers().stream().filter(a -> a.said().equals(new Sync.Answer("v"))).count() - 1;
    }

    /** By second in which more than half of all nodes called the same one: the call that made it more than half. */
    SortedMap<Long, Event> rushes() {
        return crowded(Event::to, Event::node);
    }

    /** By second in which one node called more than half of all: the call that made it more than half. */
    SortedMap<Long, Event> criers() {
        return crowded(Event::node, Event::to);
    }

    private SortedMap<Long, Event> crowded(Function<Event, NodeId> one, Function<Event, NodeId> many) {
        var met = new TreeMap<Long, TreeMap<NodeId, TreeSet<NodeId>>>();
        var crowded = new TreeMap<Long, Event>();
        for (Event e : trace().ofKind(Kind.SEND)) {
            if (!e.type().equals("Digest")) continue;
            long second = e.time() / 1_000_000_000L;
            var others = met.computeIfAbsent(second, _ -> new TreeMap<>()).computeIfAbsent(one.apply(e), _ -> new TreeSet<>());
            if (others.add(many.apply(e)) && others.size() > NODES / 2) crowded.putIfAbsent(second, e);
        }
        return crowded;
    }
}
