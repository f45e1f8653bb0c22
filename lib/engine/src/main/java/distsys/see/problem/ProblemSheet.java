package distsys.see.problem;

import static distsys.see.text.Markup.xml;

import distsys.see.text.Hash;
import java.util.List;

/**
 * Problems as two documents to print: the sheet, and its key. A version code on both shows that they belong together.
 *
 * @param minutes the length of an exam; 0 for a sheet without points
 */
public record ProblemSheet(String title, int minutes, List<Entry> entries) {

    private static final String RULES = """
            <p>You have %d minutes for %d points. Each problem stands alone. A part earns its points if it is wholly right. Where you write
            a list, and the right one has three or more items, you earn half if just one is wrong, extra or missing. Where you choose all
            that apply, you earn half if just one box is wrong, unless you tick all, none or “None of them”. Numbering steps is all or
            nothing. For a proposed change, a verdict without a run or an argument earns nothing.</p>
            """;
    private static final String MARKING = """
            <p><b>For markers.</b> A part that follows correctly from the student's earlier wrong answer earns its points. Possible steps
            after the end of a right order cost nothing. For a proposed change, a wrong verdict earns nothing, and so does a verdict alone.
            With the right verdict, stated or clearly implied, use the first of these rules that applies. A run or an argument that is
            right and complete earns all points, even if it is unlike ours. A run, finished or not, earns 1 point in all if it cannot
            happen or could not go on to break the guarantee. Mark any other run or argument by the rubric, where an item with a gap or a
            flaw earns 1 point, and a missing item earns nothing.</p>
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

    private String body(String heading, String note, boolean isKey) {
        String version = Hash.of(entries.stream().map(entry -> entry.problem().text()).toArray(String[]::new));
        var body = new StringBuilder("<h1>" + xml(heading) + "</h1><p>Version " + version + " &emsp; " + xml(note) + "</p>\n");
        if (minutes > 0) body.append(RULES.formatted(minutes, entries.stream().mapToInt(Entry::points).sum()) + (isKey ? MARKING : ""));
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
