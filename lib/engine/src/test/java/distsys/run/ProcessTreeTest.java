package distsys.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisplayName("A process and its descendants")
@Timeout(30)
class ProcessTreeTest {

    private static Process shell(String script) throws IOException {
        return new ProcessBuilder("/bin/sh", "-c", script).start();
    }

    @Test @EnabledOnOs(OS.LINUX) void arePausedResumedAndKilledTogether() throws Exception {
        Process process = shell("sleep 60 & echo started; wait");
        try {
            process.inputReader().readLine();
            List<ProcessHandle> family = ProcessTree.family(process);
            assertEquals(2, family.size());
            ProcessTree.signal(process, "STOP");
            awaitState(family, "T");
            ProcessTree.signal(process, "CONT");
            awaitState(family, "S");
            ProcessTree.signal(process, "STOP");
            ProcessTree.killAndWait(process);
            assertFalse(process.isAlive());
            awaitState(family, "Z");
            assertEquals(List.of(), ProcessTree.family(process));
        } finally {
            ProcessTree.kill(process);
        }
    }

    private static void awaitState(List<ProcessHandle> family, String state) throws Exception {
        for (ProcessHandle member : family) {
            while (!stateOf(member).equals(state)) Thread.sleep(10);
        }
    }

    /** The state in proc(5). One that is gone counts as a zombie, which it may stay if orphaned. */
    private static String stateOf(ProcessHandle member) {
        try {
            return Files.readString(Path.of("/proc/" + member.pid() + "/stat")).split(" ")[2];
        } catch (IOException gone) {
            return "Z";
        }
    }

    @Test void allLinesAreRead() throws IOException {
        var lines = new ArrayList<String>();
        ProcessTree.readLines(shell("echo one; printf two").inputReader(), lines::add);
        assertEquals(List.of("one", "two"), lines);
    }

    @Test void waitingOutlastsAnInterruptAndKeepsIt() throws IOException {
        Process process = shell("sleep 0.1; exit 3");
        Thread.currentThread().interrupt();
        int code = ProcessTree.awaitExit(process);
        assertTrue(Thread.interrupted());
        assertEquals(3, code);
    }
}
