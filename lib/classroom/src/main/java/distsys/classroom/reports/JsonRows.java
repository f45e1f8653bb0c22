package distsys.classroom.reports;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.classroom.intake.Task;
import distsys.classroom.marks.Mark;
import distsys.classroom.reports.Gradebook.Cell;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.results.Result;
import distsys.classroom.week.Catalogue;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * What {@code --json} prints: a line for each graded file, and one for each mark that only a person
 * has given. {@code points} are the grader's, and {@code mark} is what the gradebook has.
 */
final class JsonRows {

    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonRows() {}

    static void print(Gradebook book, Function<Task, Result> results) throws IOException {
        List<String> asked = book.intake.changes.exercises();
        for (Line line : book.lines) {
            for (String id : line.cells().keySet()) {
                if (!asked.isEmpty() && !asked.contains(id)) continue;
                Cell cell = line.cell(id);
                var rows = new ArrayList<>(line.work().attemptsAt(id).stream().map(results)
                        .filter(Objects::nonNull).map(Result::row).toList());
                if (rows.isEmpty() && cell.isByHand()) rows.add(byHand(id, cell.byHand().points()));
                for (Map<String, Object> row : rows) {
                    row.put("student", line.student().key());
                    row.put("mark", cell.mark() instanceof Mark.Given ? new BigDecimal(cell.text())
                            : null);
                    row.put("comment", cell.comment());
                    System.out.println(JSON.writeValueAsString(row));
                }
            }
        }
    }

    private static Map<String, Object> byHand(String id, double points) {
        var row = new LinkedHashMap<String, Object>();
        row.put("student", "");
        row.put("exercise", id);
        row.put("verdict", "by hand");
        row.put("points", new BigDecimal(Mark.text(points)));
        row.put("outOf", Catalogue.points(id));
        row.put("why", "");
        row.put("notes", List.of());
        return row;
    }
}
