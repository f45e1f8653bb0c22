package distsys.exercise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import distsys.exercise.Answers.Wrong;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Finding;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Mistakes;
import distsys.judge.grade.Mistakes.Mistake;
import distsys.judge.grade.Report;
import distsys.judge.grade.Told;
import distsys.judge.grade.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** How an exercise's mutants behave in the visible check: what {@link Mistakes} compares a learner's answer with. */
final class Behaviour {

    private static final Path RESOURCES = Path.of("src", "main", "resources"), BUILT = Path.of("target", "classes");

    private Behaviour() {}

    /** Writes the file anew. A mutant that the seeds of the visible check miss gets a run of its own there. */
    static void write(Exercise exercise) {
        var plain = exercise.visible().withAlso(List.of());
        var runs = new ArrayList<Told>();
        var known = new ArrayList<Mistake>();
        for (Wrong mutant : Answers.wrong(exercise)) {
            if (finds(Grader.grade(exercise, mutant.code(), plain.withAlso(runs)), mutant)) continue;
            Finding late = finding(Grader.grade(exercise, mutant.code(), exercise.submission()), mutant);
            if (late.verdict() == Verdict.FAIL && late.told() != null && late.seed() != 0) runs.add(late.told());
        }
        for (Wrong mutant : Answers.wrong(exercise)) {
            var findings = Grader.grade(exercise, mutant.code(), plain.withAlso(runs)).findings();
            known.add(new Mistake(mutant.toString(), mutant.fails(), mutant.hints(), Mistakes.outcomes(findings)));
        }
        String text = new Mistakes(runs, known).text(), place = exercise.getClass().getPackageName().replace('.', '/');
        try {
            for (Path root : List.of(RESOURCES, BUILT)) {
                Files.writeString(Files.createDirectories(root.resolve(place)).resolve(exercise.id() + ".mistakes"), text);
            }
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

    /** A learner who makes this mistake is shown its hints. */
    static void hasItsHints(Exercise exercise, Wrong mutant, Report visible) {
        if (mutant.hints().isEmpty() || visible.failure().headline().equals("No answer:")) return;
        Mistake like = Mistakes.of(exercise).like(visible.findings(), visible.failure().key());
        assertNotNull(like, () -> "no hint is shown for " + mutant + ": run ./course test TOPIC --rewrite; if that does not help, another "
                + "mutant behaves alike and needs the same hints");
        assertEquals(mutant.hints(), like.hints(), () -> mutant + " is taken for " + like.name());
    }
}
