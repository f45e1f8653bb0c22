package distsys.editors;

import static distsys.editors.TwoEditors.editors;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.algo.editing.Editor;
import distsys.see.touch.Responders;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Two editors and their link")
class TwoEditorsTest {

    /** A character of 0 means a deletion. */
    private record Edit(int position, char character) {}

    private static final class ByPosition implements Editor<Edit> {
        private final StringBuilder text = new StringBuilder();

        @Override public Edit insert(int position, char character) {
            receive(new Edit(position, character));
            return new Edit(position, character);
        }

        @Override public Edit delete(int position) {
            return insert(position, (char) 0);
        }

        @Override public void receive(Edit edit) {
            if (edit.character() == 0) text.deleteCharAt(edit.position());
            else text.insert(edit.position(), edit.character());
        }

        @Override public String text() {
            return text.toString();
        }
    }

    private final TwoEditors start = editors("BC", _ -> new ByPosition());

    private static String texts(TwoEditors two) {
        return two.text("Ann") + " " + two.text("Bob");
    }

    @Test void editsArriveAtOnceUnlessTheLinkIsCut() {
        assertEquals("AC AC", texts(start.insert("Ann", 0, "A").delete("Bob", 1)));
        TwoEditors apart = start.cut().insert("Ann", 0, "A").insert("Bob", 2, "D");
        assertEquals("ABC BCD", texts(apart));
        assertEquals("ABDC ABCD", texts(apart.reconnect()));
        assertTrue(apart.reconnect().text().endsWith("but the copies differ."));
        assertEquals("BC BC", texts(start));
    }

    @Test void oneWaitingMessageCanOvertakeOrArriveTwice() {
        TwoEditors apart = start.cut().insert("Ann", 0, "xy");
        assertEquals("xyBC ByC", texts(apart.deliver("Ann", 1)));
        assertEquals("xyBC xByC", texts(apart.deliver("Ann", 1).reconnect()));
        assertEquals("xyBC xyxBC", texts(apart.duplicate("Ann", 0).reconnect()));
    }

    @Test void aNumberOutOfRangeIsNoError() {
        TwoEditors two = start.insert("Ann", 99, "D").insert("Bob", -1, "A").delete("Ann", 4).deliver("Bob", 0);
        assertEquals("ABCD ABCD", texts(two));
        assertTrue(two.text().contains("Ann has nothing to delete at position 4.\nBob has no waiting message"), two::text);
    }

    @Test void anExceptionIsBlamedOnTheEditorThatThrewIt() {
        TwoEditors two = start.cut().delete("Ann", 1).delete("Bob", 1).reconnect();
        assertTrue(two.text().contains("Bob's editor threw StringIndexOutOfBoundsException"), two::text);
        assertFalse(two.agree());
    }

    @Test void refusals() {
        assertEquals("the editors belong to \"Ann\" and \"Bob\", not to \"Eve\"",
                assertThrows(IllegalArgumentException.class, () -> start.delete("Eve", 0)).getMessage());
        assertTrue(start.insert("Ann", 0, "a".repeat(998)).agree());
        assertThrows(IllegalArgumentException.class, () -> start.insert("Ann", 0, "a".repeat(999)));
    }

    @Test void whatIsTypedStaysText() {
        assertFalse(start.cut().insert("Ann", 0, "<script>").title("<script>").html().contains("<script>"));
    }

    @Test void thePageGetsTheCellsStepsAndSendsItsOwn() throws JsonProcessingException {
        String name = start.cut().html().replaceAll("(?s).*?name=\"([^\"]+)\".*", "$1");
        var json = new ObjectMapper();
        JsonNode hello = json.readTree(Responders.answer("{\"name\":\"" + name + "\",\"hello\":true}"));
        assertEquals("CUT", hello.at("/steps/0/kind").asText());
        JsonNode answer = json.readTree(Responders.answer("{\"name\":\"" + name + "\",\"steps\":[" + hello.at("/steps/0")
                + ",{\"kind\":\"INSERT\",\"who\":1,\"index\":2,\"text\":\"D\"}]}"));
        assertEquals("BC BCD", answer.at("/people/0/text").asText() + " " + answer.at("/people/1/text").asText());
        assertEquals(1, answer.at("/people/1/waiting").size());
    }
}
