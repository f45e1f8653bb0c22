package distsys.desk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class NextStepTest {

    private static JsonNode after(int guessed, Integer points) throws IOException {
        return NextStep.after("a", new ObjectMapper().readTree("""
                {"next": {"title": "Two", "notebook": "p/two.ipynb"}, "lessons": [{"notebook": "p/one.ipynb", "predictions": 2,
                 "guessed": %s, "exercises": [{"exercise": "a", "points": 5, "of": 5}, {"exercise": "b", "points": %s, "of": %s}]}]}
                """.formatted(guessed, points, points)), "../");
    }

    @Test void namesWhatRemainsAndThenTheNextLesson() throws IOException {
        assertEquals("b", after(2, null).path("exercise").asText());
        assertEquals("Still to do in this lesson: 2 predictions.", after(0, 5).path("sentence").asText());
        assertEquals("../p/two.ipynb", after(2, 5).path("notebook").asText());
    }
}
