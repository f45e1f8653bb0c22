package distsys.serve.wire;

import distsys.run.Prints;
import distsys.trace.Canon;
import distsys.trace.copy.JdkViews;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Says once for each class that a value will not behave as it did. */
final class LossWarnings {

    private final Set<Class<?>> warned = new HashSet<>();

    void about(Class<?> part) {
        if (!warned.add(part)) return;
        Prints.note("disk", Canon.name(part), "a real server cannot copy the " + Canon.name(part)
                + " in a message or a saved value faithfully; use records of numbers, strings,"
                + " enums, ids, lists, sets and maps.");
    }

    /** An object's parts travel one by one, so a view no longer follows another of them. */
    void ifView(Object part, Struct type, Object whole) {
        if (!(part instanceof Collection<?> || part instanceof Map<?, ?>)) return;
        for (int i = 0; i < type.size(); i++) {
            if (!type.type(i).isPrimitive() && JdkViews.shows(part, type.get(whole, i))) {
                about(part.getClass());
            }
        }
    }
}
