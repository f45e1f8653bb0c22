package distsys.exercise.failover;

import static java.util.stream.Collectors.groupingBy;

import distsys.exercise.Find;
import distsys.see.Shown;
import distsys.see.StateTimeline;
import distsys.see.view.Description.Mark;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The lesson's timeline of roles and epochs, from the silence before the latest failover up to the failure. */
final class RolesPicture {

    /** The margins, in nanoseconds: enough for the silence, and for the label of a new primary. */
    private static final long BEFORE = 400_000_000, AFTER = 150_000_000;

    private RolesPicture() {}

    /** @param marks not empty; the last is the failure */
    static Shown of(Trace trace, List<Mark> marks) {
        long end = trace.events().stream().filter(e -> marks.stream().anyMatch(mark -> mark.event().test(e)))
                .mapToLong(Event::time).max().orElse(trace.end());
        List<Event> orders = trace.events().stream().filter(e -> e.time() <= end && isOrder(e)).toList();
        int epoch = orders.stream().mapToInt(Service::epoch).max().orElse(1);
        long begun = orders.stream().filter(e -> Service.epoch(e) == epoch).mapToLong(Event::time).findFirst().orElse(0);
        Map<Long, String> labels = labels(orders);
        return StateTimeline.of(trace, List.of()).rows("n0", "n1", "n2", "n3")
                .title("Each server's role and epoch").subtitle("n0 is your controller; replies and heartbeats are left out")
                .states("{primary?primary:backup} {followed?in} epoch {epoch}").tone("work", "primary").tone("down", "backup")
                .messages(e -> labels.getOrDefault(e.seq(), ""))
                .between(Duration.ofNanos(Math.max(0, begun - BEFORE)), Duration.ofNanos(end + AFTER))
                .violation(marks.getLast().event(), label(trace, marks.getLast()));
    }

    /** A fence that is still on its way has no arrow. */
    private static String label(Trace trace, Mark failure) {
        Event fence = Find.first(trace, failure.event().and(e -> e.kind() == Kind.SEND && e.type().equals("Fence")));
        return (fence == null ? "" : "n0 sends fence " + Service.epoch(fence) + ". ") + failure.label();
    }

    private static boolean isOrder(Event e) {
        return (e.kind() == Kind.DELIVER || e.kind() == Kind.DROP) && List.of("Fence", "Promote").contains(e.type());
    }

    /** By the number of an event. A fence is repeated twenty times a second, so equal ones share the first one's arrow. */
    private static Map<Long, String> labels(List<Event> orders) {
        var labels = new HashMap<Long, String>();
        for (List<Event> equal : orders.stream().collect(groupingBy(e -> List.of(e.kind(), e.to(), e.payload()))).values()) {
            Event first = equal.getFirst();
            String words = first.type().equals("Fence") ? "fence " + Service.epoch(first) : "promote";
            labels.put(first.seq(), words + (equal.size() > 1 ? " (" + equal.size() + " times)" : ""));
        }
        return labels;
    }
}
