package distsys.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.model.NodeId;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The text of a message, read again")
class MessageTextTest {

    record Ballot(int round, NodeId by) {}

    record Accept(Ballot ballot, List<String> values, List<Ballot> others, String note) {}

    @Test @DisplayName("gives each field back, whatever a string contains")
    void fields() {
        var random = new Random(7);
        String letters = "ab,()[]{}=\"\\\n |é€😀";
        for (int i = 0; i < 500; i++) {
            var values = IntStream.range(0, random.nextInt(4)).mapToObj(_ -> word(random, letters)).toList();
            var ballot = new Ballot(random.nextInt(), new NodeId(0, "n0"));
            var sent = new Accept(ballot, values, List.of(ballot, ballot), word(random, letters));
            MessageText read = MessageText.of(Canon.text(sent));
            assertEquals("Accept", read.type());
            assertEquals(List.of("ballot", "values", "others", "note"), List.copyOf(read.names()));
            assertEquals(ballot.round(), read.part("ballot").number("round"));
            assertEquals("n0", read.parts("others").getLast().text("by"));
            assertEquals(values, read.list("values"));
            assertEquals(sent.note(), read.text("note"));
        }
    }

    private static String word(Random random, String letters) {
        int[] points = letters.codePoints().toArray();
        return random.ints(random.nextInt(8), 0, points.length).map(at -> points[at])
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
    }

    @Test @DisplayName("has a brief form without names and quotes")
    void brief() {
        assertEquals("Put(a=b, Stamp(3), [1, 2])",
                MessageText.of("Put(key=\"a=b\", at=Stamp(time=3), seen=[1, 2])").brief());
        assertEquals("ping", MessageText.of("\"ping\"").brief());
    }

    @Test @DisplayName("says which field is missing, and which is no number or list")
    void problems() {
        MessageText read = MessageText.of("Hello(name=\"n1\")");
        assertEquals("Hello has no field clock; it has [name]", assertThrows(IllegalArgumentException.class, () -> read.text("clock"))
                .getMessage());
        assertThrows(IllegalArgumentException.class, () -> read.number("name"));
        assertThrows(IllegalArgumentException.class, () -> read.list("name"));
        assertFalse(MessageText.of("\"a(b=1)\"").has("b"), "a string is no record");
        assertEquals("ping", MessageText.of("ping").type());
    }
}
