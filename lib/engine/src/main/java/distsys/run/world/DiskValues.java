package distsys.run.world;

import distsys.trace.Canon;
import distsys.trace.copy.DeepCopy;
import distsys.trace.copy.JdkViews;
import java.util.Comparator;

/** What a disk keeps of a value that is written to it. */
public final class DiskValues {

    private DiskValues() {}

    /**
     * The value as it is now.
     *
     * @throws IllegalArgumentException if it cannot be copied faithfully. To share it instead would
     *                                  let changes survive a crash without being written
     */
    public static Object copy(String key, Object value) {
        return DeepCopy.of(value, part -> {
            throw new IllegalArgumentException("disk().write(\"" + key + "\", …) cannot copy the "
                    + name(part) + " in its value; " + advice(part));
        });
    }

    private static String name(Class<?> part) {
        if (part == Comparator.class) return "comparator";
        if (part == JdkViews.class) return "view of another collection";
        return part.isHidden() ? "lambda" : Canon.name(part);
    }

    private static String advice(Class<?> part) {
        if (part == Comparator.class) {
            return "use a comparator that reads only the elements it compares, or save a List";
        }
        if (part == JdkViews.class) return "save a copy, such as List.copyOf(log.subList(…))";
        return part.isRecord()
                ? "a record is copied by its constructor, which must leave its arguments unchanged"
                : "save records, numbers, strings and collections of those instead";
    }
}
