package distsys.hosting;

import static distsys.Lab.ms;
import static distsys.hosting.Booting.host;
import static distsys.hosting.Booting.logged;
import static distsys.hosting.Booting.seen;
import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Lab;
import distsys.Run;
import distsys.model.NodeId;
import distsys.model.Steps;
import distsys.run.Fault;
import distsys.trace.Kind;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A host node in virtual time")
class HostNodeTest {

    private static void assertFails(String expected, Booting.Program program) {
        String failure = host(program).run().failure();
        assertTrue(failure != null && failure.contains(expected), failure);
    }

    @Test void tiesRunInOrderOfSubmissionAndBeforeWhatTheySubmit() {
        assertEquals(List.of(1, 2, 3, "nested"), seen(host(n -> {
            n.executor().schedule(() -> n.executor().execute(() -> n.seen.add("nested")), 5, MILLISECONDS);
            for (int i : List.of(1, 2, 3)) n.executor().schedule(() -> n.seen.add(i), 5, MILLISECONDS);
        }).run()));
    }

    @Test void onlyAFixedRateCatchesUpAfterAPause() {
        var pause = new Fault.Pause(ms(15), ms(45), 0);
        assertEquals(List.of(10, 45, 45, 45, 50),
                seen(host(n -> n.executor().scheduleAtFixedRate(n::noteMillis, 10, 10, MILLISECONDS)).fault(pause).run(ms(59))));
        assertEquals(List.of(10, 45, 55),
                seen(host(n -> n.executor().scheduleWithFixedDelay(n::noteMillis, 10, 10, MILLISECONDS)).fault(pause).run(ms(59))));
    }

    @Test void aJumpMovesTheClockButNotTheSchedule() {
        var run = host(n -> n.executor().scheduleAtFixedRate(() -> {
            n.noteMillis();
            n.seen.add(LocalDateTime.now(n.clock().withZone(ZoneOffset.ofHours(2))).toString());
        }, 10, 10, MILLISECONDS)).fault(new Fault.ClockJump(ms(15), 0, ms(5_000))).run(ms(25));
        assertEquals(List.of(10, "2024-01-01T02:00:00.010", 20, "2024-01-01T02:00:05.020"), seen(run));
    }

    @Test void driftNeverMakesATaskEarlyByItsOwnClock() {
        for (int seed = 1; seed <= 5; seed++) {
            var run = host(n -> n.executor().scheduleAtFixedRate(n::noteMillis, 10, 10, MILLISECONDS)).drift(0.05).seed(seed).run(ms(35));
            assertEquals(List.of(10, 20, 30), seen(run));
        }
    }

    @Test void driftNeverMakesATaskEarlyByTheWallClock() {
        for (int seed = 1; seed <= 5; seed++) {
            var cluster = host(n -> n.executor().scheduleAtFixedRate(() -> n.seen.add(n.clock().millis() % 1000), 10, 10, MILLISECONDS));
            assertEquals(List.of(10L, 20L, 30L), seen(cluster.drift(0.05).seed(seed).run(ms(35))));
        }
    }

    @Test void failuresNameTheMethodsThatAHostNodeOverrides() {
        assertFails("in boot(): ", _ -> { throw new IOException(); });
        assertFails("in Task(name=", n -> n.executor().schedule(() -> { throw new AssertionError(); }, 1, MILLISECONDS));
        assertFails("in handle(7): ", n -> {
            n.sendToSelf(7);
            n.whenIdle = () -> assertEquals(List.of(), n.seen);
        });
    }

    @Test void aFutureCannotHideAnEndlessLoop() {
        assertFails("a loop in it does not end", n -> CompletableFuture.runAsync(() -> {
            while (true) Steps.step();          // as in a cell
        }, n.executor()));
    }

    @Test void hugeDelaysDoNotOverflow() {
        assertEquals(List.of(1), seen(host(n -> n.executor().scheduleAtFixedRate(n::noteMillis, 1, Long.MAX_VALUE, MILLISECONDS)).run()));
    }

    @Test void aPeriodicTaskCanCancelItselfOrShutDown() {
        var self = new AtomicReference<Future<?>>();
        assertEquals(List.of(false), seen(host(n -> self.set(n.executor().scheduleAtFixedRate(() -> {
            self.get().cancel(true);
            n.seen.add(Thread.interrupted());
        }, 1, 1, MILLISECONDS))).run(ms(5))));
        var run = host(n -> n.executor().scheduleAtFixedRate(n.executor()::shutdown, 1, 1, MILLISECONDS)).run(ms(5));
        assertTrue(run.orThrow().node(0).executor().isTerminated());
    }

    @Test void timersAreNamedAfterTheInnermostNamedClass() {
        class Heartbeat implements Runnable {
            @Override public void run() {}
        }
        var run = host(n -> {
            for (Runnable task : List.<Runnable>of(new Heartbeat(), new Heartbeat() { }, () -> { })) n.executor().schedule(task, 1, DAYS);
        }).run();
        assertEquals(List.of("Heartbeat", "HostNodeTest", "HostNodeTest"),
                run.trace().keptOfKind(Kind.FIRE).stream().map(e -> e.message().text("name")).toList());
    }

    @Test void idleFollowsTheTasksIncludingItsOwn() {
        assertEquals(List.of("task", "idle", "polled", "idle"), seen(host(n -> {
            n.executor().execute(() -> n.seen.add("task"));
            n.whenIdle = () -> {
                if (!n.seen.contains("idle")) n.executor().execute(() -> n.seen.add("polled"));
                n.seen.add("idle");
            };
        }).run()));
    }

    @Test void anExceptionIsLoggedAndAnErrorFailsTheRun() {
        assertEquals(List.of("ERROR task HostNodeTest threw java.io.IOException: lost"),
                logged(host(n -> n.executor().submit(() -> { throw new IOException("lost"); })).run()));
        assertFails("AssertionError: wrong", n -> n.executor().execute(() -> { throw new AssertionError("wrong"); }));
    }

    @Test void blockingFailsTheRunEvenIfTheExceptionIsCaught() {
        assertFails("get() would block, but virtual time", n -> n.executor().schedule(() -> 1, 1, DAYS).get());
        assertFails("only one task at a time", n -> n.executor().submit(() -> n.executor().submit(() -> 1).get()));
        assertFails("close() would block", n -> CompletableFuture.runAsync(n.executor()::close, n.executor()));
    }

    @Test void endlessResubmissionFailsTheRun() {
        assertFails("keep being submitted", n -> n.executor().execute(new Runnable() {
            @Override public void run() { n.executor().execute(this); }
        }));
        assertFails("keep being submitted", n -> n.whenIdle = () -> n.executor().execute(() -> { }));
    }

    @Test void otherThreadsAreRejected() {
        Booting.Program escaping = n -> Thread.ofPlatform().start(new FutureTask<>(() -> n.executor().submit(() -> 1))).join();
        // A class of its own, since no later run of a class that has created a thread can pass.
        String failure = distsys.Lab.cluster(1, () -> new Booting(escaping) { }).run().failure();
        assertTrue(failure.contains("used executor() from another thread"), failure);
    }

    @Test void nothingRunsAfterACrashThatTheLibraryCatches() {
        var run = host(n -> n.executor().schedule(() -> {
            CompletableFuture.runAsync(() -> n.sendToSelf("last"), n.executor());
            n.executor().execute(n::noteMillis);
            n.whenIdle = n::noteMillis;
        }, 5, MILLISECONDS)).crash(0, ms(1), ms(100), 0).run(ms(50));
        assertEquals(List.of(), seen(run));
        assertTrue(run.trace().keptOfKind(Kind.CRASH).getFirst().isHalt());
    }

    @Test void theExecutorCanBeClosedAfterACrashAndAtTheEnd() {
        var terminated = new ArrayList<Boolean>();
        host(n -> {
            n.executor().schedule(n::noteMillis, 1, DAYS);
            n.whenStopped = () -> {
                n.executor().close();
                terminated.add(n.executor().isTerminated());
            };
        }).crash(0, ms(1), ms(2)).run(ms(3)).orThrow();
        assertEquals(List.of(true, true), terminated);
    }

    @Test void theGeneratorFollowsTheSeed() {
        var cluster = host(n -> n.seen.add(n.generator().nextLong()));
        assertEquals(seen(cluster.seed(1).run()), seen(cluster.seed(1).run()));
        assertNotEquals(seen(cluster.seed(1).run()), seen(cluster.seed(2).run()));
    }

    static final class Greeter extends HostNode<Bytes> {
        final transient Future<?> greeting = executor().schedule(() -> broadcast(Bytes.of(new byte[] {7})), 1, MILLISECONDS);
        final boolean logs = logInRun("made in " + LocalDateTime.now(clock()).getYear());

        @Override protected void handle(NodeId from, Bytes msg) {
            log("got " + msg.toArray()[0]);
        }
    }

    private static void assertGreets(Run<?> run) {
        assertEquals(List.of("got 7", "got 7", "made in 2024", "made in 2024"), logged(run).stream().sorted().toList());
    }

    @Test void fieldInitializersWorkInSimulatedReplayedAndLiveRuns() {
        var cluster = Lab.cluster(2, Greeter::new);
        assertGreets(cluster.run());
        assertGreets(cluster.replay(cluster.run().trace()));
        assertGreets(cluster.run().pausing("n0", ms(1), ms(9)));
        assertGreets(cluster.live());
    }

    @Test @Tag("slow") void tasksAndBytesWorkInProcesses() {
        assertGreets(Lab.cluster(2, Greeter::new).liveInProcesses());
    }

    @Test void theViewShowsBytesButNotTheExecutorsState() {
        String page = Lab.cluster(2, Greeter::new).run().view().html();
        assertTrue(page.contains("Bytes"));
        assertFalse(page.contains("NodeExecutor"));
    }

    @Test void theExplorerSaysWhyItCannotHelp() {
        String verdict = Lab.explore(2, Greeter::new).always("anything", _ -> true).toString();
        assertTrue(verdict.contains("a HostNode cannot be explored"), verdict);
    }
}
