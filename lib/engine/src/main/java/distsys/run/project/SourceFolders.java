package distsys.run.project;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the source folders that belong to an entry of the class path. */
final class SourceFolders {

    /** The deepest of the usual output folders is Gradle's {@code build/classes/java/main}. */
    private static final int MAX_DEPTH = 4;

    private SourceFolders() {}

    /**
     * Each {@code src/NAME/java}, and {@code src} itself, of the nearest module above a folder of classes or a jar; the likeliest first.
     * See https://maven.apache.org/guides/introduction/introduction-to-the-standard-directory-layout.html, which Gradle follows too.
     */
    static List<Path> of(Path output) {
        Path module = output.getParent();
        for (int depth = 1; depth <= MAX_DEPTH && module != null; depth++) {
            if (Files.isDirectory(module.resolve("src"))) return within(module.resolve("src"), output.getFileName().toString());
            module = module.getParent();
        }
        return List.of();
    }

    private static List<Path> within(Path src, String outputName) {
        // A test class may have the same name as a main class, so "test-classes" looks in src/test first.
        Comparator<String> likeliest = Comparator.<String, Boolean>comparing(set -> !outputName.startsWith(set))
                .thenComparing(set -> !set.equals("main")).thenComparing(Comparator.naturalOrder());
        try (Stream<Path> sets = Files.list(src)) {
            var folders = new ArrayList<>(sets.map(set -> set.getFileName().toString()).sorted(likeliest)
                    .map(set -> src.resolve(set).resolve("java")).filter(Files::isDirectory).toList());
            folders.add(src);
            return folders;
        } catch (IOException _) {
            return List.of();
        }
    }
}
