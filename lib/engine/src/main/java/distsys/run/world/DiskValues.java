package distsys.run.world;

import distsys.run.Prints;
import distsys.trace.Canon;
import distsys.trace.copy.DeepCopy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What a disk keeps of a value that is written to it. */
public final class DiskValues {

    /** By the class of a written value, the classes of its parts that have had their warning. A redefined class gets it again. */
    private static final ClassValue<Set<String>> WARNED = new ClassValue<>() {
        @Override protected Set<String> computeValue(Class<?> type) {
            return ConcurrentHashMap.newKeySet();
        }
    };

    private DiskValues() {}

    /** The value as it is now. If it cannot be copied faithfully it is shared, with a warning the first time. */
    public static Object copy(String key, Object value) {
        var parts = new ArrayList<Class<?>>(0);
        Object copy = DeepCopy.of(value, parts::add);
        for (Class<?> part : parts) {
            if (!WARNED.get(value.getClass()).add(part.getName() + " " + (copy == value))) continue;
            String name = part == Comparator.class ? "comparator" : part.isHidden() ? "lambda" : Canon.name(part);
            Prints.note("disk", name, "disk().write(\"" + key + "\", …) cannot copy the " + name + " in its value, so later changes to "
                    + (copy == value ? "any part of the value" : "it") + " will survive a crash without being written. " + advice(part));
        }
        return copy;
    }

    private static String advice(Class<?> part) {
        if (part == Comparator.class) return "Use a comparator that reads only the elements it compares, or save a List.";
        return part.isRecord() ? "A record is copied by its constructor, so check that this leaves its arguments unchanged."
                : "Save records, numbers, strings and collections of those instead.";
    }
}
