package distsys.classroom.reports;

import distsys.classroom.files.Console;
import distsys.classroom.marks.Mark;
import distsys.classroom.marks.Reason;
import distsys.classroom.reports.Gradebook.Cell;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.week.Catalogue;
import distsys.see.text.Markup;

/** What goes back to one student: their marks, our comments and the checks' reports. */
final class StudentPage {

    private final Gradebook book;
    private final Line line;

    StudentPage(Gradebook book, Line line) {
        this.book = book;
        this.line = line;
    }

    String html(String title) {
        StringBuilder out = Pages.begin(title, "");
        out.append("<div class='card'><table><tr><th>exercise</th><th class='n'>your mark</th>")
                .append("<th></th></tr>");
        line.cells().forEach((id, cell) ->
                row(out, Catalogue.title(id), shown(id), explanation(id), cell.comment()));
        total(out);
        out.append("</table>");
        for (String problem : line.obstacles()) {
            out.append(Pages.line("sub", "Not graded: " + Pages.problem(problem)));
        }
        out.append("</div>");
        line.cells().forEach((id, cell) -> details(out, id, cell));
        return out.append(Pages.END).toString();
    }

    private void total(StringBuilder out) {
        if (line.total() instanceof Mark.Waiting(Reason reason)) {
            String sent = reason != Reason.OTHER_WORK ? "" : " You handed in "
                    + Console.some(line.places().stream().map(Pages::problem).toList()) + ".";
            row(out, "Total", reason.words(), explanation(reason) + sent, "");
        } else if (line.total() instanceof Mark.Total(double points) && line.cells().size() > 1) {
            int outOf = line.cells().keySet().stream().mapToInt(Catalogue::points).sum();
            // A platform may show it on another scale.
            row(out, "Total", Mark.text(points) + " of " + outOf,
                    "That is " + Mark.text(100 * points / outOf) + "%.", "");
        }
    }

    private static void row(StringBuilder out, String title, String mark, String why,
                            String comment) {
        out.append("<tr><td>").append(Markup.xml(title)).append("</td><td class='n'><b>")
                .append(Markup.xml(mark)).append("</b></td><td>").append(Markup.xml(why))
                .append(comment.isEmpty() ? "" : Pages.line("typed comment", comment))
                .append("</td></tr>");
    }

    private String shown(String id) {
        return switch (line.cell(id).mark()) {
            case Mark.Given given -> Mark.text(given.points()) + " of " + Catalogue.points(id);
            case Mark.Waiting _ -> "no mark yet";
            case Mark.Skipped _ -> "no answer";
        };
    }

    private static String explanation(Reason reason) {
        return switch (reason) {
            case REOPENED -> "You may hand in another attempt.";
            case NOT_DOWNLOADED -> "Your files have not reached the grader yet.";
            case NOTHING -> "";
            case OTHER_WORK -> "Your files answer none of these exercises.";
            case FAULT -> "The grader failed, which is not your fault.";
            case UNREAD -> "Something that you handed in was not graded.";
            case UNTIMED -> "It is not known yet when you handed this in.";
            case GONE -> "Your latest hand-in lacks an answer that an earlier one had.";
            case CHANGED -> "You have handed in an answer since this was marked.";
            case AWAITED -> "Your answer has not been graded yet.";
            case UNMARKED -> "Your answer has not been marked yet.";
        };
    }

    private String explanation(String id) {
        Cell cell = line.cell(id);
        boolean hasReport = cell.result() != null && cell.result().isMark();
        return switch (cell.mark()) {
            case Mark.Waiting(Reason reason) -> reason == Reason.UNREAD && cell.result() != null
                    && !hasReport ? cell.result().why() : explanation(reason);
            case Mark.ByHand _ when cell.byHand().isCarriedOver() ->
                    "This includes any late penalty.";
            case Mark.ByHand _ -> "Your instructor gave this mark."
                    + (hasReport ? " It replaces the points in the automatic report below." : "");
            case Mark.Earned earned -> timing(id, earned);
            case Mark.Skipped _, Mark.Total _ -> line.reason().isEmpty() ? "It counts as 0." : "";
        };
    }

    private String timing(String id, Mark.Earned mark) {
        String before = " Before the penalty, you had " + Mark.text(mark.earned()) + ".";
        boolean isExtended = book.intake.extensions.extend(line.student(), id);
        return (isExtended ? "Your deadline was extended. " : "") + Pages.late(mark)
                + (line.cell(id).isPenalized() ? before : "");
    }

    private void details(StringBuilder out, String id, Cell cell) {
        if (cell.written() != null) {
            out.append("<div class='card'><h2>").append(Markup.xml(Catalogue.title(id)))
                    .append(": your answer</h2>").append(Pages.answer(cell.written()))
                    .append("</div>");
        }
        if (cell.result() == null) return;
        boolean isOverruled = cell.isByHand() && !cell.byHand().isCarriedOver();
        if (isOverruled) {
            out.append("<details class='card'><summary>The automatic report on ")
                    .append(Markup.xml(Catalogue.title(id))).append("</summary>");
        }
        out.append("<section>").append(book.intake.store.read(cell.task().file()).page());
        for (String note : cell.result().notes()) {
            out.append(Pages.line("note", "Note: " + note + "."));
        }
        out.append(isOverruled ? "</section></details>" : "</section>");
    }
}
