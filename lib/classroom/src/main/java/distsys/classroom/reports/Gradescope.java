package distsys.classroom.reports;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.classroom.intake.HandIns;
import distsys.classroom.marks.Mark;
import distsys.classroom.marks.Reason;
import distsys.classroom.reports.Gradebook.Cell;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.results.Result;
import distsys.classroom.week.Catalogue;
import distsys.judge.grade.Verdict;
import java.util.ArrayList;
import java.util.List;

/**
 * One student's {@code results.json}:
 * https://gradescope-autograders.readthedocs.io/en/latest/specs/#output-format.
 */
final class Gradescope {

    private static final ObjectMapper JSON = new ObjectMapper();

    private Gradescope() {}

    /**
     * A valid result needs a score, so an upload that cannot be read scores 0 and says why. An
     * exercise that the grader did not finish takes nothing from the others, and if there are no
     * others, there is no score.
     */
    static String results(Line line) {
        var output = new ArrayList<>(line.comments());
        output.addAll(missing(line));
        HandIns.described(line.work().unread()).forEach(why -> output.add("Not graded: " + why));
        ArrayNode tests = JSON.createArrayNode();
        var unfinished = new ArrayList<String>();
        double score = 0;
        for (String id : line.cells().keySet()) {
            Cell cell = line.cell(id);
            Result result = cell.result();
            if (cell.mark() instanceof Mark.Given given) {
                score += given.points();
            } else if (cell.waitsFor(Reason.UNREAD) && (result == null || result.isMark())) {
                score += result == null ? 0 : result.points();
            } else if (cell.mark() instanceof Mark.Waiting) {
                unfinished.add(id);
            }
            if (result == null) continue;
            if (result.verdict() != Verdict.PASS) output.add(result.why());
            result.notes().forEach(note -> output.add("Note: " + note + "."));
            if (!unfinished.contains(id)) addTests(tests, result);
        }
        ObjectNode all = JSON.createObjectNode();
        if (!unfinished.isEmpty()) {
            output.addFirst("The grader has no mark for " + String.join(", ", unfinished)
                    + ". Please tell your instructor.");
        }
        if (unfinished.isEmpty() || line.has(cell -> cell.mark() instanceof Mark.Given)) {
            all.put("score", Math.round(score * 100) / 100.0);
        }
        // The output quotes what students wrote, which must not be rendered as HTML.
        all.put("output", String.join("\n", output)).put("output_format", "text")
                .put("test_output_format", "text").set("tests", tests);
        return all.toPrettyString();
    }

    private static void addTests(ArrayNode tests, Result result) {
        for (Result.Part part : result.parts() == null ? List.<Result.Part>of() : result.parts()) {
            ObjectNode test = tests.addObject().put("name", result.title() + ": " + part.sentence())
                    .put("score", part.points()).put("max_score", part.outOf());
            if (!part.why().isEmpty()) test.put("output", part.why());
        }
    }

    private static List<String> missing(Line line) {
        List<String> answered = line.work().tasks().stream().map(task -> task.exercise().id())
                .distinct().sorted().toList();
        List<String> lacking = line.cells().keySet().stream()
                .filter(id -> !answered.contains(id) && !Catalogue.isWritten(id)).toList();
        if (lacking.isEmpty() && !line.cells().isEmpty()) return List.of();
        return List.of("No answer to "
                + (lacking.isEmpty() ? "any exercise" : String.join(", ", lacking)) + " was found"
                + (answered.isEmpty() ? "" : ", only to " + String.join(", ", answered))
                + ". Upload the exercise's notebook or Java file.");
    }
}
