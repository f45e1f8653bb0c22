package distsys.run.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.run.tape.Source;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.constant.ConstantDescs;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The source of a project's class")
class ProjectSourcesTest {

    private static final String TEXT = """
            package vote;

            class Voter {
                record Vote(int term) {}

                String answer(Vote vote) {
                    int next = vote.term() + 1;
                    return "да " + next;
                }
            }
            """;

    @TempDir static Path compiled;
    @TempDir Path project;
    private final List<String> refusals = new ArrayList<>();

    @BeforeAll static void compile() throws IOException {
        Path source = Files.writeString(compiled.resolve("Voter.java"), TEXT);
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-g", "-proc:none", "-encoding", "UTF-8",
                "-cp", compiled.toString(), source.toString()));
    }

    private Path write(String folder, String text, Charset encoding) throws IOException {
        Path file = Files.createDirectories(project.resolve(folder).resolve("vote")).resolve("Voter.java");
        return Files.setLastModifiedTime(Files.writeString(file, text, encoding), FileTime.fromMillis(0));
    }

    private static Path copyClasses(Path output) throws IOException {
        Path folder = Files.createDirectories(output.resolve("vote"));
        for (String name : List.of("Voter.class", "Voter$Vote.class")) Files.copy(compiled.resolve(name), folder.resolve(name));
        return output;
    }

    private Path mavenClasses() throws IOException {
        return copyClasses(project.resolve("target/classes"));
    }

    /** Asks for the nested class, which alone would reveal neither the encoding nor an edit. */
    private Optional<String> shown(Path output) throws IOException {
        return new ProjectSources(output, refusals::add).of(Files.readAllBytes(compiled.resolve("Voter$Vote.class"))).map(Source::text);
    }

    @ParameterizedTest
    @CsvSource({"target/classes, main", "target/test-classes, test", "build/classes/java/main, main", "build/classes/java/test, test",
            "build/classes/java/integration, integration", "out/production/classes, main", "bin/test, test"})
    void isFoundInItsOwnSourceSet(String output, String set) throws IOException {
        for (String other : List.of("main", "test")) write("src/" + other + "/java", "class Other {}", StandardCharsets.UTF_8);
        write("src/" + set + "/java", TEXT, StandardCharsets.UTF_8);
        assertEquals(Optional.of(TEXT), shown(copyClasses(project.resolve(output))));
    }

    @Test void isFoundForTheJarOfAModule() throws IOException {
        write("src/main/java", TEXT, StandardCharsets.UTF_8);
        Path jar = Files.createDirectories(project.resolve("build/libs")).resolve("vote.jar");
        try (var contents = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            copyClasses(contents.getPath("/"));
        }
        assertEquals(Optional.of(TEXT), shown(jar));
    }

    @ParameterizedTest @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "x-UTF-16LE-BOM"})
    void isDecoded(String encoding) throws IOException {
        write("src/main/java", TEXT.replace("\n", "\r\n"), Charset.forName(encoding));
        assertEquals(Optional.of(TEXT), shown(mavenClasses()));
    }

    @ParameterizedTest @ValueSource(strings = {"windows-1251", "GBK", "Shift_JIS"})
    void keepsItsCodeInAnotherEncoding(String encoding) throws IOException {
        write("src/main/java", TEXT, Charset.forName(encoding));
        assertEquals(Optional.of(TEXT.replace("да", "?")),
                shown(mavenClasses()).map(text -> text.replaceAll("\"[^ ]+", "\"?")));
    }

    @Test void isRefusedIfItIsNewer() throws IOException {
        Path classes = mavenClasses();
        long built = Files.getLastModifiedTime(classes.resolve("vote/Voter.class")).toMillis();
        Files.setLastModifiedTime(write("src/main/java", TEXT, StandardCharsets.UTF_8), FileTime.fromMillis(built + 5_000));
        assertEquals(Optional.empty(), shown(classes));
        assertEquals(List.of("Voter.java is not shown because it is newer than its class; clean and rebuild the project."), refusals);
    }

    @ParameterizedTest @CsvSource({"next, later", "answer, reply", "int next, // int next", "(?s)return.*, ''"})
    void isRefusedIfItDoesNotFit(String pattern, String replacement) throws IOException {
        write("src/main/java", TEXT.replaceAll(pattern, replacement), StandardCharsets.UTF_8);
        assertEquals(Optional.empty(), shown(mavenClasses()));
        assertEquals(List.of("Voter.java is not shown because it does not match its class; clean and rebuild the project."), refusals);
    }

    @Test void isRefusedIfAnotherAgentHasChangedTheClass() throws IOException {
        write("src/main/java", TEXT, StandardCharsets.UTF_8);
        byte[] changed = ClassFile.of().transformClass(ClassFile.of().parse(compiled.resolve("Voter.class")),
                ClassTransform.endHandler(type -> type.withField("$hits", ConstantDescs.CD_int, ClassFile.ACC_STATIC)));
        assertEquals(Optional.empty(), new ProjectSources(mavenClasses(), refusals::add).of(changed));
        assertEquals(List.of("Voter.java is not shown because another agent has changed its class; run without coverage."), refusals);
    }

    @Test void isSilentlyMissingForALibrary() throws IOException {
        Files.createDirectories(project.resolve("src/main/java"));
        assertEquals(Optional.empty(), shown(mavenClasses()));
        assertEquals(List.of(), refusals);
    }
}
