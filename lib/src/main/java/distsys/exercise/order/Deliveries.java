package distsys.exercise.order;

import distsys.algo.order.Agreement;
import distsys.algo.order.Orderer;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** A run of some servers that want texts delivered, of which one may crash; and what each has delivered. */
final class Deliveries {

    static final Duration END = Duration.ofSeconds(5);

    /** A server has delivered this text. */
    record Delivery(String text, Event event) {}

    final Trace trace;
    final List<NodeId> servers;
    /** The server that crashed, or null. */
    final NodeId crashed;
    final TreeMap<NodeId, List<Delivery>> deliveries = new TreeMap<>();
    /** What any server has wanted, even one that crashed afterwards. */
    final Set<String> wanted = new TreeSet<>();
    /** Whether the run was cut because the servers talk without end. */
    final boolean endless;

    private Deliveries(Outcome<Node<?>> outcome, int size, int crashes) {
        trace = outcome.trace();
        servers = trace.nodes().subList(0, size);
        crashed = crashes < 0 ? null : servers.get(crashes);
        endless = outcome.ending() == Outcome.Ending.BUDGET;
        for (Event e : trace.ofKind(Kind.LOG)) {
            String line = LogLine.of(e).text();
            if (line.startsWith(Orderer.WANTS)) wanted.add(line.substring(Orderer.WANTS.length()));
            if (!line.startsWith(Orderer.DELIVERS)) continue;
            deliveries.computeIfAbsent(e.node(), _ -> new ArrayList<>()).add(new Delivery(line.substring(Orderer.DELIVERS.length()), e));
        }
    }

    static Deliveries of(Trial<Orderer> trial) {
        return trial.once("run", () -> {
            Draws draws = trial.draws(1);
            List<Supplier<? extends Node<?>>> nodes = new ArrayList<>(Collections.nCopies(trial.size(), trial.nodes()));
            nodes.add(Agreement::new);
            int crashes = trial.size() > 2 && draws.nextInt(2) == 0 ? draws.nextInt(trial.size()) : -1;
            var settings = trial.settings().withUntil(END)
                    .withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(40)));
            if (crashes >= 0) {
                var faults = new ArrayList<Fault>(List.of(new Fault.Crash(Duration.ofMillis(5 + draws.nextInt(120)), null, crashes)));
                // The others hear of its texts only when no decision is still to come that would make them propose.
                if (draws.chance(0.4)) faults.add(new Fault.Late(Duration.ZERO, END, "Told", Duration.ofSeconds(1)));
                settings = settings.withFaults(faults);
            }
            return new Deliveries(trial.run(settings, nodes), trial.size(), crashes);
        });
    }

    /** What this server has delivered, in order. */
    List<String> of(NodeId server) {
        return deliveries.getOrDefault(server, List.of()).stream().map(Delivery::text).toList();
    }

    /** The servers that did not crash. */
    List<NodeId> alive() {
        return servers.stream().filter(server -> !server.equals(crashed)).toList();
    }
}
