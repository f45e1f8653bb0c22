package distsys.kernel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import jdk.jshell.JShell;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** test_kernel.py shows that the installed kernel has all shortcuts on. */
class ShortcutTest {

    /** A replacement of the same length keeps the class file readable, and stands for an update of the JDK. */
    @ParameterizedTest
    @CsvSource({
        "COMPILE_FIRST, smashingErrorDiagnostics, smashingOtherDiagnostics",
        "COMPILE_FIRST, analyze, inspect",
        "COMPILE_FIRST, TaskFactory$Worker, TaskFactory$Runner",
        "COMPILE_FIRST, lambda$compileAndLoad, lambda$somewhereOther",
        "FEWER_IMPORTS, wrappedInClass, wrappedInOther",
        "FEWER_IMPORTS, Ljava/lang/String;Ljava/util/List;), Ljava/util/List;Ljava/lang/String;)",
        "WRAPPERS, setWrap, putWrap",
        "WRAPPERS, getDependents, allDependents",
        "NO_INDEX, StandardJavaFileManager, SomeMoreJavaFileManager"})
    void fitsThisJdkButNotAChangedCallSite(Shortcut shortcut, String before, String after) throws IOException {
        assumeTrue(Runtime.version().feature() == 25, "the shortcuts are for JDK 25");
        try (var file = JShell.class.getResourceAsStream(shortcut.target + ".class")) {
            String original = new String(file.readAllBytes(), ISO_8859_1), updated = original.replace(before, after);
            assertNotEquals(original, updated);
            assertTrue(shortcut.appliedTo(original.getBytes(ISO_8859_1)).isPresent());
            assertTrue(shortcut.appliedTo(updated.getBytes(ISO_8859_1)).isEmpty());
        }
    }
}
