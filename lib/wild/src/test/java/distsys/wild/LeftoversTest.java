package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A process that outlived its notebook")
class LeftoversTest {

    @TempDir Path folder;
    private Leftovers leftovers;
    private Process process;

    @BeforeEach void start() throws IOException {
        leftovers = new Leftovers(folder.resolve("processes"));
        process = new ProcessBuilder("tail", "-f", "/dev/null").start();
    }

    @AfterEach void end() {
        process.destroyForcibly();
    }

    private ProcessHandle killed() throws IOException {
        Process owner = new ProcessBuilder("true").start();
        owner.onExit().join();
        return owner.toHandle();
    }

    @Test @DisplayName("is ended by the next one, even if it is paused")
    void ended() throws IOException, InterruptedException {
        leftovers.remember(process.toHandle(), killed());
        new ProcessBuilder("sh", "-c", "kill -STOP " + process.pid()).start().waitFor();
        assertEquals(1, leftovers.end());
        process.onExit().join();
        assertEquals(0, leftovers.end());
    }

    @Test @DisplayName("is left alone while its notebook runs")
    void owned() throws IOException {
        leftovers.remember(process.toHandle());
        assertEquals(0, leftovers.end());
        assertTrue(process.isAlive());
        leftovers.forget(process.toHandle());
        try (var notes = Files.list(folder.resolve("processes"))) {
            assertEquals(0, notes.count());
        }
    }

    @Test @DisplayName("is left alone if another has its number now")
    void another() throws IOException {
        leftovers.remember(process.toHandle(), killed());
        Path note = folder.resolve("processes").resolve(Long.toString(process.pid()));
        long start = process.info().startInstant().orElseThrow().toEpochMilli();
        Files.writeString(note, Files.readString(note).replace(Long.toString(start), Long.toString(start - 3_000)));
        assertEquals(0, leftovers.end());
        assertTrue(process.isAlive());
        Files.writeString(note, "half a no");                               // a disk that was full
        assertEquals(0, leftovers.end());
        assertTrue(Files.notExists(note) && process.isAlive());
    }
}
