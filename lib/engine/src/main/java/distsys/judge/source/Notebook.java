package distsys.judge.source;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the cells of a notebook that was handed in. Outputs are skipped as they are read: as a tree they could fill the memory. */
public final class Notebook {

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
    /** The most ids and tags that are kept per cell. */
    private static final int NAMES = 10;

    /** @param names its id, the id that a grading tool has given it, and its tags */
    public record Cell(Set<String> names, boolean isCode, String text) {}

    /** @param cells all of them, code or not; none if the notebook cannot be read */
    public record Contents(Work work, List<Cell> cells) {}

    private final JsonParser json;
    private final List<String> code = new ArrayList<>();
    private final List<Cell> all = new ArrayList<>();
    private long characters, allCharacters;
    private boolean hasCells;

    private Notebook(JsonParser json) {
        this.json = json;
    }

    public static Work read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return of(in.readNBytes(Work.MOST + 1)).work();
        } catch (IOException e) {
            return Work.broken("The file cannot be read.", false);
        }
    }

    public static Contents of(byte[] bytes) {
        if (bytes.length > Work.MOST) return broken(Work.TOO_LARGE);
        if (bytes.length == 0) return broken(Work.EMPTY);
        String text = SavedText.of(bytes);
        if (text.stripLeading().startsWith("<")) return broken("The file is a web page, not a notebook: was the page saved instead of the file?");
        if (MERGE.stream().allMatch(mark -> mark.matcher(text).find())) {
            return broken("The file holds the marks of an unfinished merge, such as <<<<<<<. Resolve the conflicts, and hand it in again.");
        }
        try (JsonParser json = JSON.createParser(text)) {
            var notebook = new Notebook(json);
            json.nextToken();
            notebook.sheet();
            return notebook.contents();
        } catch (IOException e) {
            return broken("The file is not valid JSON, so it is not a notebook: was the upload cut off?");
        }
    }

    private Contents contents() {
        if (!hasCells) return broken("The file is not a notebook: it has no list of cells.");
        if (characters > Work.MOST_CODE) return broken(Work.TOO_MUCH_CODE);
        return new Contents(new Work(code, Work.handedIn(code), "", false), all);
    }

    private static Contents broken(String problem) {
        return new Contents(Work.broken(problem, false), List.of());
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

    /** An answer's cell that was turned into text by a slip of the keyboard is code all the same: a grading tool has noted its type. */
    private void cell() throws IOException {
        var source = new StringBuilder();
        var isCode = new AtomicBoolean();
        var names = new HashSet<String>();
        Reader name = _ -> {
            if (names.size() < NAMES) names.add(json.getValueAsString(""));
        };
        Reader type = key -> {
            if (key.equals("cell_type") && "code".equals(json.getValueAsString())) isCode.set(true);
            if (key.equals("grade_id")) name.read(key);
        };
        each(JsonToken.START_OBJECT, key -> {
            switch (key) {
                case "source", "input" -> {
                    source.setLength(0);
                    source.append(json.getValueAsString(""));
                    each(JsonToken.START_ARRAY, _ -> source.append(json.getValueAsString("")));
                }
                case "metadata" -> each(JsonToken.START_OBJECT, tool -> {
                    if (tool.equals("tags")) each(JsonToken.START_ARRAY, name);
                    else each(JsonToken.START_OBJECT, type);
                });
                case "id" -> name.read(key);
                default -> type.read(key);
            }
        });
        allCharacters += source.length() + CELL;
        if (allCharacters <= Work.MOST_CODE) all.add(new Cell(names, isCode.get(), source.toString()));
        if (!isCode.get()) return;
        characters += source.length() + CELL;
        if (characters <= Work.MOST_CODE) code.add(source.toString());
    }
}
