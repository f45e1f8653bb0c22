package distsys.judge.grade;

import java.lang.reflect.Array;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lets a method that is not written yet do nothing, so that it cannot hide what an earlier stage
 * has finished. It works on our side of each call, and so for an answer in any process.
 */
final class Unwritten {

    private static final Map<Class<?>, Object> EMPTY = Map.of(List.class, List.of(),
            Set.class, Set.of(), Map.class, Map.of(), Optional.class, Optional.empty());

    private Unwritten() {}

    /** Whether a call or a handler has thrown this because it is not written yet. */
    static boolean is(Throwable thrown) {
        LearnersFault fault = thrown instanceof LearnersFault known ? known
                : thrown instanceof UnsupportedOperationException ? LearnersFault.of("", thrown)
                : null;
        return fault != null && fault.reason() == LearnersFault.Reason.NOT_WRITTEN;
    }

    /** The same answer, whose unwritten methods return 0, false, an empty collection or null. */
    @SuppressWarnings("unchecked")
    static <T> T doingNothing(T answer) {
        Class<?> type = answer.getClass();
        if (!Proxy.isProxyClass(type)) return answer;
        var calls = Proxy.getInvocationHandler(answer);
        return (T) Proxy.newProxyInstance(type.getClassLoader(), type.getInterfaces(),
                (_, method, arguments) -> {
                    try {
                        return calls.invoke(answer, method, arguments);
                    } catch (LearnersFault fault) {
                        if (!is(fault)) throw fault;
                        return nothing(method.getReturnType());
                    }
                });
    }

    private static Object nothing(Class<?> type) {
        boolean hasZero = type.isPrimitive() && type != void.class;
        return hasZero ? Array.get(Array.newInstance(type, 1), 0) : EMPTY.get(type);
    }
}
