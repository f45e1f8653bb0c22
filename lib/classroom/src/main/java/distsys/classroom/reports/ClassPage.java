package distsys.classroom.reports;

import distsys.classroom.files.Console;
import distsys.classroom.intake.HandIns;
import distsys.classroom.intake.Intake;
import distsys.classroom.marks.Mark;
import distsys.classroom.marks.Reason;
import distsys.classroom.reports.Gradebook.Cell;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.results.Result;
import distsys.classroom.roster.Student;
import distsys.classroom.sandbox.Sandbox;
import distsys.classroom.uploads.Submission;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Week;
import distsys.judge.grade.Verdict;
import distsys.see.text.Markup;
import distsys.trace.Plural;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page on the whole class, which only staff should see. */
final class ClassPage {

    static final String FILE = "class.html";

    /** While the run goes on, the page follows it. */
    private static final String AGAIN = "<meta http-equiv='refresh' content='5'>";
    private static final String UNUSABLE = "The class is missing, or does not compile";

    private final Gradebook book;
    private final Intake intake;
    private final Function<Student, String> pages;
    private final StringBuilder out;

    /**
     * @param pages    the name of each student's page
     * @param progress empty if the run is over
     */
    ClassPage(Gradebook book, Function<Student, String> pages, boolean isIsolated,
              String progress) {
        this.book = book;
        this.pages = pages;
        intake = book.intake;
        out = Pages.begin("The class", progress.isEmpty() ? "" : AGAIN);
        if (!isIsolated) {
            out.append("<p class='card' role='alert'><b>Warning.</b> ")
                    .append(Markup.xml(Sandbox.MISSING)).append("</p>");
        }
        if (!progress.isEmpty()) out.append("<p>").append(Markup.xml(progress)).append("</p>");
    }

    String html() {
        list("No total yet", book.lines.stream().flatMap(ClassPage::waiting));
        list("Not in the list of students", intake.students.strangers().stream());
        totals();
        var ids = new TreeSet<>(book.exercises);
        ids.addAll(book.questions());
        ids.forEach(this::exercise);
        list("Ended by the grader", book.lines.stream().flatMap(line -> line.cells().values()
                .stream().map(Cell::result).filter(r -> r != null && !r.ended().isEmpty())
                .map(r -> line.name() + ", " + r.exercise() + ": it " + r.ended())));
        list("Files that the grader could not use", book.lines.stream()
                .flatMap(line -> HandIns.described(line.work().unread()).stream()).distinct());
        list("Extensions", Stream.concat(intake.extensions.ofMoodle().stream(),
                intake.week.table(Week.Table.EXTENSIONS).entrySet().stream()
                        .map(given -> given.getKey() + " until " + given.getValue())));
        list("Typed into the platform's text box", book.lines.stream().flatMap(line -> line.work()
                .files().stream().filter(Submission::isTextEntry)
                .map(file -> line.name() + ": " + String.join(" ", file.prose().values()))));
        list("Drafts that were never submitted, and are graded all the same",
                RunSummary.drafts(intake).stream());
        return out.append(Pages.END).toString();
    }

    /** The usual waits, for the grader and for a marker, need no attention. */
    private static Stream<String> waiting(Line line) {
        return line.reason().filter(reason -> reason.compareTo(Reason.AWAITED) < 0).stream()
                .map(reason -> {
                    List<String> files = reason == Reason.OTHER_WORK ? line.places()
                            : line.obstacles();
                    return line.name() + ": " + reason.words()
                            + (files.isEmpty() ? "" : " (" + Console.some(files) + ")");
                });
    }

    private void list(String title, Stream<String> items) {
        String lines = items.map(line -> "<li>" + Markup.xml(line) + "</li>")
                .collect(Collectors.joining());
        if (lines.isEmpty()) return;
        out.append("<div class='card'><h2>").append(Markup.xml(title)).append("</h2><ul>")
                .append(lines).append("</ul></div>");
    }

    private void totals() {
        out.append("<div class='card'><h2>Totals</h2><table><tr><th>student</th>");
        book.exercises.forEach(id -> out.append("<th class='n'>").append(id).append("</th>"));
        out.append("<th class='n'>total").append(intake.isOpen() ? "" : " of " + book.fullMarks())
                .append("</th></tr>");
        for (Line line : book.lines) {
            name(line);
            book.exercises.forEach(id -> number(shown(line, line.cell(id).mark())));
            number("<b>" + shown(line, line.total()) + "</b>");
            out.append("</tr>");
        }
        out.append("</table></div>");
    }

    private static String shown(Line line, Mark mark) {
        return switch (mark) {
            case Mark.Given given -> Mark.text(given.points());
            case Mark.Waiting(Reason reason) -> reason.words();
            case Mark.Skipped _ -> line.student().uploads().isEmpty() ? "–" : "no answer";
        };
    }

    private void name(Line line) {
        String file = URLEncoder.encode(pages.apply(line.student()), StandardCharsets.UTF_8);
        out.append("<tr><td><a href='students/").append(file.replace("+", "%20"))
                .append(".html'>").append(Markup.xml(line.name())).append("</a></td>");
    }

    private void number(String html) {
        out.append("<td class='n'>").append(html).append("</td>");
    }

    private void exercise(String id) {
        List<Line> lines = book.lines.stream().filter(line -> line.cells().containsKey(id)
                && (!line.student().uploads().isEmpty() || line.cell(id).isByHand())).toList();
        List<Cell> cells = lines.stream().map(line -> line.cell(id))
                .filter(cell -> !(cell.mark() instanceof Mark.Skipped)).toList();
        out.append("<div class='card'><h2>").append(Markup.xml(Catalogue.title(id)))
                .append("</h2>");
        if (Catalogue.isWritten(id)) question(id, cells);
        else results(id, cells.stream().filter(cell -> cell.result() != null).toList());
        if (!lines.isEmpty()) {
            out.append("<table><tr><th>student</th><th class='n'>points</th><th>why</th>")
                    .append("<th>notes</th></tr>");
            lines.forEach(line -> student(line, id));
            out.append("</table>");
        }
        out.append("</div>");
    }

    private void question(String id, List<Cell> cells) {
        long left = cells.stream()
                .filter(cell -> cell.waitsFor(Reason.UNMARKED) || cell.waitsFor(Reason.CHANGED))
                .count();
        out.append("<div class='sub'>").append(book.exercises.contains(id)
                        ? cells.size() - left + " of " + cells.size() + " marked" : "Not due")
                .append(" · <a href='").append(Markup.xml(MarkingPage.file(id)))
                .append("'>Mark the answers</a></div>");
    }

    private void results(String id, List<Cell> graded) {
        List<Result> marked = graded.stream().map(Cell::result).filter(Result::isMark).toList();
        if (marked.isEmpty()) return;
        boolean isAdjusted = graded.stream().anyMatch(c -> c.isPenalized() || c.isByHand());
        double mean = marked.stream().mapToInt(Result::points).average().orElseThrow();
        out.append("<div class='sub'>").append(Plural.of(graded.size(), "submission")).append(", ")
                .append(marked.stream().filter(result -> result.verdict() == Verdict.PASS).count())
                .append(" with all points, mean ").append(String.format(Locale.ROOT, "%.1f", mean))
                .append(" of ").append(Catalogue.points(id))
                .append(isAdjusted ? ", before late penalties and marks by hand" : "")
                .append("</div>");
        failures(graded);
    }

    private static List<String> failing(Result result) {
        boolean isUnusable = result.verdict() == Verdict.FAIL && result.failing().isEmpty();
        return isUnusable ? List.of(UNUSABLE) : result.failing();
    }

    /** What fails how often, and a report that shows the most frequent one. */
    private void failures(List<Cell> graded) {
        var failing = new TreeMap<String, List<Cell>>();
        graded.forEach(cell -> failing(cell.result()).forEach(sentence ->
                failing.computeIfAbsent(sentence, _ -> new ArrayList<>()).add(cell)));
        if (failing.isEmpty()) return;
        List<String> most = failing.keySet().stream()
                .sorted(Comparator.comparingInt(sentence -> -failing.get(sentence).size()))
                .toList();
        out.append("<table><tr><th>what fails</th><th class='n'>submissions</th></tr>");
        for (String sentence : most) {
            out.append("<tr><td>✗ ").append(Markup.xml(sentence)).append("</td>");
            number(String.valueOf(failing.get(sentence).size()));
            out.append("</tr>");
        }
        // The fewer other failures it has, the more it says about this one.
        Cell typical = Collections.min(failing.get(most.getFirst()),
                Comparator.comparingInt(cell -> cell.result().failing().size()));
        out.append("</table><details><summary>The whole report on one submission that fails “")
                .append(Markup.xml(most.getFirst())).append("”</summary>")
                .append(intake.store.read(typical.task().file()).page()).append("</details>");
    }

    private void student(Line line, String id) {
        Cell cell = line.cell(id);
        name(line);
        number(shown(line, cell.mark())
                + (cell.mark() instanceof Mark.Given ? " / " + Catalogue.points(id) : ""));
        out.append("<td>").append(Markup.xml(cell.result() == null ? "" : cell.result().why()))
                .append("</td><td>").append(Markup.xml(notes(line, id))).append("</td></tr>");
    }

    private static String notes(Line line, String id) {
        Cell cell = line.cell(id);
        var all = new ArrayList<>(List.of(Pages.late(cell.mark())));
        if (cell.result() != null) {
            cell.result().notes().forEach(note -> all.add(note + "."));
            int files = line.work().attemptsAt(id).size();
            if (files > 1) {
                all.add("Of " + files + " attempts, " + cell.task().place() + " counts.");
            }
        }
        if (cell.isPenalized() && cell.mark() instanceof Mark.Earned mark) {
            all.add("Before the penalty: " + Mark.text(mark.earned()) + ".");
        }
        if (cell.isByHand() && !Catalogue.isWritten(id)) {
            boolean hasPoints = cell.result() != null && cell.result().isMark();
            all.add("Marked by hand"
                    + (hasPoints ? "; the grader gave " + cell.result().points() : "") + ".");
        }
        if (!cell.comment().isEmpty()) all.add("“" + cell.comment() + "”");
        return String.join(" ", all).strip();
    }
}
