package distsys.classroom;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@DisplayName("The classroom")
class ModulesTest {

    /** The engine draws on a class called Canvas, so that platform is found by its other words. */
    private static final Pattern PLATFORMS = Pattern.compile(
            "(?i:moodle|gradescope|brightspace|nbgrader|speedgrader|canvas-lms|canvas\\.csv)");

    @Test void hasNoCyclesAndItsMarksArePure() {
        JavaClasses classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("distsys.classroom");
        slices().matching("distsys.(**)").should().beFreeOfCycles().check(classes);
        ArchRuleDefinition.classes().that().resideInAPackage("..classroom.marks").should()
                .onlyDependOnClassesThat().resideInAnyPackage("..classroom.marks", "java.lang..",
                        "java.util..", "java.time..", "java.math").check(classes);
    }

    @Test void isTheOnlyModuleThatKnowsOfAnyPlatform() throws IOException {
        // The engine's jar is made of these: its classes, its resources and its sources.
        try (Stream<Path> files = Files.walk(Path.of("../engine/src/main"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                assertFalse(PLATFORMS.matcher(text).find(), file::toString);
            }
        }
    }
}
