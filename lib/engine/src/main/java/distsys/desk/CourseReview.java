package distsys.desk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.model.CourseCommand;
import distsys.progress.Progress;
import distsys.see.Quizzes;
import distsys.see.Shown;
import distsys.see.problem.Deck;
import distsys.see.text.Titles;
import java.io.IOException;
import java.util.ArrayList;

/** What {@code ./course review --json} asks, as a card that asks one question at a time. */
public final class CourseReview {

    private record Round(String text, String html) implements Shown {

        @Override public String toString() {
            return text;
        }
    }

    private CourseReview() {}

    /** The card, or one that says why there are no questions. */
    public static Shown of(Progress progress) {
        if (progress.desk() == null) {
            return Quizzes.none("In JupyterLab, opened by " + CourseCommand.of("lab")
                    + ", this card asks some questions of lessons that you have read.");
        }
        try {
            var all = new ArrayList<Quizzes.Asked>();
            JsonNode items = new ObjectMapper().readTree(CourseProgress.asked("review", progress.desk()));
            for (JsonNode one : items) {
                String lesson = Titles.withoutNumber(one.path("title").asText());
                all.add(new Quizzes.Asked(lesson, one.path("question").asText(), one.path("answer").asText()));
            }
            if (all.isEmpty()) return Quizzes.none("Nothing is due today. A lesson's questions come up from the day after you work on it.");
            Quizzes still = Quizzes.of(all);
            return new Round(still.text(), Deck.live(still.html(), items));
        } catch (IOException wrong) {
            return Quizzes.none("The review cannot be shown here: " + wrong.getMessage());
        }
    }
}
