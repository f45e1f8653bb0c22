package distsys.judge.grade;

import distsys.judge.grade.Mistakes.Mistake;
import distsys.run.Prints;

/**
 * Replays the run on which a mutant first fails. {@code ID.mistakes} has the outcome of each run of the visible check, in order, so it
 * names that run by its position: it cannot name one that the check doesn't make.
 */
public final class RecordedRun {

    private RecordedRun() {}

    /** Whether the mutant still fails the property meant to catch it, on the recorded run and with the recorded kind of violation. */
    public static boolean stillFails(Exercise exercise, Scope visible, Class<?> mutant, Mistake recorded) {
        String outcomes = recorded.outcomes().get(recorded.fails());
        if (outcomes == null) return false;
        try (Prints prints = Prints.leftOut()) {
            Subject<?> subject = LocalSubject.of(exercise, mutant);
            if (outcomes.isEmpty()) {                       // the mutant did nothing on any run, which only all of them can show
                Finding found = Sitting.of(exercise, subject, visible.briefly(), prints, recorded.fails(), null);
                return found.verdict() == Verdict.FAIL && found.outcomes().isEmpty();
            }
            String fromFailure = outcomes.replaceFirst("^\\.*", "");
            int position = outcomes.length() - fromFailure.length();
            // The scripted run of Trials.andOnce comes after all others, and seed 0 stands for it.
            Told run = position < visible.runs() ? visible.run(position) : new Told(0, visible.smallest(), visible.length(0));
            Finding found = Sitting.of(exercise, subject, visible, prints, recorded.fails(), run);
            // An outcome's first letter is its kind. The others hash its details, which differ for a mutant that reads the time of day.
            return found.outcomes().startsWith(fromFailure.substring(0, 1));
        } catch (LearnersFault _) {                         // the class is refused before any run
            return false;
        }
    }
}
