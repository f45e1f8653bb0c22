package distsys.run.maelstrom;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.judge.check.Verdict;
import distsys.judge.workload.Examination;
import distsys.judge.workload.InTheSimulator;
import distsys.judge.workload.Load;
import distsys.judge.workload.OnProcesses;
import distsys.judge.workload.Options;
import distsys.model.Steps;
import distsys.run.program.Launch;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LockStepTest {

    private static final int KEEP = 10_000;
    private static final Options ECHO = Options.of("echo").withNodes(2).withRate(20).withTime(ofSeconds(1));
    private static final Map<String, String> PATH = Map.of("PATH", System.getenv("PATH"));

    private static Launch python(String code) {
        String node = Path.of("src/test/resources/nodes/stepped.py").toAbsolutePath().toString();
        return new Launch("node", List.of("python3", "-S", node, code), PATH);
    }

    private static Launch shell(String code) {
        return new Launch("node", List.of("sh", "-c", code), PATH);
    }

    @Test void aSeedRepeatsAndContentsCountInTheDigest() {
        String code = """
                if kind == 'init': send(me, me, type='odd-one', Some_key=[%d, {'a|': None}], hash=hash('a'))
                if kind == 'odd-one': print(*body, file=sys.stderr)""";
        Trace trace = InTheSimulator.run(ECHO.withNodes(1), python(code.formatted(1)), KEEP).account().trace();
        var log = trace.ofKind(Kind.LOG).getFirst();
        assertEquals("type Some_key hash", LogLine.of(log).text());
        assertEquals("OddOne", trace.event(log.seq() - 1).type());
        assertEquals(List.of("1", "{\"a\\u007c\": null}"), trace.event(log.seq() - 1).message().list("SomeKey"));
        assertEquals(trace.digest(), digest(python(code.formatted(1))));
        assertNotEquals(trace.digest(), digest(python(code.formatted(2))));
    }

    @Test void theLaunchersFolderDoesNotCountInTheDigest() {
        assertEquals(digest(shell("echo lockstep.py >&2")),
                digest(new Launch("node", List.of("sh", "-c", "echo $0 >&2", "/somewhere/lockstep.py"), PATH)));
    }

    private static long digest(Launch launch) {
        return InTheSimulator.run(ECHO.withNodes(1), launch, 0).account().trace().digest();
    }

    @Test @Tag("slow") void clientsAndFaultsWaitForInitAndForwardedRequestsCrossPartitions() {
        Examination found = InTheSimulator.run(ECHO.withAvailability(1).withNemesis(List.of("partition"), ofMillis(300)), python("""
                if kind == 'init': name, kind, wake = me, '', int(now) + 7 * 10**9
                if kind == 'timer': wake = 0; send(name, 'lin-kv', type='write', key=1, value=2, msg_id=1)
                if kind == 'write_ok': send(me, 'c0', type='init_ok', in_reply_to=1)
                if kind == 'echo' and me == 'n0': kind = send(src, 'n1', **body)"""), KEEP);
        assertEquals(Verdict.PASS, found.verdict(), found.why());
        assertEquals(7.3e9, found.account().trace().ofKind(Kind.CUT).getFirst().time(), 0.1e9);
        assertEquals(4, found.account().traffic().serversSent());
    }

    @Test @Tag("slow") void eachRestartIsANewProcessAndNoneOutlivesTheRun() {
        Account account = InTheSimulator.run(ECHO.withNemesis(List.of("kill", "pause"), ofMillis(300)),
                python("if kind == 'init': import os; print(os.getpid(), file=sys.stderr)"), KEEP).account();
        List<Long> pids = account.trace().ofKind(Kind.LOG).stream().map(e -> Long.valueOf(LogLine.of(e).text())).distinct().toList();
        assertEquals("", account.failure());
        assertTrue(pids.size() > 2);
        assertEquals(List.of(), pids.stream().flatMap(pid -> ProcessHandle.of(pid).stream()).toList());
    }

    @Test void anInterruptKillsAProcessInTheMiddleOfAStep(@TempDir Path folder) throws Exception {
        Path pipe = folder.resolve("pid");
        new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
        Launch stuck = shell("echo $$ > '" + pipe + "'; while read x; do :; done");
        var run = new FutureTask<>(() -> assertThrows(Steps.Stopped.class, () -> InTheSimulator.run(ECHO, stuck, KEEP)));
        Thread thread = Thread.ofPlatform().start(run);
        long pid = Long.parseLong(Files.readAllLines(pipe).getFirst());
        thread.interrupt();
        run.get();
        assertFalse(ProcessHandle.of(pid).isPresent());
    }

    /** The orphan holds a pipe open, which reaches its end only when that process has gone. */
    @ParameterizedTest @ValueSource(booleans = {true, false})
    void anOrphanDoesNotOutliveTheRun(boolean virtual, @TempDir Path folder) throws Exception {
        Path pipe = folder.resolve("held");
        new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor();
        var held = new FutureTask<>(() -> Files.readAllLines(pipe));
        Thread.ofPlatform().daemon().start(held);
        Launch node = shell("exec 3> '" + pipe + "'; (sleep 120 > /dev/null 2>&1 &); echo started >&3");
        if (virtual) InTheSimulator.run(ECHO.withNodes(1), node, 0);
        else OnProcesses.run(ECHO.withNodes(1), node.command(), folder, _ -> { }, null);
        assertEquals(List.of("started"), held.get(1, TimeUnit.MINUTES));
    }

    @Test void aRefusalIsNoVerdictButACrashIs() {
        assertEquals(Verdict.UNKNOWN, InTheSimulator.run(ECHO, shell("echo '!opened a socket'"), 0).verdict());
        assertEquals(Verdict.FAIL, InTheSimulator.run(ECHO, shell("exit 3"), 0).verdict());
    }

    @Test @Tag("full") void aProgramThatWakesUpTooOftenSleepsLonger() {
        Examination run = InTheSimulator.run(ECHO.withNodes(1), shell("""
                read seed due
                while read now message; do
                  [ $now = $due ] || echo "!slept $((now - due + 1000)) ns after $((steps - 1)) timers"
                  steps=$((steps + 1)) due=$((now + 1000))
                  echo @$due
                done"""), 0);
        assertTrue(run.why().startsWith("n0 slept 1000000 ns after 50000 timers"), run.why());
    }

    @Test void aProgramSaysOnlyOncePerStepThatItPolls() {
        assertEquals(Verdict.PASS, InTheSimulator.run(ECHO.withNodes(1), python("print('@polling')"), 0).verdict());
        aBrokenRuleGetsOneSentence("exec yes @polling", "must end a step with @ and a time");
    }

    @Test void theLineOfABusyLoopDoesNotDecideWhetherASeedRepeats() {
        String sentence = "n0 is in a busy loop at a.py:%d: it computed for 5 s (at %d ms)";
        assertTrue(LockStep.isSameReason(sentence.formatted(3, 1), sentence.formatted(4, 1)));
        assertFalse(LockStep.isSameReason(sentence.formatted(3, 1), sentence.formatted(3, 2)));
    }

    @Test void aNodeThatHasWrittenNothingIsToldToFlush(@TempDir Path folder) throws Exception {
        var seat = new Seat("n0", 0);
        seat.child = Child.start("n0", 0, List.of("cat"), folder, folder.resolve("disk"), folder.resolve("log"), null, _ -> { });
        seat.child.kill();
        seat.child.await();
        assertTrue(seat.initOverdue().endsWith("check that it flushes stdout after each message"), seat.initOverdue());
    }

    @Test void aMissingProgramIsNotAFailingSeed() {
        var missing = new Launch("node", List.of("./missing"), PATH);
        assertThrows(IllegalArgumentException.class, () -> InTheSimulator.run(ECHO, missing, KEEP));
    }

    @ParameterizedTest @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            echo bye >&2; exit 3                                  | ended with exit code 3, before the run did; it last logged: bye
            echo '!started a thread.'                             | started a thread (at 0
            echo ' @home'                                         | wrote a line to stdout that is not JSON
            echo @soon                                            | must end a step with @ and a time
            echo '{"src":"n0","dest":"n9","body":{}}'; echo @0    | wrote a message to n9, which does not exist
            read x; while read x; do echo @0; done                | has not answered init within 10 s
            exec yes ''                                           | floods stdout
            exec yes '{"src":"n0","dest":"n0","body":{}}'         | floods stdout: it keeps writing and never waits; its last message was
            printf 'panic: no\\n\\ngoroutine 1 [running]:\\nf()\\n\\tsync/s.go:1\\ng()\\n\\tm/a.go:7' >&2 | crashed at a.go:7: panic: no
            printf 'panic: no\\nm/node.must(...)\\n\\tm/node/node.go:1\\nf()\\n\\tm/a.go:7' >&2 | crashed at a.go:7: panic: no
            printf 'panic: no\\nmain.main.Handle[...].func3()\\n\\tm/node/node.go:57' >&2 | crashed: panic: no
            printf 'panic: no\\nmain.Handle[...]()\\n\\tm/a.go:7' >&2 | crashed at a.go:7: panic: no
            printf 'panic: no\\nm/node.mine(...)\\n\\tm/node/node.go:1\\nf()\\n\\tm/a.go:7' >&2 | crashed at node.go:1: panic: no
            printf '  File "/a.py", line 1\\n  File "/a.py", line 7\\n    f()\\nKeyError: 1' >&2 | crashed at a.py:7: KeyError: 1
            printf 'TypeError: no\\n    at f (/m/a.js:7:3)' >&2   | crashed at a.js:7: TypeError: no
            printf '/m/a.js:7\\n\\nSyntaxError: no\\n    at f (node:a/b:1:2)\\n\\nNode.js v20' >&2 | crashed at a.js:7: SyntaxError: no
            printf 'UnhandledPromiseRejection: no\\n\\nNode.js v20' >&2 | crashed: UnhandledPromiseRejection
            """)
    void aBrokenRuleGetsOneSentence(String code, String sentence) {
        var patience = new LockStep.Patience(ofMillis(sentence.contains("computed") ? 100 : 5_000),
                ofMillis(sentence.matches("is blocked|closed.*") ? 200 : 10_000));
        String failure = LockStep.run(InTheSimulator.plan(new Load(ECHO.withNodes(1))), shell(code), patience).failure();
        assertTrue(failure.startsWith("n0 " + sentence), failure);
    }

    @Tag("slow") @ParameterizedTest @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            while :; do :; done                                                              | is in a busy loop: it computed
            while read x; do :; done                                                         | is blocked
            exec >&-; while read x; do :; done                                               | closed its stdout
            while :; do printf '%9999s' x >&2; done                                          | floods stderr
            read x; while read x; do echo '{"src":"n0","dest":"n0","body":{}}'; echo @0; done | floods the network
            yes @1 & cat > /dev/null                                                         | keeps setting timers that are already due
            """)
    void soDoesAProgramThatStopsVirtualTime(String code, String sentence) {
        aBrokenRuleGetsOneSentence(code, sentence);
    }
}
