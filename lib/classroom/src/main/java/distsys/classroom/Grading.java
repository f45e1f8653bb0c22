package distsys.classroom;

import distsys.classroom.intake.Intake;
import distsys.classroom.intake.Task;
import distsys.classroom.results.Result;
import distsys.classroom.results.Store;
import distsys.classroom.roster.Student;
import distsys.classroom.sandbox.Sandbox;
import distsys.classroom.week.Week.Setting;
import distsys.judge.grade.Exercise;
import java.io.IOException;
import java.util.List;

/** Grades one attempt, or finds that an earlier result for it still holds. */
final class Grading {

    private final GradeOrder order;
    private final Intake intake;

    Grading(GradeOrder order, Intake intake) {
        this.order = order;
        this.intake = intake;
    }

    /**
     * The saved result, if it is about this very work on these seeds; else null. One from another
     * version of the course holds if the run names other exercises. One from before the cohort was
     * saved also holds until a cohort is given, since grading again would use the open seeds.
     */
    Result standing(Task task) throws IOException {
        Result kept = intake.store.read(task.file());
        if (kept == null) return null;
        String key = key(task), id = task.exercise().id();
        if (!kept.isMark()) return kept.key().equals(withBudget(key)) ? kept : null;
        if (kept.key().equals(key)) return kept;
        if (Store.areAlike(kept.key(), key)) return order.asksFor(id) ? null : kept;
        boolean hasOwnSeeds = order.week().get(Setting.COHORT) != null
                || order.week().is(Setting.PER_STUDENT);
        boolean isWanted = order.changes().exercises().contains(id)
                || order.asksFor(id) && hasOwnSeeds;
        return Store.isOfEarlierRelease(kept, task.work()) && !isWanted ? kept : null;
    }

    /** The same, or else a saved failure that another share has just had with this work. */
    Result latest(Task task) throws IOException {
        Result standing = standing(task);
        if (standing != null) return standing;
        Result kept = intake.store.read(task.file());
        return kept != null && kept.key().equals(key(task)) ? kept : null;
    }

    /** Saves nothing. A failure of ours becomes a result, so that the others are still graded. */
    Result grade(Task task, String key) {
        Exercise exercise = task.exercise();
        try {
            var answer = new Sandbox.Answer(exercise, task.submission().work(), task.name(),
                    names(task));
            Sandbox.Outcome outcome = Sandbox.check(answer, order.scope(task), order.budget());
            if (outcome.ending() == Sandbox.Ending.FINISHED) {
                return Result.of(key, task.work(), task.owner(), exercise, outcome.report(),
                        outcome.notes(), outcome.ended());
            }
            return Result.unfinished(
                    outcome.ending() == Sandbox.Ending.OVER_BUDGET ? withBudget(key) : key,
                    task.work(), task.owner(), exercise, outcome.ended());
        } catch (IOException | RuntimeException | Error ours) {
            return Result.fault(key, task.work(), task.owner(), exercise, ours);
        }
    }

    /** For a submission that was too slow twice: it is tried again only with another budget. */
    private String withBudget(String key) {
        return key + "|" + order.budget();
    }

    String key(Task task) throws IOException {
        return Store.key(task.work(), task.exercise().id(), order.scope(task), names(task));
    }

    /** What the list calls its authors, if they have answered questions under a name. */
    private List<String> names(Task task) {
        boolean isAsked = task.submission().work().cells().stream()
                .anyMatch(cell -> cell.contains("questions(") || cell.contains("record("));
        return intake.students.of(task.owner()).stream().map(Student::row)
                .filter(row -> isAsked && row != null)
                .flatMap(row -> intake.students.roster().identifyingCells(row).stream()).toList();
    }
}
