package distsys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class RecordingTest {

    private static final String FROM_THE_BUILD = "eJxLVCgqzWOwKbA7vNJGv8AOAClGBUY=";

    @Test void piecesAreJoinedAndUnpacked() {
        assertEquals(new Recording("a run", "<p>é</p>"), Lab.recorded(FROM_THE_BUILD.substring(0, 7), FROM_THE_BUILD.substring(7)));
    }

    @Test void anEditedRecordingSaysWhatToDo() {
        for (String damaged : List.of("", "not Base64!", FROM_THE_BUILD.substring(0, 12), FROM_THE_BUILD.substring(4))) {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> Lab.recorded(damaged)).getMessage().contains("undo your edit"));
        }
    }
}
