package distsys.exercise.mapreduce;

import distsys.model.NodeId;
import distsys.trace.Event;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a master can know about its workers from their messages. Between a missed heartbeat and a
 * timeout that is long overdue, it may believe either: scripted runs check the exact 20 seconds.
 */
final class Contact {

    /** In nanoseconds. */
    private static final long MISSED = 6_000_000_000L, OVERDUE = 26_000_000_000L;

    private final Map<NodeId, List<Event>> heard;

    /** @param messages all that the master heard from workers, in order */
    Contact(List<Event> messages) {
        heard = messages.stream().collect(Collectors.groupingBy(Event::from));
    }

    /** Whether the worker neither restarted nor missed a heartbeat between these events. */
    boolean isUnbroken(NodeId worker, Event from, Event to) {
        long beat = 0;
        for (Event e : of(worker)) {
            if (e.seq() > to.seq()) break;
            if (!isHeartbeat(e)) continue;
            boolean breaks = e.type().equals("Started") || e.time() - beat > MISSED;
            if (breaks && e.seq() > from.seq()) return false;
            beat = e.time();
        }
        return to.time() - beat <= MISSED;
    }

    /** Whether the worker that got this task was certainly still running it at a later event. */
    boolean isRunning(Event given, Event at) {
        return isUnbroken(given.to(), given, at) && of(given.to()).stream()
                .noneMatch(e -> !isHeartbeat(e) && given.seq() < e.seq() && e.seq() < at.seq());
    }

    /**
     * The worker's {@code Started}, or its last message before a timeout, if the master must have
     * forgotten it between these events; otherwise null.
     */
    Event loss(NodeId worker, Event from, Event to) {
        Event last = null;
        for (Event e : of(worker)) {
            if (e.seq() < from.seq()) continue;
            if (e.seq() > to.seq()) break;
            if (isTimedOut(last, e)) return last;
            if (e.type().equals("Started")) return e;
            last = e;
        }
        return isTimedOut(last, to) ? last : null;
    }

    /** Whether the master must consider the worker dead at this event. */
    boolean isDead(NodeId worker, Event at) {
        return isTimedOut(last(worker, at.time()), at);
    }

    /** Whether the master had heard from the worker by this time, so that a silence times out. */
    boolean isKnown(NodeId worker, long time) {
        return last(worker, time) != null;
    }

    private Event last(NodeId worker, long by) {
        return of(worker).reversed().stream().filter(e -> e.time() <= by).findFirst().orElse(null);
    }

    private List<Event> of(NodeId worker) {
        return heard.getOrDefault(worker, List.of());
    }

    private static boolean isTimedOut(Event last, Event at) {
        return last != null && at.time() - last.time() >= OVERDUE;
    }

    private static boolean isHeartbeat(Event e) {
        return e.type().equals("Alive") || e.type().equals("Started");
    }
}
