package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.StringJoiner;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An answer that uses a class which solves the exercise")
class SolvedByTest {

    @Asks(id = "joining", title = "joining", type = Supplier.class, answer = "Mine",
            explanation = "", solvedBy = StringJoiner.class)
    static final class Joining implements Exercise {}

    public static final class Borrowed implements Supplier<String> {
        @Override public String get() {
            return new StringJoiner(",").add("a").add("b").toString();
        }
    }

    public static final class Own implements Supplier<String> {
        @Override public String get() {
            return "a,b";
        }
    }

    @Test void isRefused() {
        String why = assertThrows(LearnersFault.class,
                () -> LocalSubject.of(new Joining(), Borrowed.class)).getMessage();
        assertTrue(why.contains("uses the library's StringJoiner"), why);
        assertDoesNotThrow(() -> LocalSubject.of(new Joining(), Own.class));
    }
}
