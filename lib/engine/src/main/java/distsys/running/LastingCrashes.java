package distsys.running;

import distsys.run.Fault;
import distsys.run.MessageName;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Adds changes to a run's faults, so that a crash without a restart lasts. The simulator restarts
 * a node whenever any of its crashes ends, so the restarts that were planned before have to go.
 */
public final class LastingCrashes {

    private LastingCrashes() {}

    /**
     * Returns the plan followed by the changes. Each fault keeps its place, on which its random
     * draws depend. A change that comes after a lasting crash can still restart the node.
     *
     * @param traceOf runs a plan; only needed to find the time of a crash at a message
     */
    public static List<Fault> extend(
            List<Fault> plan, List<Fault> changes, Function<List<Fault>, Trace> traceOf) {
        var all = new ArrayList<>(plan);
        for (Fault change : changes) {
            if (change instanceof Fault.Crash crash && crash.until() == null) {
                keepDown(all, crash.node(), () -> Optional.of(crash.at()));
            } else if (change instanceof Fault.CrashAtSend crash && crash.downFor() == null) {
                MessageName message = crash.message();
                keepDown(all, message.from(), () -> sentAt(message, traceOf.apply(all)));
            }
            all.add(change);
        }
        return all;
    }

    private static void keepDown(List<Fault> plan, int node, Supplier<Optional<Duration>> since) {
        if (plan.stream().noneMatch(fault -> restarts(fault, node))) return;
        since.get().ifPresent(time -> plan.replaceAll(fault ->
                restarts(fault, node) && fault.until().compareTo(time) > 0
                        ? withoutRestart(fault) : fault));
    }

    private static boolean restarts(Fault fault, int node) {
        return (fault instanceof Fault.Crash || fault instanceof Fault.CrashInside)
                && fault.until() != null && fault.nodes().contains(node);
    }

    private static Fault withoutRestart(Fault crash) {
        return crash instanceof Fault.CrashInside inside
                ? new Fault.CrashInside(inside.at(), null, inside.node(), inside.effects())
                : new Fault.Crash(crash.at(), null, crash.nodes().getFirst());
    }

    private static Optional<Duration> sentAt(MessageName message, Trace trace) {
        return MessageName.allOf(trace).entrySet().stream()
                .filter(sent -> sent.getValue().equals(message))
                .map(sent -> Duration.ofNanos(trace.event(sent.getKey()).time()))
                .findFirst();
    }
}
