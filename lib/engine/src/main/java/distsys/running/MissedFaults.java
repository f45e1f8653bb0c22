package distsys.running;

import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.trace.Times;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The faults that had nothing to strike in any of some runs, because no node had their role or no
 * message their type. Runs may be added from any thread.
 */
public final class MissedFaults {

    /** By the time of a fault, the number of runs in which it found no node. */
    private final Map<Duration, Long> roles = new TreeMap<>();
    /** For each type of message that a fault names, whether a run with that fault has sent one. */
    private final Map<String, Boolean> types = new TreeMap<>();
    /** When faults struck in runs that failed. */
    private final Set<Duration> struckInFailures = new TreeSet<>();
    /** The runs that did not fail. */
    private long runs;

    /**
     * Takes in one run. One that has failed ended before its time, so it counts only for faults that
     * struck.
     *
     * @param missed      when faults by role found no node
     * @param mayHaveSent whether the run may have sent a message of this type
     */
    public synchronized MissedFaults add(Outcome<?> run, List<Fault> faults, Set<Duration> missed,
                                         Predicate<String> mayHaveSent) {
        boolean hasFailed = run.failure() != null;
        if (!hasFailed) {
            runs++;
            missed.forEach(at -> roles.merge(at, 1L, Long::sum));
        }
        for (Fault fault : faults) {
            if (fault.at().toNanos() > run.end()) continue;
            if (hasFailed && !missed.contains(fault.at())) struckInFailures.add(fault.at());
            String type = typeOf(fault);
            if (type == null || types.getOrDefault(type, false)) continue;
            boolean isSent = mayHaveSent.test(type);
            if (isSent || !hasFailed) types.put(type, isSent);
        }
        return this;
    }

    /** The verdict on the first such fault; empty if there is none. */
    public synchronized String doubt() {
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

    private static String typeOf(Fault fault) {
        return switch (fault) {
            case Fault.OnArrival some -> some.type();
            case Fault.Late late -> late.type();
            default -> null;
        };
    }
}
