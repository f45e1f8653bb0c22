package distsys.desk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.progress.Progress;
import distsys.see.text.Titles;
import distsys.trace.Plural;
import java.io.IOException;
import java.util.ArrayList;

/** Answers a report's Next button. */
public final class NextStep {

    private NextStep() {}

    /**
     * A {@code sentence} on what remains in the exercise's lesson. If there is somewhere to go, also its {@code title}, its
     * {@code notebook} relative to the current one, and perhaps an {@code exercise} in it.
     */
    public static ObjectNode after(String exercise) {
        Progress progress = Progress.here();
        if (progress.desk() == null) return saying("Continue below. Your progress is not saved here.");
        try {
            String up = "../".repeat((int) progress.notebook().chars().filter(c -> c == '/').count());
            return after(exercise, new ObjectMapper().readTree(CourseProgress.asked("progress", progress.desk())), up);
        } catch (IOException e) {
            return saying("Your progress cannot be read: " + e.getMessage());
        }
    }

    /** @param course as {@code ./course progress --json} prints it */
    static ObjectNode after(String exercise, JsonNode course, String up) {
        for (JsonNode lesson : course.path("lessons")) {
            if (!lesson.path("exercises").findValuesAsText("exercise").contains(exercise)) continue;
            if (lesson.path("done").asBoolean()) break;
            var open = new ArrayList<JsonNode>();
            for (JsonNode one : lesson.path("exercises")) {
                if (one.path("core").asBoolean() && !one.path("passed").asBoolean()) open.add(one);
            }
            if (open.isEmpty()) return saying("Continue below.");
            return saying("Still to do in this lesson: " + Plural.of(open.size(), "exercise") + ". Next:")
                    .put("title", titleOf(open.getFirst())).put("exercise", open.getFirst().path("exercise").asText())
                    .put("notebook", up + lesson.path("notebook").asText());
        }
        JsonNode next = course.path("next");
        return !next.isObject() ? saying("You have finished this route.") : saying("This lesson is done. Next:")
                .put("title", titleOf(next)).put("notebook", up + next.path("notebook").asText());
    }

    private static String titleOf(JsonNode lessonOrExercise) {
        return Titles.withoutNumber(lessonOrExercise.path("title").asText());
    }

    private static ObjectNode saying(String sentence) {
        return JsonNodeFactory.instance.objectNode().put("sentence", sentence);
    }
}
