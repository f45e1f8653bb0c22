package distsys.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.run.Imports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A program written against any release works in every later one: docs/library.md, "The public API". */
@DisplayName("The public API")
class PublicApiTest {

    private static final Path ROOT = Path.of(".."), RECORDED = Path.of("src", "test", "api");
    private static final Pattern IMPORT = Pattern.compile("\\bimport (?:static )?(distsys(?:\\.[a-z]\\w*)*)\\.(?!TOPIC)[A-Z*]");
    private static final Pattern IMPORTED_TYPE = Pattern.compile("\\bimport (?:static )?(distsys[.a-z]*[A-Z]\\w*)");
    private static final Pattern NAMED_TYPE = Pattern.compile("`@?([A-Z]\\w+)");
    private static final List<String> FOR_AUTHORS = List.of("distsys.judge.grade", "distsys.exercise", "distsys.run.sim");
    private static final String FOR_USERS = ".*(?<!-inside)\\.(java|md)";
    private static final String ADD = "./course test PublicApiTest --rewrite";

    /** {@code wild/} is built after this module, so it is read as source. */
    private static final Signatures LIBRARY = new Signatures("-proc:none", "-classpath", System.getProperty("java.class.path"),
            "-sourcepath", ROOT.resolve("wild/src/main/java").toString());

    @Test @DisplayName("still has everything that a release has had")
    void nothingIsLost() throws IOException {
        List<String> broken = Promise.read(RECORDED).brokenBy(LIBRARY);
        assertTrue(broken.isEmpty(), () -> "programs would no longer compile: " + String.join("; ", broken));
    }

    @Test @DisplayName("is recorded in full, so that later releases keep what this one adds")
    void additionsAreRecorded() throws IOException {
        Promise recorded = Promise.read(RECORDED);
        var roots = new ArrayList<>(recorded.types().keySet().stream().map(LIBRARY::type).filter(Objects::nonNull).toList());
        for (String name : listed()) {
            if (LIBRARY.type(name) != null) roots.add(LIBRARY.type(name));
            else roots.addAll(LIBRARY.typesIn(name).stream().filter(PublicApiTest::isShipped).toList());
        }
        Promise today = Promise.of(LIBRARY, roots);
        assertEquals(List.of(), today.unneeded(recorded, LIBRARY, String.join("\n", readByUsers())),
                "no lesson, manual page or promised signature uses these new public types; move them to an internal package, or hide them");
        // Recording a new abstract method would make it look as if it had always been there.
        if (Boolean.getBoolean("distsys.rewrite") && recorded.brokenBy(LIBRARY).isEmpty()) recorded.and(today).write(RECORDED);
        List<String> added = today.beyond(Promise.read(RECORDED));
        assertTrue(added.isEmpty(), () -> "if this is meant to stay for good, " + ADD + " records it: " + String.join("; ", added));
    }

    @Test @DisplayName("covers every package that all cells, a lesson or the manual import")
    void importedPackagesAreListed() throws IOException {
        var imported = new TreeSet<String>();
        readByUsers().forEach(text -> IMPORT.matcher(text).results().forEach(found -> imported.add(found.group(1))));
        assertTrue(imported.contains("distsys.model") && imported.contains("distsys.wild"), "the imports were not found");
        imported.removeAll(listed());
        assertEquals(new TreeSet<>(), imported, "add these packages to the table in docs/library.md, then run " + ADD);
    }

    @Test @DisplayName("covers what new-exercise writes, and what the manual tells the author of a check to use")
    void authorsTypesAreRecorded() throws IOException {
        var used = new TreeSet<String>();
        IMPORTED_TYPE.matcher(Files.readString(ROOT.resolve("tools/templates/exercise/exercise.java"))).results()
                .forEach(found -> used.add(found.group(1)));
        for (String page : List.of("exercises.md", "own-course.md")) {
            for (var found : NAMED_TYPE.matcher(Files.readString(ROOT.resolve("docs").resolve(page))).results().toList()) {
                FOR_AUTHORS.stream().map(place -> LIBRARY.type(place + "." + found.group(1))).filter(Objects::nonNull)
                        .filter(PublicApiTest::isShipped).forEach(type -> used.add(type.toString()));
            }
        }
        assertTrue(used.containsAll(List.of("distsys.judge.grade.Violation", "distsys.exercise.DenseFaults")), "the types were not found");
        used.removeAll(Promise.read(RECORDED).types().keySet());
        assertEquals(new TreeSet<>(), used, "add these types to the second table in docs/library.md, then run " + ADD);
    }

    /** The default imports, the lessons and the manual, without its pages on internals. */
    private static List<String> readByUsers() throws IOException {
        var texts = new ArrayList<>(Imports.lines());
        for (String folder : List.of("lessons", "docs", "README.md")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
                for (Path file : files.filter(f -> f.toString().matches(FOR_USERS)).toList()) texts.add(Files.readString(file));
            }
        }
        return texts;
    }

    /** The packages and types in the manual's tables, whose rows are {@code | `distsys.algo` | `.clock`, `.raft` |}. */
    private static SortedSet<String> listed() throws IOException {
        String section = Files.readString(ROOT.resolve("docs/library.md")).split("## The public API\n")[1].split("\n## ")[0];
        var packages = new TreeSet<String>();
        for (String row : section.lines().filter(line -> line.startsWith("| `distsys")).toList()) {
            List<String> names = Pattern.compile("`([\\w.]+)`").matcher(row).results().map(found -> found.group(1)).toList();
            names.stream().skip(1).forEach(name -> packages.add(name.startsWith(".") ? names.getFirst() + name : name));
        }
        return packages;
    }

    /** The tests share the library's packages, and some of their classes are public. */
    private static boolean isShipped(TypeElement type) {
        String file = "src/test/java/" + type.toString().replace('.', '/') + ".java";
        return !Files.exists(Path.of(file)) && !Files.exists(Path.of("engine", file));
    }
}
