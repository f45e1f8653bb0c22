package distsys.exercise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import distsys.exercise.Answers.Wrong;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Finding;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Mistakes;
import distsys.judge.grade.Mistakes.Mistake;
import distsys.judge.grade.Report;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** How an exercise's mutants behave in the visible check: what {@link Mistakes} compares a learner's answer with. */
final class Behaviour {

    /** {@code ./course test} has this folder on the class path, so the check sees a new file at once. */
    private static final Path RESOURCES = Path.of("src", "main", "resources");

    private Behaviour() {}

    /** Each mutant's report on this scope. */
    static Map<Wrong, Report> reports(Exercise exercise, Scope scope) {
        var reports = new LinkedHashMap<Wrong, Report>();
        for (Wrong mutant : Answers.wrong(exercise)) reports.put(mutant, Grader.grade(exercise, mutant.code(), scope));
        return reports;
    }

    /**
     * Writes the file again. A mutant that the visible check misses gets a run of its own there. The runs that the file has stay, so
     * that the mutants need not be graded twice each time; delete it to start afresh.
     *
     * @return each mutant's report on the visible check as it is now
     */
    static Map<Wrong, Report> write(Exercise exercise) {
        Scope before = exercise.visible();
        var runs = new ArrayList<>(before.also());
        Map<Wrong, Report> reports = reports(exercise, before);
        reports.forEach((mutant, report) -> {
            if (finds(report, mutant)) return;
            if (!runs.equals(before.also()) && finds(Grader.grade(exercise, mutant.code(), before.withAlso(runs)), mutant)) return;
            Finding late = finding(Grader.grade(exercise, mutant.code(), exercise.submission()), mutant);
            if (late.verdict() == Verdict.FAIL && late.told() != null && late.seed() != 0) runs.add(late.told());
        });
        if (!runs.equals(before.also())) reports = reports(exercise, before.withAlso(runs));
        var known = new ArrayList<Mistake>();
        reports.forEach((mutant, report) ->
                known.add(new Mistake(mutant.toString(), mutant.fails(), mutant.hints(), Mistakes.outcomes(report.findings()))));
        save(exercise, new Mistakes(runs, known));
        return reports;
    }

    /** Brings reworded hints into the file, without grading anything. In CI that is a failure, since nobody would commit it. */
    static void copyHints(Exercise exercise, List<Wrong> mutants) {
        Mistakes recorded = Mistakes.of(exercise);
        Map<String, List<String>> hints = mutants.stream().collect(Collectors.toMap(Wrong::toString, Wrong::hints));
        var reworded = new Mistakes(recorded.runs(), recorded.known().stream()
                .map(m -> new Mistake(m.name(), m.fails(), hints.getOrDefault(m.name(), m.hints()), m.outcomes())).toList());
        if (reworded.equals(recorded)) return;
        assertNull(System.getenv("CI"), exercise.id() + ".mistakes has old hints; run the topic's test, and commit that file");
        save(exercise, reworded);
        System.out.println("#note " + exercise.id() + ".mistakes has the reworded hints now; commit it");
    }

    private static void save(Exercise exercise, Mistakes mistakes) {
        String text = mistakes.text(), place = exercise.getClass().getPackageName().replace('.', '/');
        try {
            Files.writeString(Files.createDirectories(RESOURCES.resolve(place)).resolve(exercise.id() + ".mistakes"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Finding finding(Report report, Wrong mutant) {
        return report.findings().stream().filter(f -> f.key().equals(mutant.fails())).findFirst()
                .orElseThrow(() -> new IllegalStateException(mutant + " is meant to fail for " + mutant.fails()
                        + ", which is no property"));
    }

    static boolean finds(Report report, Wrong mutant) {
        return finding(report, mutant).verdict() == Verdict.FAIL;
    }

    /** The mutant resembles its own record most. {@code HintsTest} checks that a record leads to its hints. */
    static void hasItsHints(Exercise exercise, Wrong mutant, Report visible) {
        if (mutant.hints().isEmpty() || List.of("No answer:", "Your code failed:").contains(visible.failure().headline())) return;
        Mistake like = Mistakes.of(exercise).like(visible.findings(), visible.failure().key());
        assertNotNull(like, () -> "no hint is shown for " + mutant + ": run ./course test TOPIC --rewrite; if that does not help, another "
                + "mutant behaves alike and needs the same hints");
        assertEquals(mutant.hints(), like.hints(), () -> mutant + " is taken for " + like.name());
    }
}
