package distsys.exercise;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.Subject;
import distsys.model.Node;
import java.lang.reflect.Array;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Doing nothing violates no safety property, so a check needs {@code Trials.ifNever}. */
@Tag("slow") @DisplayName("An answer that implements an exercise's interface with empty methods")
class EmptyMethodsTest {

    private static final Map<Class<?>, Object> EMPTY =
            Map.of(List.class, List.of(), Set.class, Set.of(), Map.class, Map.of(), Optional.class, Optional.empty(), String.class, "");

    private record Idle(Class<?> type) implements Subject<Object> {
        @Override public void open(long steps) {}

        @Override public Object make(Object... arguments) {
            return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, _) -> empty(method.getReturnType()));
        }

        @Override public Node<?> node(Object... arguments) {
            throw new UnsupportedOperationException();
        }

        @Override public boolean isNode() {
            return false;
        }

        @Override public boolean isLearners(Node<?> node) {
            return false;
        }
    }

    private static Object empty(Class<?> type) {
        return type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : EMPTY.get(type);
    }

    @TestFactory Stream<DynamicTest> earnsNothing() {
        return Exercises.ids().stream().map(Exercises::named).filter(exercise -> exercise.type().isInterface())
                .map(exercise -> DynamicTest.dynamicTest(exercise.id(), () -> check(exercise)));
    }

    private static void check(Exercise exercise) {
        Report report = Grader.grade(exercise, exercise.visible(), () -> new Idle(exercise.type()));
        assertEquals("", report.problem());
        assertEquals(0, report.points(), report::text);
    }
}
