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
            <p>You have %d minutes for %d points. Each problem stands alone, and states the rules that it needs or uses those of the course.
            Where you are asked for a run or an argument, a verdict without one earns nothing.</p>
            """;
    private static final String MARKING = """
            <p>%2$d points in %1$d minutes. A part earns all of its points or none, except that a set or a choice of several earns half
            if just one item is extra or missing. Steps after the one that completes a run don't matter. A run or argument in the student's
            own words is marked by its rubric: ours is only one right answer.</p>
            """;

    /** @param kind its id, which only the key shows */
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
        if (minutes > 0) body.append((isKey ? MARKING : RULES).formatted(minutes, entries.stream().mapToInt(Entry::points).sum()));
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
