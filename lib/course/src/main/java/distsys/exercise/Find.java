package distsys.exercise;

import distsys.trace.Event;
import distsys.trace.Trace;
import distsys.trace.lazy.LazyList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Searches for the events of a failure's story, in linear time. Each returns null if nothing matches, which
 * {@link distsys.judge.grade.Violation#because} ignores.
 */
public final class Find {

    private Find() {}

    public static <T> T first(List<T> all, Predicate<? super T> test) {
        return all.stream().filter(test).findFirst().orElse(null);
    }

    public static Event first(Trace trace, Predicate<Event> test) {
        return first(trace.events(), test);
    }

    /** All that pass a test, which must not look at their messages. That is much faster for a run whose text is not written yet. */
    public static List<Event> all(Trace trace, Predicate<Event> test) {
        List<Event> outline = LazyList.outline(trace.events());
        var found = new ArrayList<Event>();
        for (int i = 0; i < outline.size(); i++) if (test.test(outline.get(i))) found.add(trace.events().get(i));
        return found;
    }

    public static <T> T last(List<T> all, Predicate<? super T> test) {
        return first(all.reversed(), test);
    }

    public static Event last(Trace trace, Predicate<Event> test) {
        return last(trace.events(), test);
    }
}
