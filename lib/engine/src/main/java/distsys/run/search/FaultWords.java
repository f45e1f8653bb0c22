package distsys.run.search;

import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.world.MessageTypes;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Tells the faults of a {@link FaultScript} in words. */
public final class FaultWords {

    private final List<NodeId> ids;

    private FaultWords(List<NodeId> ids) {
        this.ids = ids;
    }

    /**
     * A sentence for each fault, in order. Those that happen together count as one.
     *
     * @param end faults that begin after this many nanoseconds are left out
     */
    public static List<String> of(FaultScript script, long end, List<NodeId> ids) {
        var words = new FaultWords(ids);
        List<Fault> begun = script.faults().stream().filter(f -> f.at().toNanos() <= end).toList();
        var all = new ArrayList<>(Outages.of(begun).stream().map(words::sentence).toList());
        if (script.dead().isEmpty() || script.healed() > end) return all;
        all.add("At " + time(Duration.ofNanos(script.healed())) + ", " + words.names(script.dead())
                + " crashed for good.");
        return all;
    }

    private String sentence(List<Fault> together) {
        Fault fault = together.getFirst();
        String at = time(fault.at()), until = time(fault.until());
        String span = at.equals(until) ? "At " + at + ", " : "From " + at + " to " + until + ", ";
        if (together.size() == 2 && Outages.senders(fault) != null) {
            return span + partition(together);
        }
        return switch (fault) {
            case Fault.Cut f -> span + names(f.from())
                    + (f.oneWay() ? " could not send to " : " could not talk to ") + names(f.to());
            case Fault.Drop f -> span + messages(f) + " were lost";
            case Fault.Hold f -> span + messages(f) + " were held back";
            case Fault.HoldFirst f -> "After " + at + ", the first of the " + messages(f)
                    + " was held back until " + until;
            case Fault.Repeat f -> "At " + until + ", " + messages(f) + " since " + at
                    + " arrived again";
            case Fault.Crash _ -> span + names(crashed(together))
                    + (at.equals(until) ? " crashed and restarted"
                    : crashed(together).size() == 1 ? " was down" : " were down");
            case Fault.CrashInside f -> "After " + at + ", " + ids.get(f.node())
                    + " crashed in the middle of a handler. It restarted at " + until;
            case Fault.Pause f -> span + ids.get(f.node()) + " was paused";
            case Fault.LateTimers f -> span + (f.nodes().size() == ids.size() ? "no timer fired"
                    : "the timers of " + names(f.nodes()) + " were late");
            default -> throw new IllegalArgumentException("not a fault of the search: " + fault);
        } + ".";
    }

    private static List<Integer> crashed(List<Fault> crashes) {
        return crashes.stream().flatMap(crash -> crash.nodes().stream()).distinct().toList();
    }

    /** Of two directions, at least one holds its messages. */
    private String partition(List<Fault> directions) {
        List<Fault> holds = directions.stream().filter(Fault.Hold.class::isInstance).toList();
        Fault first = directions.getFirst();
        String held = holds.size() == 1
                ? "The messages of " + names(Outages.senders(holds.getFirst()))
                : "Their messages";
        return names(Outages.senders(first)) + " could not talk to "
                + names(Outages.receivers(first))
                + "." + (holds.isEmpty() ? "" : " " + held + " arrived afterwards.");
    }

    private String messages(Fault.OnArrival fault) {
        boolean isNamed = fault.type() != null && !fault.type().equals(MessageTypes.PLAIN);
        return (isNamed ? fault.type() + " " : "") + "messages from " + names(fault.from()) + " to "
                + names(fault.to());
    }

    private String names(List<Integer> nodes) {
        List<String> names = nodes.stream().map(node -> ids.get(node).name()).toList();
        int last = names.size() - 1;
        return last == 0 ? names.getFirst()
                : String.join(", ", names.subList(0, last)) + " and " + names.getLast();
    }

    /** To the millisecond. */
    public static String time(Duration time) {
        return Times.text(Math.round(time.toNanos() / 1e6) * 1_000_000);
    }
}
