package distsys.run.search;

import distsys.run.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Sees a script's faults as a reader does, and changes their times. */
final class Outages {

    /** Faults of one move are closer together than this. */
    static final Duration TOGETHER = Duration.ofNanos(50_000);

    private Outages() {}

    /**
     * The faults in the order in which they begin. Both directions of a partition are one group,
     * and so are nodes that are down together.
     */
    static List<List<Fault>> of(List<Fault> faults) {
        var groups = new ArrayList<List<Fault>>();
        for (Fault fault : faults.stream().sorted(Comparator.comparing(Fault::at)).toList()) {
            if (groups.isEmpty() || !belongs(fault, groups.getLast())) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(fault);
        }
        return groups;
    }

    private static boolean belongs(Fault fault, List<Fault> group) {
        Fault first = group.getFirst();
        if (!areClose(first.at(), fault.at()) || !areClose(first.until(), fault.until())) {
            return false;
        }
        if (fault instanceof Fault.Crash) return first instanceof Fault.Crash;
        return group.size() == 1 && senders(fault) != null && senders(first) != null
                && senders(fault).equals(receivers(first))
                && receivers(fault).equals(senders(first));
    }

    static boolean areClose(Duration one, Duration other) {
        return one.minus(other).abs().compareTo(TOGETHER) < 0;
    }

    /** Null unless the fault blocks all messages in one direction. */
    static List<Integer> senders(Fault fault) {
        return fault instanceof Fault.Cut cut && cut.oneWay() ? cut.from()
                : fault instanceof Fault.Hold hold && hold.type() == null ? hold.from() : null;
    }

    static List<Integer> receivers(Fault fault) {
        return fault instanceof Fault.Cut cut ? cut.to() : ((Fault.Hold) fault).to();
    }

    static Fault during(Fault fault, Duration at, Duration until) {
        return switch (fault) {
            case Fault.Cut f -> new Fault.Cut(at, until, f.from(), f.to(), f.oneWay());
            case Fault.Drop f -> new Fault.Drop(at, until, f.from(), f.to(), f.type());
            case Fault.Hold f -> new Fault.Hold(at, until, f.from(), f.to(), f.type());
            case Fault.HoldFirst f -> new Fault.HoldFirst(at, until, f.from(), f.to(), f.type());
            case Fault.Repeat f -> new Fault.Repeat(at, until, f.from(), f.to(), f.type());
            case Fault.Crash f -> new Fault.Crash(at, until, f.node());
            case Fault.CrashInside f -> new Fault.CrashInside(at, until, f.node(), f.effects());
            case Fault.Pause f -> new Fault.Pause(at, until, f.node());
            case Fault.LateTimers f -> new Fault.LateTimers(at, until, f.nodes());
            default -> throw new IllegalArgumentException("not a fault of the search: " + fault);
        };
    }
}
