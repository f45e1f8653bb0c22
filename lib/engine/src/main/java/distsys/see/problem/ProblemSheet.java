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
            <p>You have %d minutes for %d points. Each problem stands alone. A part earns its points if it is wholly right. An answer with
            three or more items earns half if just one is wrong, extra or missing. There is no such credit for numbering steps, or for
            ticking every box. Where you are asked for a run or an argument, a verdict without one earns nothing.</p>
            """;
    private static final String MARKING = """
            <p><b>For markers.</b> If a part builds on an earlier wrong answer, mark its method. A run or an argument in the student's own
            words earns all points if it is right and complete, even if it is unlike ours; the rubric is for the others, and an item with a
            gap earns part of its points. A wrong verdict earns nothing. A run that cannot happen, or that keeps the guarantee, earns at
            most a third.</p>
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
            body.append("<section><h2>%d. %s%s%s</h2>%s</section>\n".formatted(++number, xml(entry.title()), Printout.points(entry.points()),
                    kind, isKey ? PaperProblem.withAnswers(problem, entry.points()) : PaperProblem.toSolve(problem, entry.points())));
        }
        return body.toString();
    }
}
