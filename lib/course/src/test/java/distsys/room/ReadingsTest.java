package distsys.room;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The reading room")
class ReadingsTest {

    @Test @DisplayName("says whether it has a text, whatever is asked")
    void has() {
        assertTrue(Readings.has("the google file system").startsWith("It is here: The Google File System, "));
        assertEquals("The course does not have it: you have found a new one.", Readings.has("Gone with the wind"));
        assertEquals("Give more of the title.", Readings.has("Raft"));
        assertEquals("Give more of the title.", Readings.has(null));
    }

    @Test @DisplayName("has a textbook, lecture notes and reports on real systems")
    void hasMoreThanPapers() {
        assertTrue(Readings.has("Designing Data-Intensive Applications").startsWith("It is here: Designing Data-Intensive"));
        assertTrue(Readings.has("lecture notes, University of Cambridge").endsWith("Martin Kleppmann, 2021."));
        assertEquals(4, Readings.all().stream().filter(reading -> reading.title().startsWith("Jepsen: ")).count());
    }
}
