package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.judge.grade.Exercises;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A written answer")
class WrittenAnswersTest extends QuickWeek {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PAGE = "written/15-reading.html", MINE = "Order is only partial.";
    private static final String ANN = "in/Ann Doe_11_assignsubmission_file/";

    private static ObjectNode cell(String id, String type, String text, String... tags) {
        ObjectNode cell = JSON.createObjectNode().put("id", id).put("cell_type", type);
        cell.putObject("metadata").set("tags", JSON.valueToTree(tags));
        return cell.put("source", text);
    }

    private static String changed(String notebook, Consumer<ArrayNode> change) throws IOException {
        JsonNode whole = JSON.readTree(notebook);
        change.accept((ArrayNode) whole.get("cells"));
        return whole.toString();
    }

    private static String notebook(ObjectNode... cells) throws IOException {
        return JSON.writeValueAsString(Map.of("cells", cells));
    }

    static Stream<Arguments> shapes() throws IOException {
        String empty = reading("*Your answer.*");
        ObjectNode added = cell("0a1b2c3d", "markdown", MINE);
        return Stream.of(Arguments.of("15-reading.ipynb", reading(MINE)),
                Arguments.of("renamed (1).ipynb", reading(MINE)),
                Arguments.of("replaced.ipynb", changed(empty, cells -> cells.set(2, added))),
                Arguments.of("as-code.ipynb", changed(empty, c -> c.add(cell("x", "code", MINE)))),
                Arguments.of("in-the-question.ipynb",
                        changed(empty, c -> ((ArrayNode) c.get(1).get("source")).add("\n" + MINE))),
                Arguments.of("no-metadata.ipynb", changed(reading(MINE), cells ->
                        cells.forEach(c -> ((ObjectNode) c).remove(List.of("id", "metadata"))))),
                Arguments.of("lesson.ipynb", notebook(cell("c074", "markdown", "OURS"),
                        cell("c075", "markdown", "OURS", "written:15-reading"), added,
                        cell("c075-model", "markdown", "<details><summary>OURS"),
                        cell("c076", "markdown", "OURS"), cell("1a1b2c3d", "markdown", "OURS"))),
                Arguments.of("fresh.ipynb", notebook(added)),
                Arguments.of("with-the-code.ipynb", notebook(added,
                        cell("15-lock-task", "markdown", "OURS"),
                        cell("2a1b2c3d", "code", "grade(\"15-lock\", OURS.class)"))),
                Arguments.of("without-an-id.ipynb", notebook(added.deepCopy().without("id"),
                        cell("15-lock-task", "markdown", "OURS"),
                        cell("2a1b2c3d", "code", "grade(\"15-lock\", OURS.class)"))),
                Arguments.of("15-reading.txt", MINE), Arguments.of("README.md", MINE),
                Arguments.of("answer.txt", MINE),
                Arguments.of("onlinetext.html", "<html><body><p>" + MINE + "</p></body></html>"));
    }

    @ParameterizedTest(name = "{0}") @MethodSource("shapes")
    void isFoundHoweverItComes(String name, String content) throws Exception {
        write(ANN + "clock.ipynb", answer(CLOCK, 10));
        write(ANN + name, content);
        grade(0, "--exercise", READING);
        String card = read(PAGE).replaceFirst("(?s).*<form", "").replaceFirst("(?s)</form>.*", "");
        assertHas(card, "<div class='prose'><p>" + MINE + "</p>\n</div>");
        assertLacks(card, "OURS", "Your answer", "Lamport");
    }

    @Test void isBlankUntilItIsMarkedAndThenTakesThePathOfAnyMark() throws Exception {
        write(ANN + "clock.ipynb", answer(CLOCK, 10));
        write(ANN + "a.ipynb", reading(MINE));
        write("in/Bob Roe_12_assignsubmission_file/a.ipynb", reading("*Your answer.*"));
        write("in/Cyd Poe_13_assignsubmission_file/a.ipynb", answer(CLOCK, 6));
        Path sheet = write("sheet.csv", WORKSHEET + """
                Participant 11,Ann Doe,Submitted,,15,2026-12-19 12:00,-,
                Participant 12,Bob Roe,Submitted,,15,2026-12-18 12:00,-,
                Participant 13,Cyd Poe,Submitted,,15,2026-12-18 12:00,-,
                """);
        assertHas(grade(0, "--students", sheet, "--due", "2026-12-18", "--exercise", CLOCK,
                "--exercise", READING), "15-reading has 2 answers left to mark");
        assertEquals(List.of("Ann Doe,9,,,Ann Doe_11,not marked",
                "Bob Roe,,,,Bob Roe_12,not marked", "Cyd Poe,6,,6,Cyd Poe_13,"), marks());
        assertEquals(List.of("Participant 13,6,-"), read("moodle.csv").lines().skip(1).toList());
        assertHas(read(PAGE), "Even without clocks", "the answer is empty", "handed in late");

        grade(0, "--marks", write("saved.csv", "student,exercise,points,comment\n"
                + "Ann Doe,15-reading,4,\"Good.\nName the lock.\"\n"));
        assertHas(read("moodle.csv"), "Participant 11,12.5,-");
        String page = read("students/Ann Doe_11.html");
        assertHas(page, "3.5 of 5", "Before the penalty, you had 4.", MINE, "12.5 of 15",
                "Good.\nName the lock.");
        assertLacks(page, "Even without clocks", "Bob");
    }

    @Test void countsWithoutBeingNamedOnceItHasAMark() throws Exception {
        write("in/ann/a.ipynb", answer(CLOCK, 10));
        write("in/ann/15-reading.ipynb", reading(MINE));
        assertHas(grade(0), "15-reading counts once you name it");
        assertEquals(List.of("ann,10,10"), marks());
        assertHas(read(PAGE), MINE);
        grade(0, "--mark", "ann/15-reading=5");
        assertEquals(List.of("ann,10,5,15"), marks());
    }

    @Test void inAFileThatCannotBeReadIsListedForTheMarker() throws Exception {
        write("in/ann/15-reading.pdf", "%PDF");
        write("in/bob/15-reading.ipynb", "{\"cells\": [");
        assertHas(grade(0, "--exercise", READING), "2 answers left to mark");
        assertEquals(Map.of("ann", "not marked", "bob", "not marked"), totals());
        assertHas(read(PAGE), "ann/15-reading.pdf", "data-student='bob'");
    }

    @Test void thatIsAPictureOrIsPackedWithCodeWaitsForItsMark() throws Exception {
        write("in/ann/a.ipynb", answer(CLOCK, 10));
        write("in/ann/photo.png", "PNG");
        write("in/bob/15-reading/LamportClock.java", "class LamportClock { } // earns 6");
        write("in/bob/15-reading/a.ipynb", reading(MINE));
        write("in/cyd/a.ipynb", answer(CLOCK, 10));
        assertHas(grade(0, "--exercise", CLOCK, "--exercise", READING),
                "was found for cyd, so it counts as 0.");
        assertEquals(List.of("ann,10,,,not marked", "bob,6,,,not marked", "cyd,10,,10,"), marks());
    }

    @Test void getsNoMarkThatWasMeantForAnEarlierVersion() throws Exception {
        write("in/ann/15-reading.png", "blank");
        grade(0, "--exercise", READING);
        assertLacks(read(PAGE), "[contents]");
        Path saved = write("saved.csv", "student,exercise,points,comment,replaces,answer\n"
                + "ann,15-reading,1,,(:)," + read(PAGE).split("data-answer='")[1].split("'")[0]);
        write("in/ann/15-reading.png", "a real picture");
        assertHas(grade(0, "--marks", saved), "the answer has changed since that page");
        assertEquals(List.of("ann,,,not marked"), marks());
        write("in/ann/15-reading.png", "blank");
        grade(0, "--marks", saved);
        assertEquals(List.of("ann,1,1"), marks());
        write("in/ann/15-reading.png", "a real picture");
        grade(1);
        assertHas(grade(1, "--marks", saved), "has changed since it was marked");
    }

    @Test void hidesNoFileThatCouldNotBeRead() throws Exception {
        for (String name : List.of("a.txt", "b.txt", "c.txt", "d.txt", "code.rar")) {
            write(ANN + name, MINE);
        }
        write(ANN + "z.txt", "class Mine implements a.b.Clock { }");
        write(ANN + "clock.ipynb", answer(CLOCK, 3));
        String said = grade(1, "--exercise", CLOCK, "--exercise", READING,
                "--mark", "Ann Doe/15-reading=4");
        assertHas(said, "code.rar", "z.txt");
        assertLacks(said, "a.txt");
        assertHas(read("students/Ann Doe_11.html"), "Not graded: code.rar");
    }

    @Test void isAsLateInAPdfAsInANotebook() throws Exception {
        for (String file : List.of("ann/15-reading/a.pdf", "bob/15-reading/a.ipynb")) {
            Path written = write("in/" + file, reading(MINE));
            Files.writeString(written.resolveSibling("timestamp.txt"), "2026-12-21 12:00 UTC");
        }
        grade(0, "--exercise", READING, "--due", DUE, "--mark", "ann/15-reading=4",
                "--mark", "bob/15-reading=4");
        assertEquals(Map.of("ann", "2.5", "bob", "2.5"), totals());
        assertHas(read("students/ann.html"), "3 days late");
    }

    @Test void isShownWholeWithTheFilesBesideIt() throws Exception {
        write(ANN + "a.ipynb", reading("| rule | why |\\n|---|---|\\n| a || b | concurrent |"));
        write(ANN + "clock.ipynb", answer(CLOCK, 6));
        write(ANN + "diagram.pdf", "%PDF");
        grade(0, "--exercise", READING, "--exercise", CLOCK, "--mark", "Ann Doe/15-reading=5");
        assertHas(read(PAGE), "a || b | concurrent", "Also handed in: diagram.pdf");
        assertLacks(read("students/Ann Doe_11.html"), "Not graded");
        assertEquals(Map.of("Ann Doe_11", "11"), totals());
    }

    @Test void hasARubricThatIsNeverShownAsRawText() throws Exception {
        var options = new ArrayList<>();
        for (String id : Path.of("../../solutions").toFile().list()) {
            if (!Exercises.ids().contains(id) && id.matches("\\d.*")) {
                options.addAll(List.of("--exercise", id));
            }
        }
        write("in/ann/a.ipynb", reading(MINE));
        grade(0, options.toArray());
        for (String page : out.resolve("written").toFile().list()) {
            assertLacks(read("written/" + page), "<p class='typed'>");
        }
    }

    @Test void cannotBlowUpItsPage() throws Exception {
        String table = "|a".repeat(900) + "\n" + "|-".repeat(900) + "\n" + "x\n".repeat(1_000);
        for (int i = 0; i < 60; i++) write("in/ann/15-reading/" + i + ".md", table + i);
        grade(0, "--exercise", READING);
        assertHas(read(PAGE), "And 55 more files.");
        assertTrue(read(PAGE).length() < 100_000);
    }

    @Test void staysText() throws Exception {
        write("in/<b>ann/15-reading.md", "<script>alert(1)</script>\n\n![x](http://example.org/p) "
                + "[y](javascript:alert(2))");
        write("in/bob/15-reading.md", "> ".repeat(20_000) + "<i>deep");
        grade(0, "--exercise", READING, "--mark", "bob/15-reading=1: </textarea><i>");
        assertHas(read(PAGE), "&lt;script&gt;alert(1)", "x (http://example.org/p)");
        assertLacks(read(PAGE), "<script>alert", "<img", "href=\"javascript", "<b>ann", "<i>");
    }
}
