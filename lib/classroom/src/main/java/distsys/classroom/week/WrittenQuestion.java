package distsys.classroom.week;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A question that a person marks, as {@code ./course build} has written it to {@code solutions/}.
 *
 * @param cells  the Markdown that students are given; the last cell asks the question
 * @param rubric our answer, and what each point is for
 */
public record WrittenQuestion(String id, int points, List<String> cells, String rubric) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Empty if the notebook is missing or damaged, or has no written answer. */
    static Optional<WrittenQuestion> read(String id, Path notebook) {
        var cells = new ArrayList<String>();
        try {
            for (JsonNode cell : JSON.readTree(notebook.toFile()).path("cells")) {
                JsonNode grading = cell.at("/metadata/nbgrader");
                boolean isAnswer = grading.path("grade_id").asText().equals(id + "-answer");
                int points = grading.path("points").asInt();
                if (isAnswer && points > 0 && !cells.isEmpty()) {
                    String rubric = text(cell).replaceAll("<!-- (BEGIN|END) SOLUTION -->", "");
                    return Optional.of(new WrittenQuestion(id, points, cells, rubric.strip()));
                }
                cells.add(text(cell));
            }
        } catch (IOException noAssignment) {
            // Instructors may keep other things in solutions/.
        }
        return Optional.empty();
    }

    private static String text(JsonNode cell) {
        var text = new StringBuilder(cell.path("source").asText(""));
        cell.path("source").forEach(line -> text.append(line.asText()));
        return text.toString();
    }

    /** Such as {@code 15 · The paper}. */
    public String title() {
        return cells.getFirst().lines().findFirst().orElse(id)
                .replaceFirst("^#+\\s*(Lesson )?", "");
    }
}
