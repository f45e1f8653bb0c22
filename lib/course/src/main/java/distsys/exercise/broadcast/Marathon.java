package distsys.exercise.broadcast;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.broadcast.Talk.Answer;
import distsys.algo.broadcast.Talk.Broadcast;
import distsys.algo.broadcast.Talk.BroadcastOk;
import distsys.algo.broadcast.Talk.Read;
import distsys.algo.broadcast.Talk.ReadOk;
import distsys.algo.broadcast.Talk.Request;
import distsys.algo.broadcast.Talk.Topology;
import distsys.algo.broadcast.Talk.TopologyOk;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.ClientNode;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A long life of one keeper, in rounds: many values, many crashes, long pauses. The client judges each response as it arrives.
 */
final class Marathon {

    /** @param mustAnswer false if a crash may come in between */
    private record Round(Duration at, List<Request> requests, boolean mustAnswer) {}

    /** One of the stories about a wrong read. */
    private interface Telling {
        Violation tell(KeeperStory story, Violation found, int value, Event read);
    }

    /** A node that collects values before it syncs has this long to respond. */
    private static final Duration ROUND = Duration.ofSeconds(3);
    private static final Duration HOP = Duration.ofMillis(1), PAUSE = Duration.ofDays(2);
    /** One life gets more values than a buffer of 1,024 holds. */
    private static final int MANY = 1_030;
    /** More than a byte can count. */
    private static final int SOME = 130;
    private static final int EVENTS = 30_000;

    private final List<Round> rounds = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private Duration time = ROUND;
    private int number, values;

    private Marathon() {
        read();
        topology();
    }

    /** More than a thousand values in one life, and crashes before and after it. */
    static void manyValues(Trial<Node<?>> trial) {
        var run = new Marathon();
        run.crash().read().add(1).crash().crash().read().topology().again().read();
        run.add(MANY).again().read().crash().read().again();
        for (int i = 0; i < 4; i++) run.addAndCrash().read();
        run.pause().again().read().crash().read().run(trial);
    }

    /** One value at a time, with crashes between them and inside the handlers: a log is compacted at a certain length. */
    static void manyCrashes(Trial<Node<?>> trial) {
        var run = new Marathon();
        Draws draws = trial.draws(5);
        double often = draws.pick(List.of(0.05, 1.0));
        int effects = draws.nextInt(4);
        for (int i = 0; i < SOME; i++) {
            if (effects > 0) run.addAndCrashInside(effects).repeatLast();
            else run.add(1);
            if (draws.chance(often)) run.crash();
            if (draws.chance(often / 8)) run.crashWhileStarting(draws.nextInt(3));
            if (draws.chance(0.1)) run.read();
        }
        run.crash().read().run(trial);
    }

    private Marathon round(List<Request> requests, boolean mustAnswer) {
        rounds.add(new Round(time, requests, mustAnswer));
        time = time.plus(ROUND);
        return this;
    }

    private List<Request> broadcasts(int from, int to) {
        var requests = new ArrayList<Request>();
        for (int i = from; i < to; i++) requests.add(new Broadcast(++number, Values.nth(i)));
        values = Math.max(values, to);
        return requests;
    }

    private Marathon add(int count) {
        return round(broadcasts(values, values + count), true);
    }

    /** The oldest value, once more. */
    private Marathon again() {
        return round(broadcasts(0, 1), true);
    }

    private Marathon repeatLast() {
        return round(broadcasts(values - 1, values), true);
    }

    private Marathon read() {
        return round(List.of(new Read(++number)), true);
    }

    private Marathon topology() {
        return round(List.of(new Topology(++number, Map.of(NodeId.of(0), List.of()))), true);
    }

    /** By then a client's numbers have outgrown a {@code short}. */
    private Marathon pause() {
        time = time.plus(PAUSE);
        number += 70_000;
        return this;
    }

    private Marathon crash() {
        crashAt(time);
        time = time.plus(HOP.multipliedBy(10));
        return this;
    }

    private void crashAt(Duration at) {
        faults.add(new Fault.Crash(at, at.plus(HOP), 0));
    }

    /** The crash comes just after the acknowledgement, unless the node takes its time. */
    private Marathon addAndCrash() {
        crashAt(time.plus(HOP.multipliedBy(3)));
        return round(broadcasts(values, values + 1), false);
    }

    private Marathon addAndCrashInside(int effects) {
        faults.add(new Fault.CrashInside(time, time.plus(ROUND.dividedBy(2)), 0, effects));
        return round(broadcasts(values, values + 1), false);
    }

    private Marathon crashWhileStarting(int effects) {
        faults.add(new Fault.CrashInside(time.plus(HOP.dividedBy(2)), time.plus(HOP.multipliedBy(5)), 0, effects));
        return crash();
    }

    private void run(Trial<Node<?>> trial) {
        round(List.of(), true);                                          // it sees to it that the last request was answered
        Settings settings = trial.settings().withKeep(Settings.KEEP, false).withChanging(true).withFaults(faults).withEvents(EVENTS)
                .withLatency(Distribution.constant(HOP)).withUntil(time);
        var client = new ArrayList<Client>();
        Trace trace = trial.run(1, settings, List.<Supplier<? extends Node<?>>>of(trial.nodes(), () -> {
            client.add(new Client(rounds));
            return client.getLast();
        })).trace();
        if (client.getLast().wrong != null) throw client.getLast().wrong.apply(trace);
    }

    private static final class Client extends Node<Object> implements ClientNode {

        private record Begin(int round) {}

        private final List<Round> rounds;
        private final Map<Integer, Request> open = new HashMap<>();
        private final Set<Integer> sent = new HashSet<>(), safe = new LinkedHashSet<>();
        /** Makes the first violation once the run is over, since its story needs the trace. */
        private Function<Trace, Violation> wrong;

        Client(List<Round> rounds) {
            this.rounds = rounds;
        }

        @Override protected void start() {
            after(rounds.getFirst().at(), new Begin(0));
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (wrong != null) return;
            if (msg instanceof Begin(int round)) begin(round);
            else if (msg instanceof Answer answer) heard(answer);
        }

        private void begin(int round) {
            if (!open.isEmpty() && rounds.get(round - 1).mustAnswer()) {
                failRequest(open.get(new TreeSet<>(open.keySet()).first()));
                return;
            }
            open.clear();
            for (Request request : rounds.get(round).requests()) {
                if (request instanceof Broadcast(_, int value)) sent.add(value);
                open.put(numberOf(request), request);
                send(NodeId.of(0), request);
            }
            if (round + 1 < rounds.size()) after(rounds.get(round + 1).at().minus(rounds.get(round).at()), new Begin(round + 1));
        }

        private static int numberOf(Request request) {
            return switch (request) {
                case Broadcast(int number, _) -> number;
                case Read(int number) -> number;
                case Topology(int number, _) -> number;
            };
        }

        private void heard(Answer answer) {
            Request request = open.get(answer.inReplyTo());
            if (request instanceof Broadcast(_, int value) && answer instanceof BroadcastOk) safe.add(value);
            else if (request instanceof Read && answer instanceof ReadOk(_, var list)) judge(Keeping.numbers(list));
            else if (!(request instanceof Topology && answer instanceof TopologyOk)) return;
            open.remove(answer.inReplyTo());
        }

        /** A read has a round to itself, so nothing is acknowledged while it is open. */
        private void judge(List<Integer> read) {
            var once = new HashSet<Integer>();
            for (int value : read) {
                if (!once.add(value)) {
                    failRead(violation("long-run-value-twice", "In a long run, a value is there twice.",
                            "A read contains " + value + " twice.")
                            .expected("each value once", value + " twice"), value, KeeperStory::twice);
                }
                if (!sent.contains(value)) {
                    failRead(violation("long-run-value-made-up", "In a long run, a value is made up.", "No client has sent " + value + ".")
                            .expected("values that were sent", value), value, KeeperStory::madeUp);
                }
            }
            for (int value : safe) {
                if (once.contains(value)) continue;
                String others = read.isEmpty() ? "nothing" : Plural.of(read.size(), "other value");
                failRead(violation("long-run-value-gone", "In a long run, a value is gone.", "The acknowledged value " + value
                        + " is missing from a read, which returns " + others + ".")
                        .expected(value + " among the values", others), value, KeeperStory::gone);
            }
        }

        private void failRequest(Request request) {
            String text = Canon.text(request);
            Violation found = violation("long-run-request-not-answered", "In a long run, a request is not answered.",
                    text + " gets no response, although your node is running and no message is lost.")
                    .expected("a response with its number", "none");
            wrong = trace -> {
                Event asked = Events.of(trace).ofKind(Kind.SEND).where(e -> e.payload().equals(text)).first();
                return asked == null ? found : new KeeperStory(trace).unanswered(found, asked);
            };
        }

        private void failRead(Violation found, int value, Telling telling) {
            if (wrong != null) return;
            long sentAt = now().minus(HOP).toNanos();
            wrong = trace -> {
                Event read = Events.of(trace).sent("ReadOk").where(e -> e.time() == sentAt).last();
                return read == null ? found : telling.tell(new KeeperStory(trace), found, value, read);
            };
        }

        private Violation violation(String id, String headline, String detail) {
            return broken(id, headline, "By " + Times.text(now().toNanos()) + ", your node has acknowledged "
                    + Plural.of(safe.size(), "value") + " in a run with crashes. " + detail);
        }
    }
}
