package distsys.judge.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import distsys.Depth;
import distsys.judge.check.Verdict;
import distsys.run.maelstrom.Bench;
import distsys.run.program.NodeProgram;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes that lean on what the protocol allows: they ask services before they answer init, pass requests on in the client's name, write
 * empty lists as null, and leave out what may be left out.
 */
@DisplayName("One small program a language answers all ten workloads")
@Tag("slow")
class TenWorkloadsTest {

    private static final Path NODES = Path.of("src/test/resources/nodes/ten").toAbsolutePath();
    private static final List<String> LANGUAGES = List.of("python3", "node", "go");
    /** Two processes each, and all that begin together must answer within ten seconds, on a busy machine too. */
    private static final int AT_A_TIME = 3;
    /** No message is late and no link is cut: what was under way is soon there. */
    private static final Duration QUIET = Duration.ofSeconds(3);

    @TempDir static Path folder;
    private static final ExecutorService RUNS = Executors.newFixedThreadPool(AT_A_TIME);

    /** A second is enough for every kind of request to succeed; in lin-kv only one compare-and-set in five finds the value it names. */
    private static Options options(String workload) {
        Options o = Options.of(workload).withNodes(2).withRate(50).withTime(Duration.ofSeconds(1));
        return workload.equals("lin-kv") ? o.withRate(200) : o;
    }

    @TestFactory Stream<DynamicTest> valid() throws Exception {
        Map<String, Future<Examination>> runs = new TreeMap<>();
        for (String language : LANGUAGES) {
            if (!isInstalled(language)) continue;
            List<String> program = program(language);
            workloads(language).forEach(workload -> runs.put(workload + " in " + language, RUNS.submit(run(workload, language, program))));
        }
        return LANGUAGES.stream().flatMap(language -> workloads(language)
                .map(workload -> told(workload + " in " + language, language, runs)));
    }

    @TestFactory Stream<DynamicTest> scriptsRepeatInLockStep() {
        return Stream.of("gossip.py", "gossip.mjs").map(file -> DynamicTest.dynamicTest(file + " repeats exactly in lock step", () -> {
            assumeTrue(file.endsWith(".py") || isInstalled("node"), "there is no node");
            var launch = NodeProgram.at(NODES.resolveSibling(file), _ -> { }).lockStep();
            for (int seed = 1; seed <= Depth.of(1, 5); seed++) {
                Options o = options("broadcast").withNodes(3).withNemesis(List.of("partition"), Duration.ofMillis(300)).withSeed(seed);
                Examination first = InTheSimulator.run(o, launch, 0);
                assertEquals(Verdict.PASS, first.verdict(), first.why());
                assertEquals(first.account().trace().digest(), InTheSimulator.run(o, launch, 0).account().trace().digest());
            }
        }));
    }

    /** The runs take real time, so below full depth the languages share the workloads between them. */
    private static Stream<String> workloads(String language) {
        return Workloads.NAMES.stream()
                .filter(workload -> Depth.isFull() || LANGUAGES.get(Workloads.NAMES.indexOf(workload) % LANGUAGES.size()).equals(language));
    }

    private static DynamicTest told(String name, String language, Map<String, Future<Examination>> runs) {
        return DynamicTest.dynamicTest(name, () -> {
            assumeTrue(runs.containsKey(name), "there is no " + language);
            Examination found = runs.get(name).get();
            assertEquals(Verdict.PASS, found.verdict(), found.why() + " " + found.account().lastLines());
        });
    }

    private static Callable<Examination> run(String workload, String language, List<String> program) {
        var command = new ArrayList<>(program);
        command.add(workload);
        return () -> {
            var load = new Load(options(workload), QUIET);
            Path logs = folder.resolve(workload + "-" + language);
            return Examination.of(load, Bench.run(InTheSimulator.plan(load), command, logs, _ -> { }, null));
        };
    }

    private static boolean isInstalled(String language) {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator)).anyMatch(f -> Files.isExecutable(Path.of(f, language)));
    }

    private static List<String> program(String language) throws IOException, InterruptedException {
        if (!language.equals("go")) return List.of(language, NODES.resolve(language.equals("node") ? "ten.js" : "ten.py").toString());
        Path program = folder.resolve("ten"), log = folder.resolve("go.log");
        Process build = new ProcessBuilder("go", "build", "-o", program.toString(), NODES.resolve("ten.go").toString())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        assertEquals(0, build.waitFor(), () -> "ten.go does not compile: " + log);
        return List.of(program.toString());
    }

    @AfterAll static void end() {
        RUNS.shutdownNow();
    }
}
