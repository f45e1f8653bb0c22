package distsys.classroom.sandbox;

import distsys.judge.grade.LearnersFault;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a check hands an answer to work with, where a parameter is an interface of the course, a lieutenant's post, say, or a function. The
 * object itself stays with the grader. The answer gets a stand-in that calls it over the line, without waiting where nothing is returned.
 * A method of the course's interfaces that has no parameters is called once only: it says what never changes.
 */
final class Tools {

    private record Tool(Object itself, Class<?> type) {}

    private final List<Tool> all = new ArrayList<>();

    /** Whether an object of this type stays with the grader. The records of a sealed interface are messages, and travel. */
    static boolean isTool(Class<?> type) {
        return type.isInterface() && (Wire.isOurs(type) && !type.isSealed() || type.getPackageName().equals("java.util.function"));
    }

    void clear() {
        all.clear();
    }

    /** At the grader's side: arguments as they are sent, tools as numbers. @param types of the parameters */
    List<Object> numbered(List<Class<?>> types, Object... arguments) {
        var sent = new ArrayList<>(Arrays.asList(arguments));
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] == null || !isTool(types.get(i))) continue;
            sent.set(i, all.size());
            all.add(new Tool(arguments[i], types.get(i)));
        }
        return sent;
    }

    /**
     * At the grader's side: the answer calls a tool.
     *
     * @param call of the answer's, in which it does so
     * @return what the tool threw, which is then the answer's fault, as it is in a cell; null if it did not
     */
    LearnersFault use(String call, Wire wire) throws IOException {
        Tool tool = all.get((Integer) wire.read());
        Method method = Child.methods(tool.type())[(Integer) wire.read()];
        Object value = null;
        LearnersFault fault = null;
        try {
            value = method.invoke(tool.itself(), ((List<?>) wire.read()).toArray());
        } catch (InvocationTargetException e) {
            fault = LearnersFault.of(call, e.getCause());
        } catch (IllegalAccessException | IllegalArgumentException e) {
            throw new IOException("no call of a " + tool.type().getSimpleName(), e);
        }
        if (method.getReturnType() == void.class) return fault;
        wire.write(value);
        wire.flush();
        return fault;
    }

    /** At the submission's side: the arguments as the answer gets them. @param types of the parameters */
    static Object[] standIns(List<Class<?>> types, Object[] sent, Wire wire) {
        for (int i = 0; i < sent.length; i++) {
            if (sent[i] != null && isTool(types.get(i))) sent[i] = standIn(types.get(i), (Integer) sent[i], wire);
        }
        return sent;
    }

    private static Object standIn(Class<?> type, int number, Wire wire) {
        List<Method> methods = List.of(Child.methods(type));
        Map<Method, Object> known = new HashMap<>();
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) return ofObject(self, method, arguments, type, number);
            if (known.containsKey(method)) return known.get(method);
            List<?> sent = arguments == null ? List.of() : Arrays.asList(arguments);
            if (method.getReturnType() == void.class) {
                wire.tell(Child.USE, number, methods.indexOf(method), sent);
                return null;
            }
            Object value = wire.ask(Child.USE, number, methods.indexOf(method), sent);
            if (arguments == null && Wire.isOurs(type)) known.put(method, value);
            return value;
        });
    }

    private static Object ofObject(Object self, Method method, Object[] arguments, Class<?> type, int number) {
        return switch (method.getName()) {
            case "equals" -> self == arguments[0];
            case "hashCode" -> number;
            default -> type.getSimpleName();
        };
    }
}
