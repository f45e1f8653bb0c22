package distsys.serve;

import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.progress.Progress;
import distsys.serve.code.Program;
import distsys.serve.code.StoreCompiler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Programs for the tests and the benchmark, from the labs' real answers. */
public final class Stores {

    private static final Map<String, Program> COMPILED = new HashMap<>();

    private Stores() {}

    public static String answer(String exercise) throws IOException {
        return Files.readString(Path.of("../../solutions", exercise, "feedback/answer.java"));
    }

    public static String raft() throws IOException {
        return answer("46-raft-snapshots");
    }

    public static String store() throws IOException {
        return answer("60-kv-snapshots");
    }

    /** A right answer of another design, such as {@code replica/pipeline}, under the name that its lab uses. */
    public static String other(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/right-answers", name + ".jsh"))
                .replaceAll("\\b[A-Z]\\w+(Raft|Store)\\b", "My$1");
    }

    public static String edited(String source, String from, String to) {
        assertTrue(source.contains(from), from);
        return source.replace(from, to);
    }

    public static Program reference() throws IOException {
        return of(raft(), store());
    }

    public static Program of(String raft, String store) throws IOException {
        String text = raft + "\n" + store;
        if (COMPILED.containsKey(text)) return COMPILED.get(text);
        Path file = Files.writeString(Files.createTempFile("store", ".java"), text);
        try {
            COMPILED.put(text, StoreCompiler.ofFiles(List.of(file), "", Progress.nowhere()).program());
            return COMPILED.get(text);
        } finally {
            Files.delete(file);
        }
    }
}
