package distsys.exercise.failure;

import distsys.algo.failure.Answer;
import distsys.algo.failure.Diagnosis;
import distsys.algo.failure.Examiner;
import distsys.algo.failure.Suspect;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Fault.Lie;
import distsys.run.Outcome;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** A process under examination in which something goes wrong, or nothing; what it answered, and what that is. */
final class Examination {

    /** In milliseconds. Longer ones than the 100 ms between two questions leave an answer time to be overtaken. */
    private static final List<Integer> BOUNDS = List.of(50, 120, 600, 1_000);
    /** The longest delay of a message, so that questions arrive in order: else a crash could leave a gap before an answer. */
    private static final int LONGEST = 45;

    /** Questions in a long run: more than a {@code long} has bits, and beyond 127, up to which {@code ==} works on {@code Integer}s. */
    private static final int MANY = 130;

    private static final int SUSPECT = 1;

    private final Trace trace;
    private final List<Answer> answers;
    private final int questions, bound;

    private Examination(Trial<Diagnosis> trial) {
        Draws kind = trial.draws(3);
        boolean isLong = trial.length() > 1 && kind.chance(0.12);
        questions = (isLong ? MANY : 3) + trial.length();
        Draws draws = trial.draws(2);
        bound = draws.pick(BOUNDS);
        // Where every message takes half of it, every answer comes after exactly that time.
        var latency = draws.nextInt(4) == 0 ? Distribution.constant(Duration.ofMillis(bound / 2))
                : Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(Math.min(LONGEST, bound * 2 / 5)));
        List<Supplier<? extends Node<?>>> nodes = List.of(() -> new Examiner(questions), Suspect::new);
        var settings = trial.settings().withLatency(latency)
                .withFaults(isLong ? faultsOfLongRun(kind, trial.draws(1)) : faults(trial.draws(1), 1))
                .withUntil(Duration.ofMillis(100L * questions + 1_500 + 4L * bound));
        Outcome<Node<?>> outcome = trial.run(settings, nodes);
        trace = outcome.trace();
        answers = ((Examiner) outcome.nodes().getFirst()).answers();
    }

    static Examination of(Trial<Diagnosis> trial) {
        return trial.once("examination", () -> new Examination(trial));
    }

    /** Mostly at its end, so that each class has to be recognized with large numbers: a crash anywhere would leave few answers. */
    private List<Fault> faultsOfLongRun(Draws kind, Draws draws) {
        int late = MANY + draws.nextInt(questions - MANY);
        return switch (kind.nextInt(5)) {
            case 0 -> List.of();
            case 1 -> List.of(new Fault.Crash(before(late + 1), null, SUSPECT));
            case 2 -> List.of(new Fault.Crash(before(late), before(late + 1), SUSPECT));
            case 3 -> faults(draws, MANY);
            default -> faults(draws, 1);
        };
    }

    /** Up to three faults, from this question on; what they lead to is read off the answers, for some meet no question. */
    private List<Fault> faults(Draws draws, int earliest) {
        var faults = new ArrayList<Fault>();
        int silentFrom = questions + 1;
        for (int i = draws.nextInt(4); i > 0; i--) {
            int first = earliest + draws.nextInt(questions - earliest + 1);
            Duration from = before(first), until = before(first + 1 + draws.nextInt(2));
            switch (draws.nextInt(8)) {
                case 0 -> {
                    faults.add(new Fault.Crash(from, null, SUSPECT));
                    silentFrom = Math.min(silentFrom, first);
                }
                case 1 -> faults.add(new Fault.Crash(from, until, SUSPECT));
                case 2 -> faults.add(new Fault.Cut(from, until, List.of(0), List.of(SUSPECT), draws.chance(0.5)));
                case 3, 4 -> faults.add(new Fault.Slow(from, until, SUSPECT, Duration.ofMillis(bound + 10 + draws.nextInt(200))));
                case 5 -> faults.add(new Fault.Pause(from, until, SUSPECT));
                default -> faults.add(new Fault.Byzantine(from, until, SUSPECT, Lie.LIE));
            }
        }
        // The last answer but one comes last, and still in time.
        if (bound > 500 && silentFrom > 2 && draws.chance(0.7)) {
            faults.add(new Fault.Lag(before(silentFrom - 2), before(silentFrom - 1), List.of(SUSPECT), List.of(0),
                    Duration.ofMillis(200 + draws.nextInt(200))));
        }
        return faults;
    }

    /** When no question is on its way, and this one is the next. */
    private static Duration before(int question) {
        return Duration.ofMillis(100L * question - 40);
    }

    Trace trace() {
        return trace;
    }

    int questions() {
        return questions;
    }

    /** A process without failures answers after at most so many milliseconds. */
    int bound() {
        return bound;
    }

    List<Answer> answers() {
        return answers;
    }

    /** Whether an answer took exactly as long as it may. */
    boolean isJustInTime() {
        return answers.stream().anyMatch(a -> a.millis() == bound);
    }

    /** Whether an answer arrived before that to an earlier question. */
    boolean overtaken() {
        for (int i = 1; i < answers.size(); i++) if (answers.get(i).question() < answers.get(i - 1).question()) return true;
        return false;
    }

    /** The smallest class that explains these answers. */
    String truth() {
        return truth(questions, bound, answers);
    }

    /** The same for answers that come from no run. */
    static String truth(int questions, int bound, List<Answer> answers) {
        boolean missing = false, gapThenAnswer = false, late = false, wrong = false;
        var byQuestion = new Answer[questions + 1];
        for (Answer a : answers) byQuestion[a.question()] = a;
        for (int q = 1; q <= questions; q++) {
            Answer answer = byQuestion[q];
            if (answer == null) {
                missing = true;
                continue;
            }
            if (missing) gapThenAnswer = true;
            if (answer.millis() > bound) late = true;
            if (!answer.right()) wrong = true;
        }
        return wrong ? "byzantine" : late ? "timing" : gapThenAnswer ? "omission" : missing ? "crash" : "none";
    }
}
