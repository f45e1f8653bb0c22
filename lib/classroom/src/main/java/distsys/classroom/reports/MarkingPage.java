package distsys.classroom.reports;

import distsys.classroom.files.Console;
import distsys.classroom.intake.HandMark;
import distsys.classroom.intake.HandMarks;
import distsys.classroom.intake.WrittenAnswer;
import distsys.classroom.marks.Entry;
import distsys.classroom.marks.Mark;
import distsys.classroom.marks.Reason;
import distsys.classroom.reports.Gradebook.Cell;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.WrittenQuestion;
import distsys.see.canvas.Tokens;
import distsys.see.text.Markup;
import java.util.ArrayList;
import java.util.HashSet;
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
    private final Gradebook book;

    MarkingPage(String id, Gradebook book) {
        question = Catalogue.written().get(id);
        this.book = book;
    }

    /** In the results folder. */
    static String file(String question) {
        return "written/" + question + ".html";
    }

    String html() {
        String id = question.id();
        StringBuilder page = Pages.begin(question.title() + " (" + id + ")", STYLE);
        page.append("""
                <div id='bar' data-question='%s' data-command='%s'>
                <span id='count' role='status'></span> <button id='save'>Download the marks</button>
                <p id='next' hidden>To enter them in the gradebook, run: <code></code></p>
                <noscript>This page needs JavaScript. You can also type marks into %s.</noscript>
                </div>
                """.formatted(Markup.xml(id), Markup.xml(Console.gradeAgain(book.intake.out)),
                HandMarks.NAME));
        page.append("<main><aside class='card'><details><summary>The question</summary>")
                .append(ours(String.join("\n\n", question.cells()).replaceFirst("^#.*", "")))
                .append("</details><h2>Rubric and our answer</h2>").append(ours(rubric()))
                .append("</aside><div>");
        var others = new ArrayList<String>();
        var groups = new HashSet<String>();
        for (Line line : book.lines) {
            String group = line.student().group();
            if (!line.work().written().containsKey(id) && !line.cell(id).isByHand()) {
                others.add(line.name());
            } else if (group.isEmpty() || hasOwnMark(line)) {
                card(page, line, line.name());
            } else if (groups.add(group)) {
                card(page, line, group);
            }
        }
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

    /** A group's members share one card, unless one of them has been marked on their own. */
    private boolean hasOwnMark(Line line) {
        HandMark given = line.cell(question.id()).byHand();
        return given != null && given.student().equals(line.student().key());
    }

    private void card(StringBuilder page, Line line, String whose) {
        String id = question.id(), name = Markup.xml(whose);
        Cell cell = line.cell(id);
        WrittenAnswer answer = line.work().written().get(id);
        boolean isOutdated = cell.waitsFor(Reason.CHANGED);
        page.append("<form class='card'").append(isOutdated ? " data-outdated" : "")
                .append(" data-answer='").append(answer == null ? "" : answer.digest())
                .append("' data-student='").append(name).append("'><h2>").append(name)
                .append("</h2>");
        if (isOutdated) {
            page.append("<p><b>This answer has changed since it was marked.</b> ")
                    .append("Type its points again.</p>");
        }
        if (answer != null) {
            if (isLate(line)) {
                page.append(Pages.line("sub", "This was handed in late. Mark it as if it were on "
                        + "time: any penalty is taken off afterwards."));
            }
            page.append(Pages.answer(answer)).append(Pages.files("Also handed in: ", line.work()
                    .unread().stream().filter(file -> file.mayAnswer(id))
                    .filter(file -> !answer.unread().contains(file)).toList()));
        }
        page.append("""
                <div class='mark'><label><input name='points' inputmode='decimal' \
                autocomplete='off' data-most='%d' aria-label='Points for %s' value='%s'> of %d\
                </label>
                <textarea name='comment' rows='1' aria-label='Comment for %s' autocomplete='off' \
                placeholder='Comment for the student'>%s</textarea></div>
                <p class='wrong' role='alert'></p></form>
                """.formatted(question.points(), name,
                cell.isByHand() ? Mark.text(cell.byHand().points()) : "",
                question.points(), name, Markup.xml(cell.comment())));
    }

    private boolean isLate(Line line) {
        Entry entry = book.intake.entry(line.work(), question.id(), _ -> null);
        return entry.attempts().getFirst().time().earliest().isAfter(entry.due());
    }
}
