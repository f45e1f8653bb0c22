package distsys;

import distsys.run.Fault;
import distsys.trace.Times;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The faults that had nothing to strike in any of some runs, because no node had their role or no
 * message their type. Runs may be added from any thread.
 */
final class MissedFaults {

    /** By the time of a fault, the number of runs in which it found no node. */
    private final Map<Duration, Long> roles = new TreeMap<>();
    /** For each type of message that a fault names, whether a run with that fault has sent one. */
    private final Map<String, Boolean> types = new TreeMap<>();
    /** When faults struck in runs that failed. */
    private final Set<Duration> struckInFailures = new TreeSet<>();
    /** The runs that did not fail. */
    private long runs;

    /** A run that has failed ended before its time, so it counts only for faults that struck. */
    synchronized MissedFaults add(Run<?> run) {
        Set<Duration> missed = new TreeSet<>(run.missedRoles());
        if (!run.failed()) {
            runs++;
            missed.forEach(at -> roles.merge(at, 1L, Long::sum));
        }
        for (Fault fault : run.faults()) {
            if (fault.at().toNanos() > run.end()) continue;
            if (run.failed() && !missed.contains(fault.at())) struckInFailures.add(fault.at());
            String type = typeOf(fault);
            if (type == null || types.getOrDefault(type, false)) continue;
            boolean isSent = !run.countsAllSends() || run.sent(type) > 0;
            if (isSent || !run.failed()) types.put(type, isSent);
        }
        return this;
    }

    /** The verdict on the first such fault; empty if there is none. */
    synchronized String doubt() {
        for (var role : roles.entrySet()) {
            if (role.getValue() < runs || struckInFailures.contains(role.getKey())) continue;
            return "Cannot tell: the fault at " + Times.text(role.getKey())
                    + " never struck, because no running node had its role then.";
        }
        for (var type : types.entrySet()) {
            if (type.getValue()) continue;
            return "Cannot tell: a fault never struck, because no message of its type \""
                    + type.getKey() + "\" was sent.";
        }
        return "";
    }

    void throwIfAny() {
        if (!doubt().isEmpty()) throw new Run.NodeFailure(doubt(), null);
    }

    private static String typeOf(Fault fault) {
        return switch (fault) {
            case Fault.OnArrival some -> some.type();
            case Fault.Late late -> late.type();
            default -> null;
        };
    }
}
