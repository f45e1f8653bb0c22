package distsys.judge.grade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.progress.Progress;
import distsys.progress.WorkedSolutions;
import distsys.see.canvas.Sheet;
import distsys.see.html.Scripts;
import distsys.see.touch.Responders;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Answers the buttons of a report and of an exercise's screen, which asks under the name
 * {@code exercise}. Each question has the fields {@code exercise} and {@code do}, and any answer
 * may be {@code {"problem": sentence}}. These are the values of {@code do}:
 *
 * <ul>
 *   <li>{@code check} may take {@code stage}, {@code class} and {@code source}. The answer has
 *       {@code passed}, {@code solved}, {@code label}, {@code headline}, {@code detail},
 *       {@code stages}, {@code rows}, and the key of the row that is {@code shown}.
 *       {@link CellClasses} finds the class, so nothing is compiled.
 *   <li>{@code submit} may take {@code class}, and has the same answer. With {@code asReport}, the
 *       answer is the report's {@code html} instead.
 *   <li>{@code run} takes a row's {@code key} or a passed {@code stage}, and gives {@code html}.
 *   <li>{@code hint} takes a {@code key}, and gives {@code allHints} and the {@code hints} that are
 *       uncovered so far: one more than before, unless a {@code count} is given.
 *   <li>{@code solution} may take a {@code stage}, and gives {@code solution} and {@code yours}.
 *   <li>{@code passed} takes a {@code stage}, and gives the last {@code source} that passed it.
 *   <li>{@code next} gives a {@code sentence} on what remains, and where to go.
 * </ul>
 */
public final class ExerciseResponder implements Responders.Responder {

    private static volatile Function<String, ObjectNode> next = _ -> problem("To see what comes next, run progress().");

    private final Progress progress;
    /** The last check of each exercise. */
    private final Map<String, Attempt> attempts = new HashMap<>();

    ExerciseResponder(Progress progress) {
        this.progress = progress;
    }

    /**
     * For the kernel: from now on, questions with the name "exercise" are answered.
     *
     * @param after says what remains to be done after the exercise with a given id
     */
    public static void install(Function<String, ObjectNode> after) {
        next = after;
        Responders.registerForGood("exercise", new ExerciseResponder(Progress.here()));
    }

    /** The element around a report's card, whose buttons work from now on. */
    static String offer(Attempt attempt, String card) {
        var responder = new ExerciseResponder(attempt.answer().progress);
        responder.attempts.put(attempt.answer().exercise.id(), attempt);
        return Responders.offer("report", responder, card);
    }

    @Override public ObjectNode hello() {
        return Responders.object().put("hasSolution", attempts.keySet().stream().anyMatch(WorkedSolutions::exist))
                .put("script", Scripts.ofControls(Sheet.resource("touch/report.css"), "live/elements", "touch/asking", "touch/report"));
    }

    @Override public ObjectNode answer(JsonNode question) {
        try {
            Exercise exercise = Exercises.named(question.path("exercise").asText());
            return switch (question.path("do").asText()) {
                case "check" -> {
                    Answer answer = latest(exercise, question);
                    yield result(answer.check(stage(exercise, question, answer.currentStage())));
                }
                case "submit" -> {
                    Attempt attempt = latest(exercise, question).submit();
                    yield question.has("asReport") ? html(attempt.published().html()) : result(attempt);
                }
                case "run" -> run(last(exercise), question);
                case "hint" -> hint(last(exercise), question);
                case "solution" -> solution(exercise, question);
                case "passed" -> {
                    String source = progress.stages(exercise.id()).getOrDefault(question.path("stage").asText(), "");
                    yield source.isEmpty() ? problem("No version that passed this stage was saved.")
                            : Responders.object().put("source", source);
                }
                case "next" -> next.apply(exercise.id());
                default -> problem("This version of the course cannot do \"" + question.path("do").asText() + "\". Reload the page.");
            };
        } catch (IllegalArgumentException refused) {
            return problem(refused.getMessage());
        }
    }

    private static int stage(Exercise exercise, JsonNode question, int otherwise) {
        return question.hasNonNull("stage") ? Stages.indexOf(exercise, question.get("stage").asText()) : otherwise;
    }

    private Attempt last(Exercise exercise) {
        if (!attempts.containsKey(exercise.id())) throw new IllegalArgumentException("Check your code first.");
        return attempts.get(exercise.id());
    }

    /** The class as it is now, which may be newer than the report whose button was clicked. */
    private Answer latest(Exercise exercise, JsonNode question) {
        Class<?> checked = question.has("asReport") ? last(exercise).answer().type() : null;
        String name = question.path("class").asText(checked == null ? exercise.answer() : checked.getSimpleName());
        Class<?> type = CellClasses.source(name).isEmpty() ? checked : CellClasses.type(name);
        if (type == null) {
            String why = Drafts.why(name), unknown = Drafts.unresolved(name);
            if (why.isEmpty() && !unknown.isEmpty()) throw new IllegalArgumentException(Drafts.ended(unknown));
            throw new IllegalArgumentException(why.isEmpty() ? "There is no class " + name + " to check. Keep that name, and run its cell."
                    : "Your last version of " + name + " " + Drafts.ended(why));
        }
        String draft = Drafts.problem(type);
        if (!draft.isEmpty()) throw new IllegalArgumentException(draft);
        return Answer.of(exercise, type, question.path("source").asText(CellClasses.source(name)), progress);
    }

    private static ObjectNode run(Attempt attempt, JsonNode question) {
        CheckedRun run = question.has("key") ? attempt.run(attempt.row(question.get("key").asText()))
                : attempt.workingRun(stage(attempt.answer().exercise, question, attempt.stage()));
        return html(run.picture() + run.calls());
    }

    private static ObjectNode hint(Attempt attempt, JsonNode question) {
        Row row = attempt.row(question.path("key").asText(attempt.shown().id()));
        attempt.answer().uncover(row, question.path("count").asInt(attempt.answer().uncovered(row).size() + 1));
        return withHints(Responders.object(), attempt.answer(), row);
    }

    private ObjectNode solution(Exercise exercise, JsonNode question) {
        Answer answer = attempts.containsKey(exercise.id()) ? last(exercise).answer() : Answer.of(exercise, null, progress);
        String solution = answer.solution(stage(exercise, question, answer.lastStage()));
        return solution.isEmpty() ? problem(Attempt.NO_SOLUTION)
                : Responders.object().put("solution", solution).put("yours", answer.source);
    }

    private ObjectNode result(Attempt attempt) {
        Answer answer = attempt.answer();
        String id = answer.exercise.id();
        attempts.put(id, attempt);
        ObjectNode json = Responders.object().put("scope", attempt.shown().scope().name()).put("passed", attempt.isPassed())
                .put("solved", attempt.isSolved()).put("stage", answer.stages.get(attempt.stage()).id())
                .put("next", attempt.isPassed() && !attempt.isSolved() ? answer.stages.get(attempt.stage() + 1).id() : null)
                .put("label", attempt.label()).put("headline", attempt.headline()).put("detail", attempt.detail())
                .put("explanation", attempt.isSolved() ? attempt.report().explanation() : "").put("shown", attempt.shown().id())
                .put("hasSolution", WorkedSolutions.exist(id));
        Report report = attempt.report();
        if (report != null && report.verdict() != Verdict.FAULT) json.put("points", report.points()).put("of", report.outOf());
        ArrayNode stages = json.putArray("stages"), rows = json.putArray("rows");
        Map<String, String> versions = progress.stages(id);
        boolean wasSolved = progress.pointsCoverStages(id);
        for (Stage stage : answer.stages) {
            stages.add(Stages.json(stage).put("state", attempt.stateOf(stages.size()).word())
                    .put("done", wasSolved || versions.containsKey(stage.id()))
                    .put("hasVersion", !versions.getOrDefault(stage.id(), "").isEmpty()));
        }
        for (Row row : attempt.rows()) {
            withHints(rows.addObject(), answer, row).put("key", row.id()).put("sentence", row.finding().sentence())
                    .put("state", row.state().word()).put("runs", row.runs()).put("headline", row.headline()).put("detail", row.detail())
                    .put("expectation", row.expectation()).put("hasRun", row.hasRun());
        }
        return json;
    }

    private static ObjectNode withHints(ObjectNode json, Answer answer, Row row) {
        answer.uncovered(row).forEach(json.putArray("hints")::add);
        return json.put("allHints", row.hints().size());
    }

    private static ObjectNode html(String html) {
        return Responders.object().put("html", html);
    }

    private static ObjectNode problem(String sentence) {
        return Responders.object().put("problem", sentence);
    }
}
