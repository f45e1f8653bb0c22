package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OwnCodeTest {

    private static final String SENTENCE = "n0 at 5 ms, in receive(Ping): no such entry";

    @Test void aHelperIsNamedWithItsCallers() {
        assertEquals(
                "n0 at 5 ms, in get(), called from termAt(), called from check(): no such entry",
                OwnCode.named(SENTENCE, thrownIn("get", "termAt", "check", "handle"), false));
    }

    @Test void aStubIsNamedAlone() {
        assertEquals("n0 at 5 ms, in get(): no such entry",
                OwnCode.named(SENTENCE, thrownIn("get", "handle"), true));
    }

    /** In a cell's methods, innermost first, below a base class's {@code receive}. */
    private static Throwable thrownIn(String... methods) {
        var thrown = new IllegalStateException();
        thrown.setStackTrace(Stream.concat(
                Stream.of(methods).map(name -> new StackTraceElement("REPL.Mine", name, null, 1)),
                Stream.of(new StackTraceElement("distsys.Base", "receive", null, 1)))
                .toArray(StackTraceElement[]::new));
        return thrown;
    }
}
