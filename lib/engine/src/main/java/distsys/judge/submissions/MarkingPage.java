package distsys.judge.submissions;

import distsys.judge.submissions.Marks.Mark;
import distsys.see.canvas.Tokens;
import distsys.see.text.Markup;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One written question with its rubric and everyone's answer. The page is a plain file, so it can
 * be mailed to a marker; its script downloads a table of marks, which {@code --marks} reads.
 */
final class MarkingPage {

    /** Joined into one module, because the page is a single file. */
    private static final String SCRIPT =
            Stream.of("/distsys/see/draft.js", "typed-marks.js", "marking.js").map(Pages::resource)
                    .collect(Collectors.joining()).replaceAll("(?m)^import [^;]*;", "");
    private static final String STYLE =
            "<style>" + Tokens.light(Pages.resource("marking.css")) + "</style>";

    private final WrittenQuestion question;
    private final Marks marks;
    private final Intake intake;
    /** See {@link MarkChanges#outdated}. */
    private final Set<List<String>> outdated;

    MarkingPage(String id, Marks marks, Intake intake, Set<List<String>> outdated) {
        question = Catalogue.written().get(id);
        this.marks = marks;
        this.intake = intake;
        this.outdated = outdated;
    }

    /** In the results folder. */
    static String file(String question) {
        return "written/" + question + ".html";
    }

    String html(Path out) {
        String id = question.id();
        StringBuilder page = Pages.begin(question.title() + " (" + id + ")", STYLE);
        page.append("""
                <div id='bar' data-question='%s' data-command='%s'>
                <span id='count' role='status'></span> <button id='save'>Download the marks</button>
                <p id='next' hidden>To enter them in the gradebook, run: <code></code></p>
                <noscript>This page needs JavaScript. You can also type marks into %s.</noscript>
                </div>
                """.formatted(Markup.xml(id), Markup.xml(RunSummary.command(out)), HandMarks.NAME));
        page.append("<main><aside class='card'><details><summary>The question</summary>")
                .append(ours(String.join("\n\n", question.cells()).replaceFirst("^#.*", "")))
                .append("</details><h2>Rubric and our answer</h2>").append(ours(rubric()))
                .append("</aside><div>");
        var students = new TreeSet<>(marks.forExercise(id).keySet());
        List<WrittenAnswer> answers = intake.written.stream().filter(a -> a.question().equals(id))
                .toList();
        var byStudent = new HashMap<String, WrittenAnswer>();
        answers.forEach(answer -> byStudent.put(answer.student(), answer));
        students.addAll(byStudent.keySet());
        intake.students.sorted(students)
                .forEach(student -> card(page, student, byStudent.get(student)));
        List<String> others = intake.students.sorted(marks.students()).stream()
                .filter(student -> !students.contains(student)).map(intake.students::name).toList();
        if (!others.isEmpty()) {
            page.append("<div class='card'><h2>No answer was found</h2>")
                    .append(Pages.line("sub", String.join("; ", others))).append("</div>");
        }
        return page.append("</div></main><script type='module'>").append(SCRIPT)
                .append("</script>").append(Pages.END).toString();
    }

    /** With its numbered list first, which is what a marker looks at most. */
    private String rubric() {
        String text = question.rubric();
        int list = text.indexOf("\n1. ");
        if (list < 0) return text;
        int leadIn = Math.max(0, text.substring(0, list).stripTrailing().lastIndexOf("\n\n"));
        boolean isLeadIn = text.substring(leadIn, list).contains("Score yourself");
        return "One point for each of these:\n" + text.substring(list) + "\n\n---\n\n"
                + text.substring(0, isLeadIn ? leadIn : list);
    }

    private static String ours(String markdown) {
        return Pages.prose(markdown.replaceAll("</?(details|summary)>|<!--.*?-->", ""));
    }

    /** @param answer null if the student's file could not be read, or if there is only a mark */
    private void card(StringBuilder page, String student, WrittenAnswer answer) {
        String id = question.id(), name = Markup.xml(intake.students.name(student));
        Mark mark = marks.of(student).get(id);
        HandMark given = marks.byHand(student, id);
        boolean isOutdated = outdated.contains(List.of(student, id));
        page.append("<form class='card'").append(isOutdated ? " data-outdated" : "")
                .append(" data-answer='").append(answer == null ? "" : answer.digest())
                .append("' data-student='")
                .append(Markup.xml(intake.students.uniqueName(student))).append("'><h2>")
                .append(name)
                .append("</h2>");
        if (isOutdated) {
            page.append("<p><b>This answer has changed since it was marked.</b> ")
                    .append("Type its points again.</p>");
        }
        if (mark != null && mark.late() > mark.free()) {
            page.append(Pages.line("sub", Pages.late(mark)
                    + " Mark it as if it were on time: the penalty is taken off afterwards."));
        }
        if (answer != null) page.append(Pages.answer(answer));
        if (answer == null || answer.isEmpty()) {
            for (String problem : intake.handIns.problems().getOrDefault(student, List.of())) {
                page.append(Pages.line("sub", "The answer may be in a file that cannot be shown "
                        + "here, so open it on your platform. " + Pages.problem(problem)));
            }
        }
        page.append("""
                <div class='mark'><label><input name='points' inputmode='decimal' \
                autocomplete='off' data-most='%d' aria-label='Points for %s' value='%s'> of %d\
                </label>
                <textarea name='comment' rows='1' aria-label='Comment for %s' autocomplete='off' \
                placeholder='Comment for the student'>%s</textarea></div>
                <p class='wrong' role='alert'></p></form>
                """.formatted(question.points(), name,
                given == null || given.points() == null ? "" : Marks.text(given.points()),
                question.points(), name, Markup.xml(marks.comment(student, id))));
    }
}
