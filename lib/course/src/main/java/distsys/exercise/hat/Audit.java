package distsys.exercise.hat;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.hat.AtomicServer;
import distsys.algo.hat.AtomicServer.Holds;
import distsys.algo.hat.AtomicServer.Put;
import distsys.algo.hat.AtomicServer.Read;
import distsys.algo.hat.Write;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** A script of writes and reads at a few servers. What n0 sends to n1 is held back until {@link #heal}. */
final class Audit {

    /** Long enough for all that one request causes. */
    private static final Duration STEP = Duration.ofMillis(40);

    private record Request(Duration at, int server, Object message, Write expected, String reason) {}

    private final int servers;
    private final List<Request> script = new ArrayList<>();
    private Duration next = Duration.ofMillis(1), healed = Duration.ofHours(1);

    Audit(int servers) {
        this.servers = servers;
    }

    Audit put(int server, Write write) {
        return add(new Request(next, server, new Put(write), null, ""));
    }

    /** {@code reason} is a fact of the script that makes {@code expected} the only right answer. */
    Audit read(int server, String key, int atLeast, Write expected, String reason) {
        return add(new Request(next, server, new Read(key, atLeast), expected, reason));
    }

    Audit heal() {
        healed = next;
        next = next.plus(STEP);
        return this;
    }

    private Audit add(Request request) {
        script.add(request);
        next = next.plus(STEP);
        return this;
    }

    void check(Trial<AtomicServer> trial) {
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>(Collections.nCopies(servers, trial.nodes()));
        nodes.add(() -> new Clerk(script));
        List<Fault> faults = healed.compareTo(STEP) < 0 ? List.of()
                : List.of(new Fault.Clog(Duration.ZERO, healed, List.of(0), List.of(1)));
        var outcome = trial.run(servers, trial.settings().withLatency(Distribution.constant(Duration.ofMillis(5)))
                .withFaults(faults).withUntil(next), nodes);
        var answers = ((Clerk) outcome.nodes().getLast()).answers.iterator();
        Trace trace = outcome.trace();
        for (Request request : script) {
            List<Event> replies = during(request, trace, Kind.SEND, "Holds");
            if (!(request.message instanceof Read read)) continue;
            String asked = "n" + request.server + " was asked for " + read.key() + ", with atLeast " + read.atLeast() + ". ";
            if (replies.size() != 1 || !answers.hasNext()) {
                List<Event> marked = replies.isEmpty() ? during(request, trace, Kind.DELIVER, "Read") : replies;
                throw broken("read-not-answered-exactly-once", "A read was not answered exactly once.",
                        asked + "read(…) must answer the reader before it returns.")
                        .expected("1 answer", replies.size()).in(trace, marked.toArray(Event[]::new));
            }
            Write got = answers.next().write();
            if (Objects.equals(got, request.expected)) continue;
            boolean early = got != null && (request.expected == null || got.transaction() > request.expected.transaction());
            Violation wrong = broken(early ? "write-shown-too-early" : "read-missed-write-due",
                    early ? "A write was shown too early." : "A read missed the write that was due.",
                    asked + request.reason).expected(words(request.expected), words(got)).upTo(trace, replies.getFirst());
            throw Pages.withArrivals(wrong, replies.getFirst(), NodeId.of(request.server), _ -> true);
        }
    }

    private static List<Event> during(Request request, Trace trace, Kind kind, String type) {
        long from = request.at.toNanos(), until = from + STEP.toNanos();
        return trace.ofKind(kind).stream().filter(e -> e.type().equals(type) && e.time() >= from && e.time() < until).toList();
    }

    private static String words(Write write) {
        return write == null ? "nothing (null)" : write.key() + " = " + write.value() + " from transaction " + write.transaction();
    }

    private static final class Clerk extends Node<Object> {
        private final transient List<Request> script;
        private final transient List<Holds> answers = new ArrayList<>();

        Clerk(List<Request> script) {
            this.script = script;
        }

        @Override protected void start() {
            for (int i = 0; i < script.size(); i++) after(script.get(i).at, i);
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Integer i) send(NodeId.of(script.get(i).server), script.get(i).message);
            else if (message instanceof Holds holds) answers.add(holds);
        }
    }
}
