package distsys.kernel;

import distsys.model.NodeId;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;

/** Compares values without calling a learner's {@code equals} or accessors, which would use up steps. In doubt, they differ. */
final class SameValue {

    /** How many more values to look at, since a collection may be huge or contain itself. */
    private int budget = 200;

    private SameValue() {}

    static boolean holds(Object a, Object b) {
        try {
            return new SameValue().same(a, b);
        } catch (IllegalAccessException | RuntimeException unreadable) {
            return false;
        }
    }

    private boolean same(Object a, Object b) throws IllegalAccessException {
        if (a == b) return true;
        budget--;
        if (a == null || b == null || budget < 0) return false;
        if (a instanceof String || a instanceof NodeId || a instanceof Duration || a instanceof Character) return a.equals(b);
        if (a instanceof Record) return a.getClass() == b.getClass() && sameFields(a, b);
        if (!a.getClass().getName().startsWith("java.") || !b.getClass().getName().startsWith("java.")) return false;
        if (a instanceof Map<?, ?> x && b instanceof Map<?, ?> y) return same(x.keySet(), y.keySet()) && same(x.values(), y.values());
        if (a instanceof Collection<?> x && b instanceof Collection<?> y) {
            if (x.size() != y.size()) return false;
            Iterator<?> others = y.iterator();
            for (Object element : x) if (!same(element, others.next())) return false;
            return true;
        }
        return (a instanceof Number || a instanceof Boolean) && a.equals(b);
    }

    private boolean sameFields(Object a, Object b) throws IllegalAccessException {
        for (Field field : a.getClass().getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers())) continue;
            field.setAccessible(true);
            if (!same(field.get(a), field.get(b))) return false;
        }
        return true;
    }
}
