package distsys.classroom.interview;

import static distsys.classroom.interview.InterviewQuestion.depthOf;
import static distsys.see.text.Markup.xml;

import distsys.classroom.interview.InterviewQuestion.Row;
import distsys.judge.interview.Interviewed;
import distsys.see.problem.Printout;
import distsys.see.text.Hash;
import distsys.trace.Plural;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A class's interviews as two documents to print, in which each student begins on a new page.
 *
 * @param lab such as "46"
 */
public record InterviewPapers(String lab, Interviewed.Plan<?> plan, List<Student> students) {

    private static final int POINTS = 4;
    private static final String RUBRIC = """
            <p>Each question is worth %d points. Our run is only one right answer: another may need
            other faults, or break another guarantee, so follow the student's run through the
            printed code. Naming a guarantee without a run earns nothing, and a run that cannot
            happen earns only the last point.</p>
            <ul><li>2 points: the run can happen with the changed code. It says which faults strike
            and which messages arrive, in order. Give 1 if it has a gap that you can fill.</li>
            <li>1 point: the run goes on until a guarantee breaks, and the student says what
            clashes, in any words.</li>
            <li>1 point: the student points to a step at which the change matters, and says what
            the original does there. There may be several, and any of them counts.</li></ul>
            <p>In our runs, a ★ marks the last step at which the original code would have prevented
            that failure. Routine steps are left out, and the small print says what a step changed.</p>
            """.formatted(POINTS);
    private static final String CSS = """
            article + article, .listing { break-before: page; }
            table { width: 100%; margin: 4px 0; border-collapse: collapse; table-layout: fixed; }
            .excerpt td { padding: 0 4px; font: 8.5pt/1.35 monospace; white-space: pre-wrap; }
            .excerpt td:first-child { width: 3.5em; text-align: right; white-space: pre; }
            .changed { background: #eee; print-color-adjust: exact; }
            .excerpt .changed td { font-weight: bold; }
            .listing > div { columns: 2; column-gap: 4mm; font: 6.5pt/1.25 monospace; }
            .listing > .short { columns: 1; font-size: 8.5pt; }
            .excerpt { break-before: avoid; break-inside: avoid; }
            .listing p { margin: 0; padding-left: 7em; text-indent: -7em; white-space: pre-wrap; }
            """;
    /** Each run and its picture are on a page of their own, if they fit. */
    private static final String KEY_CSS = """
            section { break-inside: auto; }
            section + section { break-before: page; }
            li { break-inside: avoid; }
            .ds-run { max-height: none; }
            """;
    /** In lines, for a listing that fits on two pages in one column. */
    private static final int SHORT_LISTING = 130;

    /** Questions about one answer. The listing has no comments, which would answer them. */
    public record Source(String listing, List<InterviewQuestion> questions) {

        /** For an answer that is not asked about. */
        public static final Source NONE = new Source("", List.of());
    }

    /**
     * One paper.
     *
     * @param reference the questions that the student's own answer did not yield
     * @param why       the reason, as a clause; empty if it yielded all
     */
    public record Student(String name, Source own, Source reference, String why) {

        private List<InterviewQuestion> questions() {
            return Stream.concat(own.questions().stream(), reference.questions().stream()).toList();
        }

        /** For staff; empty if all questions are about the student's own answer. */
        public String notice() {
            int count = reference.questions().size();
            return why.isEmpty() ? "" : Plural.of(count, "question") + (count == 1 ? " is" : " are")
                    + " about our reference answer, because " + why + ".";
        }
    }

    /** It has no script, no seed, and no answer in any form. */
    public String papers() {
        return Printout.forStudents("Interviews on lab " + lab, CSS,
                students.stream().map(this::paper).collect(Collectors.joining()));
    }

    /** The key, which begins with this note, the rubric, and whose answers were not used. */
    public String key(String note) {
        String notices = students.stream().filter(one -> !one.why().isEmpty())
                .map(one -> "<li>" + xml(one.name() + ": " + one.notice()) + "</li>")
                .collect(Collectors.joining());
        String title = "Key: interviews on lab " + lab;
        String keys = students.stream().map(this::keyOf).collect(Collectors.joining());
        String terms = (Pattern.compile("(?i)rule \\d").matcher(keys).find()
                ? "A numbered rule is one of the lesson's. " : "")
                + (keys.contains("log[") ? "The 1 in log[1] is a Java index, from 0." : "");
        return Printout.forStaff(title, CSS + KEY_CSS,
                "<article><h1>" + title + "</h1><p>" + xml(note)
                + "</p>" + RUBRIC + "<p>" + terms + "</p><ul>" + notices + "</ul></article>"
                + keys);
    }

    private String paper(Student student) {
        String guarantees = plan.guarantees().values().stream()
                .map(one -> "<li>" + xml(one) + "</li>").collect(Collectors.joining());
        return "<article>" + heading("Lab " + lab + ", interview", student)
                + "<p>Each question makes one change to the code that is printed at the end: lines "
                + "with − are removed, and lines with + are added. <b>Describe a run in which the "
                + "changed code breaks a guarantee.</b> Say which faults strike and which messages "
                + "arrive, in order; at which step the change matters; and what the original does "
                + "there. Start from new nodes; you may sum up routine steps, as in “all vote "
                + "yes”. The code should guarantee this:</p><ul>" + guarantees + "</ul><p>"
                + xml(plan.faults()).replaceAll("`([^`]+)`", "<code>$1</code>") + "</p>"
                + questions(student, false)
                + listing("Your code", student.name(), student.own())
                + listing("Our code", student.name(), student.reference()) + "</article>\n";
    }

    private String keyOf(Student student) {
        return "<article>" + heading("Key", student) + "<p>" + xml(student.notice()) + "</p>"
                + questions(student, true)
                + listing("Their code", student.name(), student.own())
                + listing("Our code", student.name(), student.reference()) + "</article>\n";
    }

    private static String heading(String what, Student student) {
        String version = Hash.of(student.questions().stream()
                .map(question -> question.excerpt().toString()).toArray(String[]::new));
        return "<h1>" + xml(what + ": " + student.name()) + "</h1><p>Version " + version
                + " &emsp; " + POINTS * student.questions().size() + " points</p>";
    }

    private static String questions(Student student, boolean isKey) {
        List<InterviewQuestion> all = student.questions();
        return IntStream.range(0, all.size()).mapToObj(at -> {
            InterviewQuestion question = all.get(at);
            boolean isOwn = at < student.own().questions().size();
            String answer = !isKey ? Printout.lines(at == 0 ? 13 : 11)
                    : "<p><b>This run breaks:</b> " + xml(question.guarantee())
                            + "<br><b>At the ★, the original code differs:</b> "
                            + xml(question.original()) + "</p>" + question.run().html();
            return ("<section><h2>%d. In <code>%s</code>, in %s code%s "
                    + "<small class=\"points\">· %s</small></h2>%s%s</section>").formatted(at + 1,
                    xml(question.method()), isOwn ? isKey ? "their" : "your" : "our",
                    Printout.points(POINTS), xml(student.name()), excerpt(question.excerpt()),
                    answer);
        }).collect(Collectors.joining());
    }

    private static String excerpt(List<Row> rows) {
        int indent = rows.stream().filter(row -> !row.code().isBlank())
                .mapToInt(row -> depthOf(row.code())).min().orElse(0);
        return rows.stream().map(row -> "<tr%s><td>%s %1s</td><td>%s</td></tr>".formatted(
                        row.sign().isEmpty() ? "" : " class=\"changed\"",
                        row.number() == 0 ? "" : row.number(), xml(row.sign()),
                        xml(row.code().isBlank() ? "" : row.code().substring(indent))))
                .collect(Collectors.joining("", "<table class=\"excerpt\">", "</table>"));
    }

    /** Its indentation is halved, so that two columns fit. */
    private static String listing(String title, String student, Source source) {
        if (source.questions().isEmpty()) return "";
        List<String> lines = source.listing().lines().toList();
        return IntStream.range(0, lines.size())
                .mapToObj(at -> "<p>%3d %s%s</p>".formatted(at + 1,
                        " ".repeat(depthOf(lines.get(at)) / 2), xml(lines.get(at).strip())))
                .collect(Collectors.joining("", "<div class=\"listing\"><h2>"
                        + xml(title + ", without its comments (" + student + ")") + "</h2><div"
                        + (lines.size() <= SHORT_LISTING ? " class=\"short\">" : ">"),
                        "</div></div>"));
    }
}
