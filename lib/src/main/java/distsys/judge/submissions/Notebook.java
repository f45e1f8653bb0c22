package distsys.judge.submissions;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.regex.Pattern;

/** Reads the code cells of a notebook that was handed in. */
final class Notebook {

    /**
     * A picture or a log in an output may be longer than the reader takes by itself. Python's JSON, with which Jupyter writes notebooks, has NaN
     * and Infinity: https://docs.python.org/3/library/json.html#infinite-and-nan-number-values.
     */
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(Work.MOST).build())
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build());

    /** What git leaves around both versions of a line: "How conflicts are presented", https://git-scm.com/docs/git-merge. */
    private static final Pattern MERGE = Pattern.compile("(?m)^<{7} .*$(?s:.*?)^={7}$(?s:.*?)^>{7} ");

    private Notebook() {}

    static Work read(Path file) {
        try {
            if (Files.size(file) > Work.MOST) return Work.broken(Work.TOO_LARGE, false);
            if (Files.size(file) == 0) return Work.broken(Work.EMPTY, false);
            String text = JavaFiles.text(Files.readAllBytes(file));
            if (text.stripLeading().startsWith("<")) {
                return Work.broken("The file is a web page, no notebook: was the page saved instead of the file?", false);
            }
            if (MERGE.matcher(text).find()) {
                return Work.broken("The file holds the marks of an unfinished merge, such as <<<<<<<. Resolve the conflicts, and hand it in again.",
                        false);
            }
            JsonNode root = JSON.readTree(text);
            var all = new ArrayList<JsonNode>();
            root.path("cells").forEach(all::add);
            for (JsonNode sheet : root.path("worksheets")) sheet.path("cells").forEach(all::add);               // nbformat 3
            if (!root.path("cells").isArray() && all.isEmpty()) {
                return Work.broken("The file is no notebook: it has no list of cells.", false);
            }
            var cells = new ArrayList<String>();
            for (JsonNode cell : all) if (isCode(cell)) cells.add(source(cell.has("input") ? cell.path("input") : cell.path("source")));
            return new Work(cells, Work.handedIn(cells), "", false);
        } catch (JsonProcessingException e) {
            return Work.broken("The file is no JSON, so it is no notebook: was the upload cut off?", false);
        } catch (IOException e) {
            return Work.broken("The file cannot be read.", false);
        }
    }

    /** An answer's cell that was turned into text by a slip of the keyboard is code all the same, as it is to nbgrader. */
    private static boolean isCode(JsonNode cell) {
        return cell.path("cell_type").asText().equals("code")
                || cell.path("metadata").path("nbgrader").path("cell_type").asText().equals("code");
    }

    private static String source(JsonNode source) {
        if (source.isTextual()) return source.asText();
        var text = new StringBuilder();
        for (JsonNode line : source) text.append(line.asText());
        return text.toString();
    }
}
