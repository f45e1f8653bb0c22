package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A process beside the notebook")
class AskedTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static Asked client(String script) throws IOException {
        return new Asked(List.of("sh", "-c", script));
    }

    @Test @DisplayName("that is a client answers each request, and what it says besides is its log")
    void answers() throws IOException {
        Asked client = client("while read -r number words; do echo; echo late warning; printf '%s\\t%s\\n' $number \"got $words\"; done");
        assertEquals("got write\ta b", client.ask(PATIENCE, "write", "a\nb"));
        assertEquals("late warning", client.complaint());
        assertEquals("got read", client.ask(PATIENCE, "read"));
        client.end();
    }

    @Test @DisplayName("that is a client and silent, or has ended, does not keep a cell waiting")
    void silent() throws IOException {
        Asked silent = client("read -r first; read -r second; printf '1\\tlate\\n2\\tin time\\n'; read -r third");
        assertNull(silent.ask(Duration.ofMillis(1), "a"));
        assertEquals("in time", silent.ask(PATIENCE, "b"));
        silent.end();
        Asked ended = client("echo no memory");
        for (int i = 0; i < 2; i++) assertTrue(ended.ask(PATIENCE, "a").startsWith("refused: its client has ended"));
    }

    @Test @DisplayName("that is a server runs as if it were alone, and ends with whoever started it")
    void tied() throws IOException, InterruptedException {
        Process server = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-cp", System.getProperty("java.class.path"),
                Tied.class.getName(), Sleeper.class.getName()).start();
        server.getInputStream().close();
        server.getOutputStream().close();                                   // as if this JVM had been killed
        assertTrue(server.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        assertEquals(0, server.exitValue());
    }

    /** A server that would run for ever. */
    static final class Sleeper {
        public static void main(String[] arguments) throws InterruptedException {
            Thread.currentThread().join();
        }
    }
}
