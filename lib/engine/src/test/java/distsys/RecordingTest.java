package distsys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.desk.CellRecordings;
import distsys.results.Recording;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingTest {

    private static final String FROM_THE_BUILD = "eJxLVCgqzWOwKbA7vNJGv8AOAClGBUY=";

    @Test void piecesAreJoinedAndUnpacked() {
        assertEquals(new Recording("a run", "<p>é</p>"), Lab.recorded(FROM_THE_BUILD.substring(0, 7), FROM_THE_BUILD.substring(7)));
    }

    @Test void aNameIsFoundInTheCellOrInAnyNotebookOfTheFolder(@TempDir Path folder) throws IOException {
        String name = "#eb7086a2";
        CellRecordings.nextCell(Map.of("recording", FROM_THE_BUILD));
        assertEquals("a run", Lab.recorded(name).toString());
        CellRecordings.nextCell(null);

        String notebook = """
                {"cells": [{}, {"source": ["// Recorded\\n", "recorded(\\"%s\\")"],
                                "metadata": {"recording": "%s"}}]}""";
        Files.writeString(folder.resolve("damaged.ipynb"), "{");
        Files.writeString(folder.resolve("empty.ipynb"), "");
        Files.writeString(folder.resolve("other.ipynb"), notebook.formatted(name + "-2", "another"));
        var missing = assertThrows(IllegalArgumentException.class, () -> CellRecordings.find(name, folder));
        assertTrue(missing.getMessage().contains("whole cell"));
        Files.writeString(folder.resolve("renamed.ipynb"), notebook.formatted(name, FROM_THE_BUILD), StandardCharsets.UTF_16);
        Files.writeString(folder.resolve("renamed-edition-2.ipynb"), notebook.formatted(name, "older"));
        assertEquals(FROM_THE_BUILD, CellRecordings.find(name, folder));
    }

    @Test void anEditedRecordingSaysWhatToDo() {
        for (String damaged : List.of("", "not Base64!", FROM_THE_BUILD.substring(0, 12), FROM_THE_BUILD.substring(4))) {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> Lab.recorded(damaged)).getMessage().contains("undo your edit"));
        }
    }
}
