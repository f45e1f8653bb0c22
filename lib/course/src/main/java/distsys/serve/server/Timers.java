package distsys.serve.server;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/** A node's timers, named by their values. Each operation takes logarithmic time. */
final class Timers {

    private record Timer(long due, long order, Object message) implements Comparable<Timer> {
        @Override public int compareTo(Timer other) {
            return due == other.due ? Long.compare(order, other.order) : Long.compare(due, other.due);
        }
    }

    private final Map<Object, Timer> byMessage = new HashMap<>();
    private final TreeSet<Timer> byTime = new TreeSet<>();
    private long count;

    void set(Object message, long due) {
        cancel(message);
        var timer = new Timer(due, count++, message);
        byMessage.put(message, timer);
        byTime.add(timer);
    }

    void cancel(Object message) {
        Timer timer = byMessage.remove(message);
        if (timer != null) byTime.remove(timer);
    }

    /** {@code Long.MAX_VALUE} if none is set. */
    long nextDue() {
        return byTime.isEmpty() ? Long.MAX_VALUE : byTime.first().due();
    }

    Object removeFirst() {
        Object message = byTime.removeFirst().message();
        byMessage.remove(message);
        return message;
    }

    int size() {
        return byTime.size();
    }
}
