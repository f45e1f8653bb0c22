package distsys.classroom.interview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.algo.counter.MessageCount;
import distsys.judge.edits.AnswerCode;
import distsys.judge.grade.Exercises;
import java.util.List;
import org.junit.jupiter.api.Test;

class BareAnswerTest {

    private static final String COUNT = """
            @SuppressWarnings("all") public static class MyCount implements MessageCount {
                public int perAddition() { return twice(TRIPS); }
            }
            """;

    @Test void modifiersThatOnlyACellAllowsDoNoHarm() throws ReflectiveOperationException {
        Class<?> count = code("final static int TRIPS = 2;").compile();
        assertEquals(4, ((MessageCount) count.getConstructor().newInstance()).perAddition());
    }

    @Test void aVariableWithoutATypeIsNamed() {
        assertEquals("we cannot tell the type of its variable TRIPS; replace var with the type",
                assertThrows(IllegalArgumentException.class, () -> code("var TRIPS = 2;"))
                        .getMessage());
    }

    private static AnswerCode code(String variable) {
        List<String> cells = List.of(variable, "public static int twice(int n) { return 2 * n; }",
                "import distsys.algo.counter.*;", COUNT);
        return BareAnswer.of(cells, "MyCount", Exercises.named("00-first-cell"));
    }
}
