package distsys.desk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the packed picture that a recorded cell carries in its metadata: see tools/course/content/recordings.py.
 * JupyterLab sends that along with the code ({@code CodeCell.execute} in {@code @jupyterlab/cells}). For front ends that don't, such as
 * nbclient, it is read from the notebook's file.
 */
public final class CellRecordings {

    private static final String KEY = "recording";
    /** In bytes. A larger notebook is not searched, because it has to fit into the kernel's memory. */
    private static final long LARGEST = 50_000_000;

    private static volatile String sent;

    private CellRecordings() {}

    /** For the kernel, before each cell. {@code metadata} is that of the request, and may be null. */
    public static void nextCell(Map<String, Object> metadata) {
        sent = metadata != null && metadata.get(KEY) instanceof String packed ? packed : null;
    }

    /**
     * The running cell's own recording, or else the one with this name. A kernel is not always told its notebook, so this may read all
     * notebooks in the folder.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static String find(String name, Path folder) {
        if (sent != null) return sent;
        try (var files = Files.list(folder)) {
            // Shorter names first, so that a lesson comes before the copy of its earlier edition.
            var notebooks = files.map(Path::toString).filter(file -> file.endsWith(".ipynb"))
                    .sorted(Comparator.comparingInt(String::length).thenComparing(String::compareTo));
            for (Path notebook : notebooks.map(Path::of).toList()) {
                Optional<String> found = findIn(notebook, name);
                if (found.isPresent()) return found.get();
            }
        } catch (IOException cause) {
            throw missing(cause);
        }
        throw missing(null);
    }

    private static Optional<String> findIn(Path notebook, String name) {
        try {
            if (Files.size(notebook) > LARGEST) return Optional.empty();
            for (JsonNode cell : new ObjectMapper().readTree(notebook.toFile()).path("cells")) {
                String packed = cell.path("metadata").path(KEY).textValue();
                if (packed != null && names(cell.path("source"), name)) return Optional.of(packed);
            }
        } catch (IOException _) {
            // One damaged notebook must not hide the recordings of the others.
        }
        return Optional.empty();
    }

    /** A source is a text or a list of lines: https://nbformat.readthedocs.io/en/latest/format_description.html#cell-types */
    private static boolean names(JsonNode source, String name) {
        String call = "recorded(\"" + name + "\")";
        return source.asText().contains(call)
                || source.valueStream().anyMatch(line -> line.asText().contains(call));
    }

    private static IllegalArgumentException missing(IOException cause) {
        return new IllegalArgumentException("This recording was not found; copy the whole cell from the lesson, not just its text, "
                + "and run the saved notebook in its own folder.", cause);
    }
}
