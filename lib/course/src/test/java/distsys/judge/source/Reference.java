package distsys.judge.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The answer in a notebook, read as {@code ./course grade} reads a submission, but defined in this process. */
public final class Reference {

    private Reference() {}

    /** A Java file's text, in any encoding that the grader reads. */
    public static String text(Path file) throws IOException {
        return SavedText.of(Files.readAllBytes(file));
    }

    /** The source of the cells that hold a solution. */
    public static String source(Path notebook) {
        return String.join("\n", Notebook.read(notebook).cells().stream().filter(cell -> cell.contains("BEGIN SOLUTION")).toList());
    }

    /** The imports of all cells, on one line. */
    public static String imports(Path notebook) {
        return String.join(" ", Notebook.read(notebook).cells().stream().flatMap(String::lines).filter(line -> line.startsWith("import "))
                .map(line -> line.replaceFirst("//.*", "")).toList());
    }

    /** The same as {@link #in}, with this source in place of the cell that defines the class. */
    public static Class<?> replaced(Path notebook, String exercise, String source) {
        Work read = Notebook.read(notebook);
        String name = read.answers().get(exercise);
        List<String> cells = read.cells().stream().map(cell -> cell.contains("class " + name + " ") ? source : cell).toList();
        return Definitions.of(cells).named(name);
    }

    /** The class that this notebook hands in for this exercise. */
    public static Class<?> in(Path notebook, String exercise) {
        Work read = Notebook.read(notebook);
        if (!read.problem().isEmpty()) throw new IllegalStateException(notebook + ": " + read.problem());
        return Definitions.of(read.cells()).named(read.answers().get(exercise));
    }
}
