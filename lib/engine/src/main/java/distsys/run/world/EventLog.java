package distsys.run.world;

import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.lazy.LazyList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A run's events, with their messages and timers as objects. Each is written as text when its event
 * is first read. In the outline, such an event may have an empty payload; all others are whole.
 */
public final class EventLog extends LazyList<Event> {

    private final List<Event> events = new ArrayList<>(256);
    private final List<Object> values = new ArrayList<>(256);
    private final List<Event> outline = Collections.unmodifiableList(events);

    /** @param value may be null. If it can change, the event must already have its text */
    void append(Event event, Object value) {
        events.add(event);
        values.add(value);
    }

    @Override public int size() {
        return events.size();
    }

    @Override public Event get(int index) {
        Event e = events.get(index);
        Object value = values.get(index);
        if (value == null || !e.payload().isEmpty()) return e;
        String text = e.cause() == Event.NONE ? text(value) : get((int) e.cause()).payload();
        var whole = e.withPayload(text);
        events.set(index, whole);
        return whole;
    }

    /** The run is over by now, so an accessor that throws can no longer fail it. */
    private static String text(Object value) {
        try {
            return Canon.text(value);
        } catch (RuntimeException unreadable) {
            return Canon.name(value.getClass()) + "(…)";
        }
    }

    @Override public List<Event> outline() {
        return outline;
    }

    /** The {@linkplain Event#type() type} of one of these events, if possible without its text. */
    public static String typeOf(List<Event> events, int index) {
        boolean isUnwritten = events instanceof EventLog log && log.values.get(index) != null
                && log.events.get(index).payload().isEmpty();
        return isUnwritten ? MessageTypes.of(((EventLog) events).values.get(index))
                : events.get(index).type();
    }

    /** The message, the timer's value or the log line of this event; null if it has none. */
    public Object value(int index) {
        return values.get(index);
    }
}
