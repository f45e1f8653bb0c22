package distsys.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import distsys.model.Copyable;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import jdk.jshell.JShell;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Objects whose methods are chained")
class DiscardedTest {

    /** These collect data in place. Lessons fill them in loops and discard the result, so they can never become values. */
    private static final Set<String> BUILDERS = Set.of("Chart", "Comparison", "Matrix", "Sweep", "Topologies");

    @Test @Tag("slow") @DisplayName("are values, except for the five builders that the manual names")
    void known() {
        var chained = new TreeSet<String>();
        var library = new ClassFileImporter().withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(DiscardedTest::mayBeChained).importPackages("distsys");
        for (JavaClass type : library) {
            boolean isInCells = Set.of("distsys", "distsys.see").contains(type.getPackageName()) && type.isTopLevelClass()
                    && type.getModifiers().contains(JavaModifier.PUBLIC);
            if (isInCells && settings(type) > 1 || type.isAssignableTo(Copyable.class) && !type.isEquivalentTo(Copyable.class)) {
                chained.add(type.getSimpleName());
            }
        }
        var known = new TreeSet<>(BUILDERS);
        known.addAll(Discarded.VALUES);
        assertEquals(known, chained);
    }

    /** Loading a class to ask this is far cheaper than having ArchUnit analyze it. */
    private static boolean mayBeChained(Location location) {
        var file = Pattern.compile(".*/(distsys/.*)\\.class").matcher(location.asURI().getSchemeSpecificPart());
        if (!file.matches()) return true;
        String name = file.group(1).replace('/', '.');
        return name.matches("distsys\\.(see\\.)?\\w+") || Copyable.class.isAssignableFrom(Class.forName(Copyable.class.getModule(), name));
    }

    private static long settings(JavaClass type) {
        return type.getMethods().stream().filter(method -> method.getRawReturnType().equals(type))
                .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
                .filter(method -> !method.getModifiers().contains(JavaModifier.STATIC)).count();
    }

    @Test @DisplayName("earn a note when a changed copy is thrown away, and only then")
    void discarded() {
        boolean wasOpen = KernelHooks.open;
        KernelHooks.open = true;
        try (JShell jshell = JShell.builder().executionEngine("local").build()) {
            var discarded = new Discarded();
            jshell.onSnippetEvent(event -> discarded.heard(jshell, event));
            List.of("import static distsys.Lab.*;", "import distsys.model.*;",
                    "class Idle extends Node<String> { protected void receive(NodeId from, String text) {} }",
                    "class Options { Options n(int n) { return this; } }", "var own = new Options();",
                    "var c = cluster(1, Idle::new);", "var r = c.run();").forEach(jshell::eval);
            assertEquals(3, jshell.variables().filter(variable -> jshell.status(variable).isDefined()).count());
            assertEquals("note: c.seed(…) returns a changed copy and leaves c as it was; assign the result to a variable",
                    notes(jshell, discarded, List.of("// another\n/* seed */ c.seed(9);", "1")));
            for (List<String> fine : List.of(List.of("c.seed(9)"), List.of("c = c.seed(9);", "1"), List.of("var d = c.seed(9);", "1"),
                    List.of("r.orThrow();", "1"), List.of("c.seed(9).run();", "1"), List.of("own.n(3);", "1"))) {
                assertEquals("", notes(jshell, discarded, fine), fine.toString());
            }
        } finally {
            KernelHooks.open = wasOpen;
        }
    }

    private static String notes(JShell jshell, Discarded discarded, List<String> cell) {
        Notes.flush(new PrintStream(new ByteArrayOutputStream()));      // those of other tests
        cell.forEach(jshell::eval);
        discarded.cellEnds();
        var out = new ByteArrayOutputStream();
        Notes.flush(new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8).strip();
    }
}
