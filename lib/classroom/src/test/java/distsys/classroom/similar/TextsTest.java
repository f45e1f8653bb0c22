package distsys.classroom.similar;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.classroom.Submissions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The answers of a class, as files for a program that compares them,")
class TextsTest {

    private static final String ID = "15-lamport-clock";
    private static final String LESSON = """
            // %% [markdown]
            // # Clocks
            // %%
            class Given { int one() { return 1; } }
            class Unused { }
            // %%
            class LamportClock extends Given {
                // BEGIN SOLUTION
                int two() { return 2; }
                // END SOLUTION
            }
            // %%
            grade("15-lamport-clock", LamportClock.class)
            // %%
            class LamportClock { int later; }
            """;

    @TempDir Path place;

    @BeforeEach void course() throws IOException {
        Files.writeString(Files.createDirectories(place.resolve("lessons")).resolve("15-time.java"), LESSON);
        Files.writeString(Files.createDirectories(place.resolve("exercises").resolve(ID)).resolve(ID + ".ipynb"),
                Submissions.notebook(List.of("class LamportClock extends Given { int stub; }")));
    }

    @Test @DisplayName("hold the class with the learner's types and methods that it uses, and nothing else of the notebook")
    void used() throws IOException {
        handIn("ann", "record Stamp(long time) {}", "int helper() { return 3; }", "class Other {}", "int n = 4; System.out.println(n);",
                "class LamportClock { int first; }", "class LamportClock { Stamp last; int next() { return helper(); } }",
                "grade(\"15-lamport-clock\", LamportClock.class)");
        write();
        assertEquals("""
                record Stamp(long time) {}

                class LamportClock { Stamp last; int next() { return helper(); } }

                class Methods {

                int helper() { return 3; }
                }
                """, answer("class/0001"));
    }

    @Test @DisplayName("have the reference answer and what all were given beside them, without what the lesson does with the name later")
    void ours() throws IOException {
        handIn("ann", "class LamportClock { }");
        JsonNode index = write();
        assertEquals("""
                class Given { int one() { return 1; } }

                class LamportClock extends Given {
                    int two() { return 2; }
                }
                """, answer("public/lesson"));
        assertEquals("""
                class LamportClock extends Given { int stub; }

                class Given { int one() { return 1; } }
                """, answer("given"));
        assertEquals("15-time.java", index.at("/exercises/15-lamport-clock/public~1lesson/place").asText());
    }

    @Test @DisplayName("are called by numbers, so that a student's name may hold anything")
    void names() throws IOException {
        handIn("<b>Zoë & \"co\"", "class LamportClock { }");
        handIn("ann", "class LamportClock { }");
        JsonNode texts = write().at("/exercises/15-lamport-clock");
        assertEquals("<b>Zoë & \"co\"", texts.at("/class~10001/student").asText());
        assertEquals("ann", texts.at("/class~10002/student").asText());
    }

    @Test @DisplayName("leave out nobody in silence")
    void unread() throws IOException {
        handIn("ann", "def tick(self): pass");
        handIn("bob", "class Lamport { int unfinished(");
        Files.writeString(place.resolve("class").resolve("cid.pdf"), "%PDF");
        Files.writeString(place.resolve("class").resolve("dan.ipynb"), "{ cut off");
        JsonNode unread = write().at("/unread");
        assertEquals(Set.of("cid.pdf", "ann/15-lamport-clock/15-lamport-clock.ipynb", "dan.ipynb"),
                unread.propertyStream().map(Map.Entry::getKey).collect(Collectors.toSet()));
        assertTrue(answer("class/0001").contains("int unfinished("), "what cannot be parsed is left to the program that compares");
        assertFalse(unread.toString().contains(":\"\""), unread::toString);
    }

    private void handIn(String student, String... cells) throws IOException {
        Submissions.handIn(Files.createDirectories(place.resolve("class")), student, ID, List.of(cells));
    }

    private JsonNode write() throws IOException {
        Path out = Files.createDirectory(place.resolve("out"));
        Texts.main(new String[] {new ObjectMapper().writeValueAsString(
                new Texts.Order(place.resolve("class").toString(), out.toString(), List.of(place.toString()), List.of(), null))});
        return new ObjectMapper().readTree(out.resolve("index.json").toFile());
    }

    private String answer(String text) throws IOException {
        return Files.readString(place.resolve("out").resolve(ID).resolve(text).resolve("Answer.java"));
    }
}
