package distsys.judge.submissions;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the code cells of a notebook that was handed in. Outputs are skipped as they are read: as a tree they could fill the memory. */
final class Notebook {

    /**
     * A picture or a log in an output may be longer than the reader takes by itself. Python's JSON, with which Jupyter writes notebooks, has NaN
     * and Infinity: https://docs.python.org/3/library/json.html#infinite-and-nan-number-values.
     */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(Work.MOST).build())
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();

    /** What git leaves around both versions of a line: "How conflicts are presented", https://git-scm.com/docs/git-merge. */
    private static final List<Pattern> MERGE = Stream.of("(?m)^<{7} ", "(?m)^={7}$", "(?m)^>{7} ").map(Pattern::compile).toList();

    /** What a cell counts besides its characters. */
    private static final int CELL = 50;

    private final JsonParser json;
    private final List<String> cells = new ArrayList<>();
    private long characters;
    private boolean hasCells;

    private Notebook(JsonParser json) {
        this.json = json;
    }

    static Work read(Path file) {
        try {
            if (Files.size(file) > Work.MOST) return Work.broken(Work.TOO_LARGE, false);
            if (Files.size(file) == 0) return Work.broken(Work.EMPTY, false);
            String text = JavaFiles.text(Files.readAllBytes(file));
            if (text.stripLeading().startsWith("<")) {
                return Work.broken("The file is a web page, not a notebook: was the page saved instead of the file?", false);
            }
            if (MERGE.stream().allMatch(mark -> mark.matcher(text).find())) {
                return Work.broken("The file holds the marks of an unfinished merge, such as <<<<<<<. Resolve the conflicts, and hand it in again.",
                        false);
            }
            try (JsonParser json = JSON.createParser(text)) {
                var notebook = new Notebook(json);
                json.nextToken();
                notebook.sheet();
                if (!notebook.hasCells) return Work.broken("The file is not a notebook: it has no list of cells.", false);
                if (notebook.characters > Work.MOST_CODE) return Work.broken(Work.TOO_MUCH_CODE, false);
                return new Work(notebook.cells, Work.handedIn(notebook.cells), "", false);
            }
        } catch (JsonProcessingException e) {
            return Work.broken("The file is not valid JSON, so it is not a notebook: was the upload cut off?", false);
        } catch (IOException e) {
            return Work.broken("The file cannot be read.", false);
        }
    }

    private interface Reader {
        void read(String key) throws IOException;
    }

    /** Calls {@code reader} at each value of the object or the array that begins here, and skips what it leaves of them. */
    private void each(JsonToken start, Reader reader) throws IOException {
        if (json.currentToken() != start) return;
        while (!json.nextToken().isStructEnd()) {
            String key = start == JsonToken.START_OBJECT ? json.currentName() : "";
            if (start == JsonToken.START_OBJECT) json.nextToken();
            reader.read(key);
            json.skipChildren();
        }
    }

    /** The notebook, or one of the worksheets that nbformat 3 has in it. */
    private void sheet() throws IOException {
        each(JsonToken.START_OBJECT, key -> {
            if (key.equals("worksheets")) each(JsonToken.START_ARRAY, _ -> sheet());
            if (!key.equals("cells")) return;
            hasCells |= json.currentToken() == JsonToken.START_ARRAY;
            each(JsonToken.START_ARRAY, _ -> cell());
        });
    }

    /** An answer's cell that was turned into text by a slip of the keyboard is code all the same, as it is to nbgrader. */
    private void cell() throws IOException {
        var source = new StringBuilder();
        var isCode = new AtomicBoolean();
        Reader type = key -> {
            if (key.equals("cell_type") && "code".equals(json.getValueAsString())) isCode.set(true);
        };
        each(JsonToken.START_OBJECT, key -> {
            switch (key) {
                case "source", "input" -> {
                    source.setLength(0);
                    source.append(json.getValueAsString(""));
                    each(JsonToken.START_ARRAY, _ -> source.append(json.getValueAsString("")));
                }
                case "metadata" -> each(JsonToken.START_OBJECT, tool -> {
                    if (tool.equals("nbgrader")) each(JsonToken.START_OBJECT, type);
                });
                default -> type.read(key);
            }
        });
        if (!isCode.get()) return;
        characters += source.length() + CELL;
        if (characters <= Work.MOST_CODE) cells.add(source.toString());
    }
}
