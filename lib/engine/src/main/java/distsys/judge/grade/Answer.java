package distsys.judge.grade;

import distsys.model.FromThePaper;
import distsys.progress.Progress;
import distsys.progress.WorkedSolutions;
import distsys.run.Prints;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A learner's class for an exercise. Checking it gives an {@link Attempt}, and saves what was
 * achieved. There are three ways to check it:
 *
 * <ul>
 *   <li>{@link #grade} serves {@code grade(…)} and {@code ./course grade FILE}.
 *   <li>{@link #check} serves the button "Check" on an exercise's screen.
 *   <li>{@link #submit} serves {@code submit(…)} and the button "Run the longer check".
 * </ul>
 *
 * <p>A class that is marked {@link FromThePaper} gets no stages and no hints. If it passes the
 * visible check, it passes all stages.
 */
final class Answer {

    final Exercise exercise;
    final List<Stage> stages;
    final Progress progress;
    /** Empty if it is not known. */
    final String source;
    private final Supplier<Class<?>> loading;
    private Class<?> type;
    /** Null for an answer in a cell. */
    private Supplier<String> fileAsCell;
    private boolean isFromThePaper;

    /** @param loading may throw a {@link LearnersFault} that says why there is no class */
    Answer(Exercise exercise, Supplier<Class<?>> loading, String source, Progress progress) {
        this.exercise = exercise;
        this.loading = loading;
        this.source = source;
        this.progress = progress;
        stages = Stages.of(exercise);
    }

    static Answer of(Exercise exercise, Class<?> type, Progress progress) {
        return of(exercise, type, type == null ? "" : CellClasses.source(type.getSimpleName()), progress);
    }

    static Answer of(Exercise exercise, Class<?> type, String source, Progress progress) {
        var answer = new Answer(exercise, () -> type, source, progress);
        answer.isFromThePaper = type != null && type.isAnnotationPresent(FromThePaper.class);
        return answer;
    }

    /** The caller says whether it has {@link FromThePaper}, because the class may not compile. */
    static Answer inFile(Exercise exercise, Supplier<Class<?>> loading, Supplier<String> asCell, boolean isFromThePaper,
            Progress progress) {
        var answer = new Answer(exercise, loading, "", progress);
        answer.isFromThePaper = isFromThePaper;
        answer.fileAsCell = asCell;
        return answer;
    }

    Class<?> type() {
        if (type == null) type = loading.get();
        return type;
    }

    LocalSubject<?> subject() {
        return LocalSubject.of(exercise, type());
    }

    boolean isFromThePaper() {
        return isFromThePaper;
    }

    boolean isFile() {
        return fileAsCell != null;
    }

    int lastStage() {
        return stages.size() - 1;
    }

    boolean hasDecisiveProperty() {
        return !exercise.decisiveProperty().isEmpty();
    }

    /** The first stage that no version has passed, or else the last. */
    int currentStage() {
        Map<String, String> passed = progress.stages(exercise.id());
        int stage = progress.pointsCoverStages(exercise.id()) ? lastStage() : 0;
        while (stage < lastStage() && passed.containsKey(stages.get(stage).id())) stage++;
        return stage;
    }

    /** Runs the visible check, and if that fails, finds the stage at which the answer is. */
    Attempt grade() {
        if (hasDecisiveProperty()) return check(lastStage());
        Nondeterminism.forget();
        Attempt whole = whole(exercise.visible());
        if (whole.isPassed() || lastStage() == 0 || isFromThePaper() || !whole.report().problem().isEmpty()) return saved(whole);
        Attempt staged = stagesUpTo(lastStage());
        return saved(staged.isPassed() ? whole.afterStages() : staged.with(whole));
    }

    /** Checks the stage with this index and those before it. If the last stage passes, the visible check follows. */
    Attempt check(int stage) {
        Nondeterminism.forget();
        if (lastStage() == 0 || isFromThePaper()) return saved(whole(exercise.visible()));
        Attempt staged = stagesUpTo(stage);
        if (staged.isPassed() && stage == lastStage()) return saved(whole(exercise.visible()).afterStages());
        // Points that are already earned must not wait for a stage that carries none.
        return saved(hasDecisiveProperty() && staged.report() == null ? staged.with(whole(exercise.visible())) : staged);
    }

    Attempt submit() {
        Nondeterminism.forget();
        Attempt attempt = saved(whole(exercise.submission().withCohort(Long.getLong("distsys.cohort", Scope.OPEN_COHORT))));
        Report report = attempt.report();
        if (report.verdict() != Verdict.FAULT) progress.submitted(exercise.id(), report.points(), report.outOf());
        return attempt;
    }

    private Attempt whole(Scope scope) {
        var judgements = new ArrayList<Judgement>();
        Report report = Grader.judge(exercise, scope, this::subject, judgements::addAll);
        List<Row> rows = Row.of(exercise, scope, report.findings(), judgements);
        if (isFromThePaper()) rows = rows.stream().map(Row::withoutHints).toList();
        Finding failure = obstacle(report);
        Row shown = rows.get(failure == null ? 0 : report.findings().indexOf(failure));
        boolean isViolation = failure != null && !judgements.isEmpty()
                && judgements.get(report.findings().indexOf(failure)).result() instanceof Judgement.Violated;
        if (isViolation && scope.isVisible()) {
            // Programs rely on a violation's first hint. The display goes by what the learner has asked for instead.
            report = report.withHints(shown.hints().stream().limit(Math.max(1, uncovered(shown).size())).toList(), shown.hints().size());
        }
        int stage = report.problem().isEmpty() ? lastStage() : 0;
        return new Attempt(this, stage, failure == null ? stages.size() : 0, rows, shown, report, List.of(), Nondeterminism.seen(), false);
    }

    /** The finding that keeps the exercise from being solved; null if there is none. */
    private Finding obstacle(Report report) {
        if (!hasDecisiveProperty() || report.verdict() == Verdict.FAULT) return report.failure();
        return report.findings().stream().filter(f -> f.key().equals(exercise.decisiveProperty()) && f.verdict() != Verdict.PASS)
                .findFirst().orElse(null);
    }

    private Attempt stagesUpTo(int last) {
        try (Prints prints = Prints.leftOut()) {
            Subject<?> subject = subject();
            var shared = new HashMap<Object, Object>();
            for (int i = 0; ; i++) {
                Scope scope = exercise.visible().ofStage(stages.get(i).seeds());
                List<Judgement> judgements = Sitting.of(exercise, subject, scope, prints, stages.get(i), shared);
                List<Row> rows = Row.of(exercise, scope, Judgement.findings(judgements), judgements);
                Row shown = Row.mostUrgent(rows);
                boolean isPassed = shown.state() == Row.State.PASSED;
                if (isPassed && i < last) continue;
                return new Attempt(this, i, isPassed ? i + 1 : i, rows, shown, null, List.of(), Nondeterminism.seen(), false);
            }
        } catch (LearnersFault unusable) {
            return whole(exercise.visible());                       // refuses the class too, with the reason, before any run
        }
    }

    private Attempt saved(Attempt attempt) {
        boolean isNew = attempt.stagesPassed() > currentStage();
        Report report = attempt.report();
        // The submission check runs no stages.
        int passed = hasDecisiveProperty() && lastStage() > 0 && attempt.isSubmission() ? 0 : attempt.stagesPassed();
        if (report != null && report.verdict() == Verdict.PASS && passed < stages.size()) progress.keepStagesOpen(exercise.id());
        if (report != null && report.verdict() != Verdict.FAULT) progress.checked(exercise.id(), report.points(), report.outOf());
        progress.passed(exercise.id(), stages.stream().limit(passed).map(Stage::id).toList(), isFile() ? fileAsCell.get() : source);
        return attempt.concluded(isNew);
    }

    /** The hints that the learner has asked for so far. */
    List<String> uncovered(Row row) {
        if (row.hints().isEmpty()) return List.of();
        return row.hints().stream().limit(progress.hints(exercise.id(), row.finding().key(), row.hints())).toList();
    }

    /** Uncovers the first {@code count} hints, and returns all that are uncovered. */
    List<String> uncover(Row row, int count) {
        progress.asked(exercise.id(), row.finding().key(), row.hints(), count);
        return uncovered(row);
    }

    /** The worked solution for the stage with this index, which is noted as seen; empty if there is none. */
    String solution(int stage) {
        String id = stages.get(stage).id(), solution = WorkedSolutions.of(exercise.id(), id).orElse("");
        if (!solution.isEmpty()) progress.sawSolution(exercise.id(), id);
        return solution;
    }
}
