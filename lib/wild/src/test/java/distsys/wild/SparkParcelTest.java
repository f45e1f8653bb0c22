package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** No Spark is needed: the other JVM is a class loader that knows no cells. */
@DisplayName("What a cell sends to another JVM")
public class SparkParcelTest {

    /** Cells put here what they want to send. */
    public static IntFunction<?> sent;

    /** Neither is serializable. */
    record Point(int x, List<String> names) {}

    static final class Ring {
        final Map<String, Integer> sizes = Map.of("a", 1);
        Ring next;
    }

    private static JShell cells;

    @BeforeAll static void start() {
        // As the kernel compiles cells.
        cells = JShell.builder().executionEngine("local").compilerOptions("-g", "-XDforceSerializable").build();
        run("import distsys.wild.SparkParcelTest;");
    }

    @AfterAll static void end() {
        cells.close();
    }

    private static void run(String... lines) {
        for (String line : lines) {
            for (var event : cells.eval(line)) {
                assertEquals(Snippet.Status.VALID, event.status(), () -> line + cells.diagnostics(event.snippet())
                        .map(d -> d.getMessage(null)).toList());
            }
        }
    }

    private static Object there(int part) throws IOException, ClassNotFoundException {
        return ((IntFunction<?>) SparkArrival.elsewhere(SparkParcel.of(sent).bytes())).apply(part);
    }

    @Test @DisplayName("is a lambda with the classes, methods and variables that it uses")
    void lambda() throws IOException, ClassNotFoundException {
        run("record Pair(int a, String b) { }", "int offset = 40;", "Pair pair(int a) { return new Pair(a + offset, \"b\"); }",
                "var open = new java.io.ByteArrayInputStream(new byte[offset]);", "SparkParcelTest.sent = part -> pair(part);");
        Object here = sent.apply(2), there = there(2);
        assertEquals("Pair[a=42, b=b]", there.toString());
        assertNotSame(here.getClass(), there.getClass());
        run("offset = 1;");
        assertEquals("Pair[a=3, b=b]", there(2).toString(), "a variable goes as it is when it is sent");
    }

    @Test @DisplayName("comes back as an object of the cell's own class")
    void back() {
        run("record Answer(int a) { }", "SparkParcelTest.sent = part -> new Answer(part);");
        Object answer = sent.apply(7);
        assertEquals(answer, SparkArrival.home(SparkParcel.result(answer), SparkParcel.of(sent).cells()));
    }

    @Test @DisplayName("may be objects that are not serializable, also some that lead back to themselves")
    void objects() throws IOException, ClassNotFoundException {
        var point = new Point(3, new ArrayList<>(List.of("a")));
        assertEquals(point, SparkArrival.elsewhere(SparkParcel.of(point).bytes()));
        var ring = new Ring();
        ring.next = ring;
        var copy = (Ring) SparkArrival.elsewhere(SparkParcel.of(ring).bytes());
        assertSame(copy, copy.next);
        assertEquals(ring.sizes, copy.sizes);
    }

    @Test @DisplayName("cannot be an open file: the sentence names the variable")
    void refused() {
        run("var log = new java.io.ByteArrayInputStream(new byte[1]);", "SparkParcelTest.sent = part -> log.available();");
        var refused = assertThrows(IllegalArgumentException.class, () -> SparkParcel.of(sent));
        assertEquals("the variable log holds a java.io.ByteArrayInputStream, which cannot be sent to another process",
                refused.getMessage());
    }
}
