package distsys.judge.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.exercise.Answers;
import distsys.exercise.Mutant;
import distsys.exercise.ProbedMutants;
import distsys.judge.source.Reference;
import distsys.progress.Progress;
import distsys.run.Imports;
import distsys.run.tape.ProbedCode;
import distsys.see.touch.Responders;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The engine of {@code ./course gallery}. It answers each line of JSON with one line. A request with the key {@code gallery} lists an
 * exercise's wrong answers, or loads or checks one of them; any other is a question of the exercise screen.
 */
final class Gallery {

    private static final ObjectMapper JSON = new ObjectMapper();
    /** Followed by a stage's id, it names the worked solution of the stage before that one. */
    private static final String UNFINISHED = "before-";

    /** @param name a mutant's class, an unfinished stage, or the absolute path of a file with a cell's text */
    private record Exhibit(String exercise, String name, String mistake) {}

    private Gallery() {}

    public static void main(String[] arguments) throws IOException {
        var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        var out = new PrintStream(System.out, true, UTF_8);
        System.setOut(System.err);                                  // what an answer prints must not be taken for a reply
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            try {
                JsonNode request = JSON.readTree(line);
                out.println(request.has("gallery") ? JSON.writeValueAsString(reply(request)) : Responders.answer(line));
            } catch (LearnersFault problem) {
                out.println(Responders.problem(problem.getMessage()));
            } catch (IOException | ClassNotFoundException | RuntimeException problem) {
                out.println(Responders.problem(problem.toString()));
            }
        }
    }

    private static Object reply(JsonNode request) throws IOException, ClassNotFoundException {
        Exercise exercise = Exercises.named(request.path("exercise").asText());
        String action = request.path("gallery").asText();
        if (action.equals("list")) return exhibits(exercise);
        Answer answer = load(exercise, request.path("name").asText());
        if (action.equals("check")) return checked(answer);
        CellClasses.defined(exercise.answer(), answer.source, answer::type);
        Responders.registerForGood("exercise", new ExerciseResponder(Progress.nowhere()));
        return Map.of("source", answer.source);
    }

    private static List<Exhibit> exhibits(Exercise exercise) {
        var all = new ArrayList<Exhibit>();
        Stages.of(exercise).stream().skip(1).forEach(stage ->
                all.add(new Exhibit(exercise.id(), UNFINISHED + stage.id(), "has not begun this task: " + stage.task())));
        var mistakes = new TreeMap<String, String>();
        for (Stage stage : Stages.of(exercise)) {
            for (Rule rule : stage.rules()) mistakes.put(rule.mutant(), "breaks this rule: " + rule.value());
        }
        Answers.beside(exercise).forEach((name, type) -> {
            if (type.isAnnotationPresent(Mutant.class)) mistakes.put(name, type.getAnnotation(Mutant.class).value());
        });
        mistakes.forEach((name, mistake) -> all.add(new Exhibit(exercise.id(), name, mistake)));
        return all;
    }

    private static Answer load(Exercise exercise, String name) throws IOException, ClassNotFoundException {
        Class<?> mutant = Answers.beside(exercise).get(name);
        String source = mutant != null ? ProbedMutants.source(mutant) : Reference.text(file(exercise, name));
        // An incident's mutants use the exercise's own object, which a copy of their package would not recognize.
        Class<?> type = mutant == null ? compiled(exercise, source)
                : exercise.decisiveProperty().isEmpty() ? ProbedMutants.copy(mutant, exercise) : mutant;
        return new Answer(exercise, () -> type, source, Progress.nowhere());
    }

    private static Path file(Exercise exercise, String name) {
        if (!name.startsWith(UNFINISHED)) return Path.of(name);
        Stage previous = Stages.of(exercise).get(Stages.indexOf(exercise, name.substring(UNFINISHED.length())) - 1);
        return StagesTest.workedSolution(exercise.id(), previous.id());
    }

    private static Class<?> compiled(Exercise exercise, String source) {
        Path notebook = Answers.notebook(exercise.id());
        try {
            return ProbedCode.of(String.join(" ", Imports.lines()) + Reference.imports(notebook), source).type(exercise.answer());
        } catch (IllegalArgumentException needsOtherCells) {
            return Reference.replaced(notebook, exercise.id(), source);
        }
    }

    private static Map<String, Object> checked(Answer answer) {
        Attempt attempt = answer.check(answer.lastStage());
        String verdict = attempt.label() + ". " + attempt.headline() + " " + attempt.detail() + "\n" + attempt.shown().expectation();
        // An incident's screen opens only after a shift has been played.
        return Map.of("stage", attempt.stage(), "verdict", verdict.strip(), "hasScreen", !answer.hasDecisiveProperty(),
                "story", attempt.isPassed() ? "" : attempt.run(attempt.shown()).story());
    }
}
