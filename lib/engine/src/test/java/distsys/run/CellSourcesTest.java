package distsys.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import jdk.jshell.JShell;
import jdk.jshell.SnippetEvent;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The line that a stack frame quotes")
class CellSourcesTest {

    private final CellSources sources = new CellSources();

    @Test @Tag("slow") @DisplayName("is that of the version, the overload or the initializer that ran")
    void versions() {
        try (JShell shell = JShell.builder().executionEngine("local").build()) {
            StackTraceElement old = frame(shell, "// first\npublic class A {\nint one;\n}", "int one");
            StackTraceElement latest = frame(shell, "class A {\nint two;\n}", "int two");
            frame(shell, "int f() {\nreturn 1;\n}", "return 1");
            StackTraceElement overload = frame(shell, "int f(int n) {\n\nreturn f();\n}", "return 1");
            StackTraceElement lambda = frame(shell, "Runnable r = () -> {\nint three = 3;\n};", "int three");
            assertEquals(List.of("line 3: int one;", "line 2: int two;", "line 2: return 1;", "line 2: int three = 3;"),
                    List.of(sources.line(old), sources.line(latest), sources.line(overload), sources.line(lambda)));
        }
    }

    @Test @Tag("slow") @DisplayName("is found in a statement that JShell has completed with a semicolon")
    void completed() {
        try (JShell shell = JShell.builder().executionEngine("local").build()) {
            sources.begin("int b = 2;\n\nint b = 2");
            sources.seen(shell.eval("int b = 2;").getFirst().snippet());
            var snippet = shell.eval("int b = 2;").getFirst().snippet();
            sources.seen(snippet);
            assertEquals(3, sources.firstLine(snippet));
        }
    }

    /** Evaluates a cell, and returns a frame at the line of its wrapper class that holds {@code code}. */
    private StackTraceElement frame(JShell shell, String cell, String code) {
        sources.begin(cell);
        List<SnippetEvent> events = shell.eval(cell);
        sources.seen(events.getFirst().snippet());
        events.forEach(event -> sources.compiled(shell, event.snippet()));
        var wrapper = shell.sourceCodeAnalysis().wrapper(events.getFirst().snippet());
        int above = (int) wrapper.wrapped().lines().takeWhile(line -> !line.contains(code)).count();
        return new StackTraceElement(wrapper.fullClassName(), "run", null, above + 1);
    }
}
