package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.hosting.HostNode;
import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RepeatabilityTest {

    record Ping(Object value) {}

    static final class Actor extends Node<Ping> {
        private final transient Consumer<Actor> body;

        Actor(Consumer<Actor> body) {
            this.body = body;
        }

        @Override protected void start() {
            body.accept(this);
        }

        @Override protected void receive(NodeId from, Ping msg) {}

        void ping(int millis, Object value) {
            after(ms(millis), new Ping(value));
        }
    }

    static final class Pooled extends HostNode<Ping> {
        Pooled(Executor pool) {
            pool.execute(() -> { });
        }

        @Override protected void handle(NodeId from, Ping msg) {}
    }

    private final AtomicInteger runs = new AtomicInteger();

    private static Cluster<Actor> doing(Consumer<Actor> body) {
        return cluster(1, () -> new Actor(body));
    }

    private static Repeatability twice(Consumer<Actor> body) {
        return doing(body).seeds(1, 1).repeatable();
    }

    private static void assertSays(Object result, String... parts) {
        for (String part : parts) assertTrue(result.toString().contains(part), result::toString);
    }

    @Test void parallelRunsWithScriptsRaiseNoAlarm() {
        var sweep = doing(node -> node.ping(1, 1)).client("ann", c -> c.log("hello")).seeds(1, 40);
        assertEquals("Repeatable in this JVM: 40 seeds ran twice, with the same events and contents.", sweep.repeatable().orThrow().text());
    }

    @Test void namesTheFirstSeedAndBothContents() {
        var result = doing(node -> node.ping(1, Math.max(2, runs.incrementAndGet()))).seeds(5, 7).repeatable();
        assertFalse(result.passes());
        assertSays(assertThrows(Run.NodeFailure.class, result::orThrow), "2 of 3 seeds. On seed 6,", "event #1", "Ping(3)", "Ping(4)");
    }

    @Test void showsDifferentTimes() {
        assertSays(twice(node -> node.ping(runs.incrementAndGet(), 0)), "first run:  1 ms", "second run: 2 ms", "a delay that depends");
    }

    @Test void showsTheDifferingPartOfALongMessage() {
        String text = twice(node -> node.ping(1, "x".repeat(900) + runs.incrementAndGet() + "y".repeat(900))).text();
        assertSays(text, "x1y", "x2y");
        assertTrue(text.length() < 900, text);
    }

    @Test void findsADifferenceBeyondTheKeptEvents() {
        assertSays(doing(node -> node.ping(1, runs.incrementAndGet())).keeping(1).seeds(1, 1).repeatable(), ".keeping(3)");
    }

    @Test void oneFailureIsADifferenceAndTwoAreAnError() {
        assertSays(twice(_ -> Math.floorDiv(1, runs.getAndIncrement())), "by zero", "second run: (the run has ended)");
        assertSays(assertThrows(Run.NodeFailure.class, () -> twice(_ -> Math.floorDiv(1, 0))), "seed 1:", "by zero");
    }

    @Test void cannotTellWithThreadsThoughTheRunsAreEqual() {
        for (Thread.Builder kind : List.of(Thread.ofPlatform(), Thread.ofVirtual())) {
            var result = twice(_ -> kind.start(() -> { }));
            assertThrows(Run.NodeFailure.class, result::orThrow);
            assertEquals(1, result.warnings().size());
            assertSays(result, "Cannot tell", "n0 created a thread in distsys.RepeatabilityTest.", "(RepeatabilityTest.java:");
        }
    }

    @Test void handingOverExcusesOnlyThatThread() {
        Consumer<Actor> takingTurns = node -> {
            Thread fiber = new Thread(() -> { });
            Lifecycle.handOver(node, fiber, () -> { });
            Lifecycle.handOver(node, fiber, () -> { });
        };
        assertEquals(List.of(), twice(takingTurns).warnings());
        Consumer<Actor> escaping = _ -> new Thread(() -> { }).start();
        assertEquals(twice(escaping).warnings(), twice(escaping.andThen(takingTurns)).warnings());
    }

    @Test void stillWatchesARunThatMovesToTheWatchdog() {
        var result = cluster(1, () -> new Node<Ping>() {
            @Override protected void start() {
                CompletableFuture.runAsync(() -> { }, task -> new Thread(task).start()).join();
            }

            @Override protected void receive(NodeId from, Ping msg) {}
        }).seeds(1, 1).repeatable();
        assertEquals(1, result.warnings().size(), result::text);
    }

    @Test void anOrdinaryRunWarnsOnceAndASharedPoolIsRemembered() {
        var printed = new ByteArrayOutputStream();
        PrintStream err = System.err;
        System.setErr(new PrintStream(printed));
        try (var pool = Executors.newFixedThreadPool(2)) {
            var pooled = cluster(2, () -> new Pooled(pool));
            assertSays(assertThrows(Run.NodeFailure.class, pooled.run()::orThrow), "Cannot tell: n0 created a thread");
            assertSays(printed, "note: n0 created a thread in distsys.RepeatabilityTest$Pooled.<init>");
            assertEquals(1, printed.toString().lines().count());
            var later = pooled.seeds(1, 1).repeatable();
            assertThrows(Run.NodeFailure.class, later::orThrow);
            assertSays(later, "an earlier run of the same node class created a thread");
        } finally {
            System.setErr(err);
        }
    }
}
