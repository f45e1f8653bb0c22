package distsys.workbench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.glomers.Echoer;
import distsys.judge.workload.Examination;
import distsys.judge.workload.InTheSimulator;
import distsys.judge.workload.Options;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The folders of runs")
class RunFolderTest {

    @TempDir Path store;

    private RunFolder written() throws Exception {
        Examination run = InTheSimulator.run(Options.of("echo").withNodes(1).withTime(Duration.ofSeconds(1)), Echoer::new);
        RunFolder folder = RunFolder.create(store, "echo");
        folder.write(run, "Echoer");
        return folder;
    }

    @Test @DisplayName("are found under the links that Maelstrom makes, too")
    void links() throws Exception {
        Path first = written().path(), second = written().path();
        assertFalse(Files.isSameFile(first, second));
        for (String link : new String[] {"latest", "current", "echo/latest"}) {
            assertTrue(Files.isSameFile(store.resolve(link), second), link);
            assertFalse(Files.readSymbolicLink(store.resolve(link)).isAbsolute(), "the store may be moved");
        }
    }

    @Test @DisplayName("have plots that say when a partition ends")
    void endOfAFault() {
        var options = Options.of("echo").withNodes(3).withTime(Duration.ofSeconds(3));
        Examination run = InTheSimulator.run(options.withNemesis(List.of("partition"), Duration.ofSeconds(1)), Echoer::new);
        String end = Plots.number(run.options().faults().getFirst().until().toMillis() / 1e3);
        assertTrue(new Plots(run).rate().svg().contains("partition until " + end + " s"));
    }

    @Test @Tag("slow") @DisplayName("are all listed when there are 3,000 older ones")
    void many() throws Exception {
        Path results = written().path().resolve("results.json");
        for (int i = 0; i < 3_000; i++) Files.copy(results, Files.createDirectory(store.resolve("echo/old-" + i)).resolve("results.json"));
        written();
        assertEquals(3_002, Files.readString(store.resolve("index.html")).split("/index.html'>", -1).length - 1);
    }

    @Test @DisplayName("leave no link to a run that was broken off")
    void brokenOff() throws Exception {
        RunFolder.create(store, "echo").delete();
        assertFalse(Files.exists(store.resolve("current"), LinkOption.NOFOLLOW_LINKS));
        Path whole = written().path();
        RunFolder.create(store, "kafka").delete();
        assertEquals(whole.toRealPath(), store.resolve("current").toRealPath());
    }

    @Test @DisplayName("are removed when a workload is stopped, which says how far it got")
    void stopped() throws Exception {
        Process bench = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-cp", System.getProperty("java.class.path"), Main.class.getName(), "test", "--store", store.toString(),
                "--workload", "echo", "--node-count", "1", "--log-stderr", "yes",
                "--", "/bin/sh", "-c", "echo started >&2; exec cat >/dev/null").redirectErrorStream(true).start();
        try (var said = bench.inputReader()) {
            assertTrue(said.lines().anyMatch(line -> line.endsWith("started")));
            bench.toHandle().destroy();                             // the signal that ./course sends on Ctrl-C
            String rest = String.join("\n", said.lines().toList());
            assertTrue(rest.contains("echo: stopped, so there is no verdict. Until then: "), rest);
            assertFalse(Files.exists(store.resolve("current"), LinkOption.NOFOLLOW_LINKS));
        } finally {
            bench.destroyForcibly();
        }
    }
}
