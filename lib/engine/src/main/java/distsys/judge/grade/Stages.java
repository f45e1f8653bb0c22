package distsys.judge.grade;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the {@linkplain Stage stages} that exercises declare. */
final class Stages {

    @Stage(id = "all", title = "The exercise", task = "", checks = {})
    private interface Undivided {}

    private Stages() {}

    /** Never empty: an exercise that declares none is one stage, whose check is the visible one. */
    static List<Stage> of(Exercise exercise) {
        Stage[] declared = exercise.getClass().getAnnotationsByType(Stage.class);
        return declared.length > 0 ? List.of(declared) : List.of(Undivided.class.getAnnotation(Stage.class));
    }

    /** @throws IllegalArgumentException if the exercise has no such stage */
    static int indexOf(Exercise exercise, String id) {
        int index = of(exercise).stream().map(Stage::id).toList().indexOf(id);
        if (index < 0) throw new IllegalArgumentException(exercise.id() + " has no stage \"" + id + "\".");
        return index;
    }

    /** The checks and properties that hold once this stage is done. */
    static Stream<String> finishedBy(Stage stage) {
        return Stream.concat(Stream.of(stage.checks()), Stream.of(stage.finishes()));
    }

    /** The first stage that finishes this property, unless that is the last. */
    static Optional<Stage> finishingEarly(Exercise exercise, String property) {
        List<Stage> stages = of(exercise);
        return stages.subList(0, stages.size() - 1).stream().filter(stage -> finishedBy(stage).anyMatch(property::equals)).findFirst();
    }

    /** The classes with the exercise's properties, and then those with its stages' own checks. */
    static List<Class<?>> holders(Exercise exercise) {
        return Stream.concat(exercise.properties().stream(), of(exercise).stream().flatMap(s -> Stream.of(s.in()))).distinct().toList();
    }

    static ObjectNode json(Stage stage) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", stage.id()).put("title", stage.title()).put("task", stage.task());
        ArrayNode calls = json.putArray("calls");
        for (String call : stage.calls()) {
            String[] parts = call.split(": ", 2);
            calls.addObject().put("call", parts[0]).put("does", parts.length > 1 ? parts[1] : "");
        }
        return json;
    }

    /** Prints the stages of all exercises as JSON in UTF-8, for the site's build. */
    public static void main(String[] args) {
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        for (String id : Exercises.ids()) {
            Exercise exercise = Exercises.named(id);
            ArrayNode stages = all.putObject(id).put("title", exercise.title()).put("answer", exercise.answer())
                    .put("points", Exercises.points(exercise)).putArray("stages");
            of(exercise).forEach(stage -> stages.add(json(stage)));
        }
        System.out.writeBytes((all + "\n").getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }
}
