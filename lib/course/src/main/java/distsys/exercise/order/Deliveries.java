package distsys.exercise.order;

import distsys.algo.order.Orderer;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Outcome;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A run of some servers that want texts delivered, of which some may crash; and what each has delivered. */
final class Deliveries {

    /** A server has delivered this text. */
    record Delivery(String text, Event event) {}

    /** A server has heard which text has this place. */
    record Decision(int place, String text, Event event) {}

    final Trace trace;
    final List<NodeId> servers;
    final Set<NodeId> crashed = new TreeSet<>();
    final TreeMap<NodeId, List<Delivery>> deliveries = new TreeMap<>();
    /** What any server has wanted, even one that crashed afterwards. */
    final Set<String> wanted = new TreeSet<>();
    /** Whether the run was cut because the servers talk without end. */
    final boolean endless;

    /** Whether the run was stopped or its trace was cut off, so that a text may only seem to be missing. */
    final boolean partial;
    /** A sentence about what is special in this run, with a space before it; empty if nothing is. */
    final String setting;

    Deliveries(Outcome<Node<?>> outcome, String setting) {
        this.setting = setting;
        trace = outcome.trace();
        servers = trace.nodes().subList(0, trace.nodes().size() - 1);
        endless = outcome.ending() == Outcome.Ending.BUDGET;
        partial = endless || trace.isCutOff();
        for (Event e : trace.ofKind(Kind.CRASH)) crashed.add(e.node());
        for (Event e : trace.ofKind(Kind.LOG)) {
            String line = LogLine.of(e).text();
            if (line.startsWith(Orderer.WANTS)) wanted.add(line.substring(Orderer.WANTS.length()));
            if (!line.startsWith(Orderer.DELIVERS)) continue;
            deliveries.computeIfAbsent(e.node(), _ -> new ArrayList<>()).add(new Delivery(line.substring(Orderer.DELIVERS.length()), e));
        }
    }

    /** What this server has delivered, in order. */
    List<String> of(NodeId server) {
        return deliveries.getOrDefault(server, List.of()).stream().map(Delivery::text).toList();
    }

    /** The servers that did not crash. */
    List<NodeId> alive() {
        return servers.stream().filter(server -> !crashed.contains(server)).toList();
    }

    /** The decisions that this server has heard, from place 1 up to the first place that it lacks, in the order of their arrival. */
    List<Decision> decisions(NodeId server) {
        List<Decision> heard = trace.ofKind(Kind.DELIVER).stream().filter(e -> e.node().equals(server) && e.type().equals("Decided"))
                .map(e -> new Decision((int) e.message().number("place"), e.message().text("text"), e)).toList();
        Set<Integer> places = heard.stream().map(Decision::place).collect(Collectors.toSet());
        int gap = IntStream.iterate(1, place -> place + 1).filter(place -> !places.contains(place)).findFirst().orElseThrow();
        return heard.stream().filter(decision -> decision.place() < gap).toList();
    }
}
