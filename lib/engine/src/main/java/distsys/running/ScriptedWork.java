package distsys.running;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Outcome;
import distsys.run.Script;
import distsys.run.search.FaultScript;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a cluster's scripts do when nothing fails. A search's runs end as soon as the goal is met,
 * which may be before a script has begun its work.
 *
 * @param calm a run without faults, until the scripts have ended
 */
public record ScriptedWork(Outcome<? extends Node<?>> calm, long seed) {

    /** For how long scripts are followed. */
    public static final Duration LONGEST = Duration.ofDays(1);

    /** A search's run without faults, whose goal counts only once that work has taken effect. */
    public FaultScript withoutFaults(Duration recovery) {
        return new FaultScript(seed, seed, List.of(), List.of(), List.of(),
                calm.end() + recovery.toNanos(), calm.trace().total());
    }

    /** @param waits by a script's index, how many of its waits must be over, unless it ends first */
    public record Backlog(SortedMap<Integer, Long> waits) {

        /** The index of the first script that has not got that far. */
        public OptionalInt firstIn(List<? extends Node<?>> nodes) {
            return waits.keySet().stream().mapToInt(index -> index)
                    .filter(index -> !Script.hasEnded(nodes.get(index)))
                    .filter(index -> !(nodes.get(index) instanceof Script script)
                            || script.waitsBegun() <= waits.get(index))
                    .findFirst();
        }
    }

    /** A living script must end if it does so without faults. Any other must finish its call. */
    public Backlog backlogIn(List<? extends Node<?>> nodes, FaultScript faults) {
        var waits = new TreeMap<Integer, Long>();
        for (int index = 0; index < nodes.size(); index++) {
            if (faults.dead().contains(index)) continue;
            if (Script.hasEnded(calm.nodes().get(index))) {
                waits.put(index, Long.MAX_VALUE);
            } else if (nodes.get(index) instanceof Script script && script.isCalling()) {
                waits.put(index, script.waitsBegun());
            }
        }
        return new Backlog(waits);
    }

    /**
     * Why the search has not tested some script; empty if it has.
     *
     * @param healed    when the last fault of any of its runs ended, in nanoseconds
     * @param isBounded whether the user has chosen the number of steps
     */
    public String doubt(long healed, boolean isBounded) {
        Trace trace = calm.trace().asFarAsKept();
        // A quiet cluster has no events while its scripts pause.
        long followed = calm.ending() == Outcome.Ending.TIME && !trace.isCutOff()
                ? LONGEST.toNanos() : trace.end();
        Map<NodeId, List<Event>> sends = trace.ofKind(Kind.SEND).stream()
                .collect(Collectors.groupingBy(Event::node));
        for (int index = 0; index < trace.nodes().size(); index++) {
            if (!(calm.nodes().get(index) instanceof Script script)) continue;
            NodeId id = trace.nodes().get(index);
            List<Event> own = sends.getOrDefault(id, List.of());
            // A script that loops never ends, but it keeps sending.
            boolean isBusy = !own.isEmpty() && own.getLast().time() > followed / 2;
            if (!Script.hasEnded(script) && !isBusy) {
                return "Cannot tell: " + id + " waits for longer than the search can follow, so"
                        + " the rest of its script was not tested; let it wait less.";
            }
            if (!Script.hasEnded(script) && !isBounded) {
                return "Cannot tell: " + id + " was still busy after " + Times.text(calm.end())
                        + ", so the rest of its script was not tested. Shorten it, or choose the"
                        + " search's length with .steps(n).";
            }
            var types = new HashSet<String>();
            for (Event send : own) {
                if (!types.add(send.type()) || send.time() <= healed) continue;
                return "Cannot tell: all faults had ended before " + id + " sent its first "
                        + send.type() + ", at " + Times.text(send.time()) + "; let it wait less.";
            }
        }
        return "";
    }
}
