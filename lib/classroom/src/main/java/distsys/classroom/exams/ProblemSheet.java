package distsys.classroom.exams;

import static distsys.see.text.Markup.xml;

import distsys.see.problem.PaperProblem;
import distsys.see.problem.Part;
import distsys.see.problem.Printout;
import distsys.see.problem.Problem;
import distsys.see.text.Hash;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Problems as two documents to print: the sheet, and its key. A version code on both shows that they belong together.
 *
 * @param minutes the length of an exam; 0 for a sheet without points
 */
public record ProblemSheet(String title, int minutes, List<Entry> entries) {

    private static final String RULES = """
            <p>You have %d minutes for %d points. Each problem stands alone. A part earns its points if it is wholly right, and otherwise
            none.%s
            """;
    private static final String MARKING = """
            <p><b>To mark a proposed change,</b> use the first of these rules that applies. A verdict may be stated or clearly implied.</p>
            <ol><li>A wrong verdict, or a verdict alone, earns nothing.</li>
            <li>A run or an argument that is right and complete earns all points, even if it is unlike ours.</li>
            <li>Mark any other answer by the list under “A full answer shows this”. An item earns its points if the answer states or
            clearly implies it, 1 point if it is there with a gap or a flaw, and otherwise nothing. But a run that cannot happen, or
            could not go on to break the guarantee, earns at most 1 point in all. If correcting one number or one step repairs it,
            mark the repaired run instead, and take off 2 points, down to a minimum of 1.</li></ol>
            """;

    /** @param kind its id, or that of a proposed change. Only the key shows it, where tools/course/teaching/exam.py reads it */
    public record Entry(String kind, String title, Problem problem, int points) {}

    /** It has no script, and no answer in any form. */
    public String sheet() {
        return Printout.forStudents(title, "", body(title, "Name: " + "_".repeat(40), false));
    }

    /** {@code handout} and {@code site} refuse it. */
    public String key(String note) {
        String heading = "Answer key: " + title;
        return Printout.forStaff(heading, "", body(heading, note, true));
    }

    /** It names only the exceptions that this paper needs. */
    private String rules() {
        String exceptions = entries.stream().flatMap(entry -> entry.problem().parts().stream()).map(Part::partialCredit)
                .filter(rule -> !rule.isEmpty()).distinct().map(rule -> "<li>" + xml(rule) + "</li>").collect(Collectors.joining());
        return RULES.formatted(minutes, entries.stream().mapToInt(Entry::points).sum(),
                exceptions.isEmpty() ? "</p>" : " The only exceptions are these:</p><ul>" + exceptions + "</ul>");
    }

    private String body(String heading, String note, boolean isKey) {
        String version = Hash.of(entries.stream().map(entry -> entry.problem().text()).toArray(String[]::new));
        var body = new StringBuilder("<h1>" + xml(heading) + "</h1><p>Version " + version + " &emsp; " + xml(note) + "</p>\n");
        if (minutes > 0) body.append(rules() + (isKey ? MARKING : ""));
        int number = 0;
        for (Entry entry : entries) {
            String kind = isKey ? " <code class=\"points\">" + xml(entry.kind()) + "</code>" : "";
            Problem problem = entry.problem();
            int points = entry.points();
            body.append("<section><h2>%d. %s%s%s</h2>%s</section>\n".formatted(++number, xml(entry.title()), Printout.points(points), kind,
                    isKey ? PaperProblem.withAnswers(problem, points) : PaperProblem.toSolve(problem, points)));
        }
        return body.toString();
    }
}
