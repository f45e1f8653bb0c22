package distsys.incident;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import distsys.algo.oncall.Handover;
import distsys.exercise.oncall.OnCall;
import distsys.judge.grade.Exercises;
import distsys.judge.source.Reference;
import distsys.outage.Action;
import distsys.outage.Shift;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StarterTest {

    static Stream<String> ids() {
        return Exercises.ids().stream().filter(id -> Exercises.named(id) instanceof OnCall);
    }

    @Tag("slow")
    @ParameterizedTest @MethodSource("ids")
    void compilesInItsLessonWithTheRecordAndEveryMethod(String id) throws Exception {
        var exercise = (OnCall<?>) Exercises.named(id);
        var shift = new Shift("Zoë $1 /** <b>", List.of(Action.WAIT), List.of());
        String source = Starter.of(exercise, shift);
        assertFalse(source.contains("{@"), source);
        Class<?> type = Reference.replaced(Path.of("../..", "solutions", id, id + ".ipynb"), id, source);
        assertEquals(List.of(), Stream.of(type.getMethods()).filter(Method::isDefault).toList());
        var constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        assertEquals(shift.toString(), ((Handover) constructor.newInstance()).record());
    }
}
