package distsys.exercise.chain;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.chain.ChainServer;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One script, run on the learner's servers. Everything is read off the trace. */
final class ChainRun {

    final Script script;
    final Trace trace;
    /** By the number of the request: when its client sent it, and when the first reply arrived. */
    final Map<Integer, Event> asked = new TreeMap<>(), replied = new TreeMap<>();

    ChainRun(Trial<ChainServer> trial, Script script, Settings settings) {
        this.script = script;
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(script.servers, trial.nodes()));
        IntStream.range(0, 3).forEach(number -> nodes.add(() -> script.actor(number)));
        trace = trial.run(script.servers, settings.withFifo(true).withFaults(script.faults).withEvents(Settings.KEEP)
                .withUntil(Duration.ofMillis(script.quiet + Script.PATIENCE)), nodes).trace();
        if (trace.total() >= Settings.KEEP) {
            throw broken("servers-never-stop-sending", "The servers never stop sending.",
                    "The run was stopped at " + Times.text(trace.end()) + ". It begins like this.")
                    .beginning(trace, 60);
        }
        for (Event e : trace.events()) {
            if (!e.isMessage() || e.node() == null || e.node().index() <= script.servers) continue;
            if (e.kind() == Kind.SEND) asked.put(number(e, "request"), e);
            if (is(e, Kind.DELIVER, "Reply")) take(e);
        }
    }

    private void take(Event reply) {
        int request = number(reply, "request");
        if (!asked.containsKey(request) || !asked.get(request).from().equals(reply.to())) {
            throw broken("reply-gone-astray", "A reply has gone astray.", reply.from() + " sent " + reply.payload() + " to " + reply.to()
                    + ", which has made no request with that number.").upTo(trace, reply);
        }
        replied.putIfAbsent(request, reply);
    }

    /** Whether some server forwarded an update that it had received, or replied to its client. */
    boolean passesOnAnUpdate() {
        record Arrival(NodeId server, int request) {}
        var received = new HashSet<Arrival>();                      // only looked up, never iterated
        for (Event e : trace.events()) {
            if (is(e, Kind.DELIVER, "Update")) received.add(new Arrival(e.node(), number(e, "request")));
            boolean passesOn = is(e, Kind.SEND, "Update") || is(e, Kind.SEND, "Reply");
            if (passesOn && received.contains(new Arrival(e.node(), number(e, "request")))) return true;
        }
        return false;
    }

    static boolean is(Event e, Kind kind, String type) {
        return e.kind() == kind && e.type().equals(type);
    }

    /** A number in a message; 0 if a learner's own record of the same name has none. */
    static int number(Event e, String field) {
        return e.message().has(field) ? (int) e.message().number(field) : 0;
    }

    /** The crashes up to this time, as a sentence that begins with a space. */
    String crashesBy(long time) {
        String crashes = trace.ofKind(Kind.CRASH).stream().filter(e -> e.time() <= time)
                .map(e -> e.node() + " at " + Times.text(e.time())).collect(Collectors.joining(", "));
        return " The chain began as n0 to n" + (script.servers - 1) + (crashes.isEmpty() ? "." : "; crashed: " + crashes + ".");
    }
}
