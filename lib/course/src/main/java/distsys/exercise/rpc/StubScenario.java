package distsys.exercise.rpc;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.rpc.Stub;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * A run that a learner can watch: their stub in a server, and clients that retry.
 *
 * @param forgets   if false, {@code heard} stays 0 and {@link Stub#remembered} is never called, so it may still be unwritten
 * @param schedules for each client, when it first sends each of its requests, in milliseconds
 */
record StubScenario(boolean forgets, List<List<Integer>> schedules, List<Fault> faults) {

    private static final Duration LATENCY = Duration.ofMillis(10), TIMEOUT = Duration.ofMillis(50), END = Duration.ofSeconds(1);
    /** The work of the request with this number returns null. */
    private static final int RETURNS_NULL = 2;

    record Request(int number, int heard) {}

    record Response(int number, String result) {}

    record Send(int number) {}

    /** Throws a {@link Violation} at the first request that the stub handles wrongly. */
    void check(Trial<Stub> trial) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(() -> new Server(trial.make(), forgets));
        schedules.forEach(schedule -> nodes.add(() -> new Caller(schedule, forgets)));
        Settings settings = trial.settings().withLatency(Distribution.constant(LATENCY)).withFaults(faults).withUntil(END);
        Outcome<Node<?>> run = trial.run(1, settings, nodes);
        if (run.nodes().getFirst() instanceof Server server && server.mistake != null) {
            // The server logs one line for each request, up to the mistake. If a learner restarts it, only later ones have remarks.
            List<Event> lines = run.trace().ofKind(Kind.LOG);
            Violation found = server.mistake.upTo(run.trace(), lines.getLast());
            int first = lines.size() - server.remarks.size();
            for (int i = Math.max(0, first); i < lines.size(); i++) found = found.because(lines.get(i), server.remarks.get(i - first));
            throw found.because(lines.getLast(), "Expected " + found.expected() + ", got " + found.got() + ".");
        }
    }

    private static final class Server extends Node<Request> {
        private final Stub stub;
        private final transient boolean forgets;
        /** The first result of every request, by client and number. */
        private final transient Map<NodeId, TreeMap<Integer, String>> results = new TreeMap<>();
        private final transient Map<NodeId, Integer> heard = new TreeMap<>();
        /** For the story, what kind of copy each request was. */
        private final transient List<String> remarks = new ArrayList<>();
        private transient Violation mistake;
        private int workDone;

        Server(Stub stub, boolean forgets) {
            this.stub = stub;
            this.forgets = forgets;
        }

        @Override protected void receive(NodeId client, Request request) {
            if (mistake != null) return;        // so that the last line of the log marks it
            int number = request.number(), before = workDone;
            var known = results.computeIfAbsent(client, _ -> new TreeMap<>());
            boolean isLate = number <= heard.merge(client, request.heard(), Math::max), isNew = !isLate && !known.containsKey(number);
            if (isNew) known.put(number, result(number, workDone + 1));

            Object response = stub.handle(client.name(), number, request.heard(), new Supplier<>() {
                @Override public Object get() {
                    workDone++;
                    return result(number, workDone);
                }

                /** Reports quote the arguments of a call, and a lambda would show its address. */
                @Override public String toString() {
                    return "work";
                }
            });

            String name = "request " + number + " from " + client, expected = isLate ? null : known.get(number);
            String arrival = (isNew ? "R" + name.substring(1) : "A copy of " + name) + " arrives";
            String situation = arrival + (isNew ? " for the first time."
                    : isLate ? " late: an earlier heard has acknowledged its response." : " again.");
            int calls = workDone - before, due = isNew ? 1 : 0;
            log((calls > 0 ? "runs " : "skips ") + name);
            remarks.add((isNew ? "A new request." : isLate ? "A late copy: its client already has the response." : "A retry.")
                    + (request.heard() == 0 ? "" : " It acknowledges the responses up to " + request.heard() + "."));
            if (calls != due) {
                mistake = broken(calls > due ? "request-carried-out-twice" : "new-request-not-carried-out",
                        calls > due ? "A request is carried out twice." : "A new request is not carried out.",
                        situation + (number == RETURNS_NULL ? " Its work returns null." : ""))
                        .expected(Plural.of(due, "call") + " of work.get()", calls);
            } else if (!Objects.equals(expected, response)) {
                mistake = broken("response-wrong", "The response is wrong.", situation).expected(expected, response);
            } else if (forgets) {
                checkMemory(arrival + " with heard = " + request.heard() + ".");
            }
            if (mistake == null && !isLate) send(client, new Response(number, expected));
        }

        private void checkMemory(String situation) {
            int needed = heard.entrySet().stream().mapToInt(e -> results.get(e.getKey()).tailMap(e.getValue(), false).size()).sum();
            int remembered = stub.remembered();
            if (remembered == needed) return;
            mistake = broken(remembered > needed ? "too-much-remembered" : "remembered-too-small",
                    remembered > needed ? "Too much is remembered." : "remembered() is too small.",
                    situation)
                    .expected(Plural.of(needed, "response") + " that the clients can ask for again", remembered);
        }

        private static String result(int number, int serial) {
            return number == RETURNS_NULL ? null : "receipt " + serial;
        }
    }

    private static final class Caller extends Node<Object> {
        private final transient List<Integer> schedule;
        private final transient boolean acknowledges;
        private final Set<Integer> received = new TreeSet<>();

        Caller(List<Integer> schedule, boolean acknowledges) {
            this.schedule = schedule;
            this.acknowledges = acknowledges;
        }

        @Override protected void start() {
            for (int i = 0; i < schedule.size(); i++) after(Duration.ofMillis(schedule.get(i)), new Send(i + 1));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Send(int number)) {
                int heard = 0;
                while (acknowledges && received.contains(heard + 1)) heard++;
                send(members().getFirst(), new Request(number, heard));
                after(TIMEOUT, message);
            } else if (message instanceof Response response) {
                received.add(response.number());
                cancel(new Send(response.number()));
            }
        }
    }
}
