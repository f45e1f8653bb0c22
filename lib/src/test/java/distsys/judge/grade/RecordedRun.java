package distsys.judge.grade;

import distsys.judge.grade.Mistakes.Mistake;
import distsys.run.Prints;
import java.util.List;

/**
 * Replays the run on which a mutant first fails. {@code ID.mistakes} has the outcome of each run of the visible check, in order, so it
 * names that run by its position: it cannot name one that the check doesn't make.
 */
public final class RecordedRun {

    private RecordedRun() {}

    /** Whether the mutant still fails the property meant to catch it, on the recorded run and with the recorded kind of violation. */
    public static boolean stillFails(Exercise exercise, Class<?> mutant, Mistake recorded) {
        String outcomes = recorded.outcomes().get(recorded.fails());
        if (outcomes == null) return false;
        Scope visible = exercise.visible();
        String fromFailure = outcomes.replaceFirst("^\\.*", "");
        int position = outcomes.length() - fromFailure.length();
        // No outcomes: the mutant did nothing on any run, which only all of them can show. Past the last run: it fails Trials.andOnce.
        Scope scope = outcomes.isEmpty() ? visible : visible.withRuns(1);
        if (!outcomes.isEmpty() && position < visible.runs()) {
            scope = new Scope(visible.name(), visible.cohort(), 1, visible.length(), visible.sizes(), List.of(visible.run(position)), true);
        }
        try (Prints prints = Prints.leftOut()) {
            Finding found = Sitting.of(exercise, LocalSubject.of(exercise, mutant), scope.briefly(), prints, recorded.fails());
            String now = found.outcomes().replaceFirst("^\\.*", "");
            // An outcome's first letter is its kind. The others hash its details, which differ for a mutant that reads the time of day.
            return found.verdict() == Verdict.FAIL && (outcomes.isEmpty() ? now.isEmpty() : now.startsWith(fromFailure.substring(0, 1)));
        } catch (LearnersFault _) {                         // the class is refused before any run
            return false;
        }
    }
}
