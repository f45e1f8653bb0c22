package distsys.classroom.reports;

import distsys.classroom.marks.Mark;
import distsys.classroom.marks.Reason;
import distsys.classroom.reports.Gradebook.Cell;
import distsys.classroom.reports.Gradebook.Line;
import distsys.classroom.results.LastMark;
import distsys.classroom.roster.ClassList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the marks with those of the last run that finished. */
final class MarkChanges {

    private static final String BLANK = "blank";

    private final Gradebook book;

    MarkChanges(Gradebook book) {
        this.book = book;
    }

    /** A line for each mark that differs; empty on a first run. The marks are then remembered. */
    Optional<List<String>> report() throws IOException {
        var gone = new LinkedHashMap<>(book.last.marks);
        boolean isFirstRun = !book.last.exists;
        var changes = new ArrayList<String>();
        var marks = new ArrayList<LastMark>();
        for (Line line : book.lines) {
            line.cells().forEach((id, cell) -> {
                LastMark was = gone.remove(List.of(line.student().key(), id));
                if (Stream.of(Reason.AWAITED, Reason.GONE, Reason.CHANGED)
                        .anyMatch(cell::waitsFor)) {
                    if (was != null) marks.add(was);
                    return;
                }
                if (!(cell.mark() instanceof Mark.Skipped)) {
                    marks.add(new LastMark(line.student().key(), id, cell.text(),
                            book.last.basis(line.work(), id)));
                }
                String earlier = was == null ? "" : was.mark();
                if (earlier.equals(cell.text())) return;
                changes.add(line.name() + ", " + id + ": " + shown(earlier) + " → "
                        + shown(cell.text()) + cause(cell));
            });
        }
        gone.values().stream().filter(mark -> !mark.mark().isEmpty()).distinct().forEach(mark ->
                changes.add(book.intake.students.lookUp(mark.student()).map(ClassList.Named::name)
                        .orElse(mark.student()) + ", " + mark.exercise() + ": " + mark.mark()
                        + " → " + BLANK));
        if (!isFirstRun || !book.waitsFor(Reason.AWAITED)) LastMark.save(book.intake.store, marks);
        return isFirstRun ? Optional.empty() : Optional.of(changes);
    }

    private static String cause(Cell cell) {
        if (cell.isPenalized() && cell.mark() instanceof Mark.Earned mark) {
            return " (" + Mark.text(mark.earned()) + " less the late penalty)";
        }
        return cell.isByHand() ? " (by hand)" : "";
    }

    private static String shown(String mark) {
        return mark.isEmpty() ? BLANK : mark;
    }
}
