package distsys.run.world;

import distsys.run.Prints;
import distsys.trace.Canon;
import distsys.trace.copy.DeepCopy;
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

    /** The value as it is now. A part that cannot be copied is shared, with a warning the first time. */
    public static Object copy(String key, Object value) {
        return DeepCopy.of(value, part -> {
            if (!WARNED.get(value.getClass()).add(part.getName())) return;
            String name = part.isHidden() ? "lambda" : Canon.name(part);
            String advice = part.isRecord() ? "A record is copied by its constructor, so check that this leaves its arguments unchanged."
                    : "Save records, numbers, strings and collections of those instead.";
            Prints.note("disk", name, "disk().write(\"" + key + "\", …) cannot copy the " + name + " in its value, so later changes to it"
                    + " will survive a crash without being written. " + advice);
        });
    }
}
