package distsys.run.sim;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Lifecycle;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.trace.Canon;
import example.Waiter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Ordinary Java in a node")
class OrdinaryJavaTest {

    private static class Plain extends Node<Object> {
        transient Thread thread;
        int drawn = random().nextInt(100);

        @Override protected void start() {
            thread = Thread.currentThread();
            drawn += disk().read("saved", 0) + random().nextInt(100);
            broadcast(drawn);
            after(ms(70), "again");
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (from.equals(id())) broadcast(drawn);
        }
    }

    private static final class Holder extends Plain implements Lifecycle.Stoppable {
        private final transient Consumer<Boolean> told;

        Holder(Consumer<Boolean> told) {
            this.told = told;
        }

        @Override public void stop(boolean crashed) {
            broadcast("goodbye");
            log("goodbye");
            told.accept(crashed);
            disk().write("saved", 1);
            disk().sync();
        }
    }

    private static void onAnotherThread(Runnable call) {
        CompletableFuture.runAsync(call, Thread::startVirtualThread).exceptionally(_ -> null).join();
    }

    @Test @DisplayName("a call from another thread fails the run, even if its exception is swallowed")
    void otherThread() {
        for (String call : List.of("send(…)", "after(…)", "cancel(…)", "log(…)", "disk()", "random()")) {
            String failure = cluster(1, () -> new Plain() {
                @Override protected void start() {
                    onAnotherThread(switch (call) {
                        case "send(…)" -> () -> send(id(), 1);
                        case "after(…)" -> () -> after(ms(1), 1);
                        case "cancel(…)" -> () -> cancel(1);
                        case "log(…)" -> () -> log("hello");
                        case "disk()" -> () -> disk().write("key", 1);
                        default -> random()::nextLong;
                    });
                }
            }).run().failure();
            assertTrue(failure.contains(" used " + call + " from another thread"), failure);
        }
        assertEquals("the client c was used from another thread; for concurrent calls, add more clients",
                cluster(1, Plain::new).client("c", c -> onAnotherThread(() -> c.call(c.node(0), 1, ms(1)))).run().failure());
    }

    @Test @DisplayName("only a node that might block moves the run to another thread, and the run stays the same")
    void sameRun() {
        var plain = cluster(3, Plain::new).strict().run();
        var watched = cluster(3, () -> new Plain() {
            @Override protected void receive(NodeId from, Object msg) {
                CompletableFuture.supplyAsync(() -> 1, Thread::startVirtualThread).join();
                super.receive(from, msg);
            }
        }).strict().run();
        assertSame(Thread.currentThread(), plain.node(0).thread);
        assertNotSame(Thread.currentThread(), watched.node(0).thread);
        assertEquals(plain.digest(), watched.digest());
    }

    @Test @Tag("slow") @DisplayName("a blocked handler fails the run with its line")
    void blocked() {
        assertEquals("n0 at 5 ms: the handler is blocked (Waiter.java:15), and no message or timer can arrive until it returns;"
                + " instead of waiting, return and continue when one arrives",
                cluster(1, Waiter::new).client("c", _ -> { }).run().failure());
    }

    @Test @DisplayName("a handler is not blocked by a lock, a pipe or the engine")
    void otherWaits() {
        assertTrue(blocks("java.util.concurrent.CompletableFuture#join"));
        assertFalse(blocks("java.util.concurrent.locks.ReentrantLock#lock"));
        assertFalse(blocks("java.io.DataInputStream#read"));
        assertFalse(blocks("java.util.concurrent.FutureTask#get distsys.Sweep#map"));
    }

    private static boolean blocks(String top) {
        return Watchdog.isBlockingCall(Stream.of((top + " example.Mine#start distsys.model.Lifecycle#start").split(" "))
                .map(frame -> frame.split("#")).map(parts -> new StackTraceElement(parts[0], parts[1], null, 1))
                .toArray(StackTraceElement[]::new));
    }

    @Test @DisplayName("nor while another thread computes")
    void busy() throws InterruptedException {
        for (Thread.Builder builder : List.of(Thread.ofPlatform(), Thread.ofVirtual())) {
            var spins = new AtomicBoolean();
            Thread worker = builder.start(() -> {
                spins.set(true);
                while (spins.get()) Thread.onSpinWait();
            });
            while (!spins.get()) Thread.yield();
            boolean idle = Watchdog.othersAreIdle();
            spins.set(false);
            worker.join();
            assertFalse(idle);
        }
    }

    @Test @DisplayName("state that cannot be shown fails a single run no more than a sweep, and a message may hold a ByteBuffer")
    void opaque() {
        var holding = cluster(2, () -> new Plain() {
            final CompletableFuture<String> future = new CompletableFuture<>();
            final List<Object> pending = new ArrayList<>();

            @Override protected void start() {
                broadcast(ByteBuffer.wrap(new byte[] {1, 2, 3}));
            }

            @Override protected void receive(NodeId from, Object msg) {
                pending.add(future);
            }
        });
        var run = holding.seed(1).run();
        run.orThrow();
        assertEquals(holding.seeds(1, 1).map(swept -> swept.digest()), List.of(run.digest()));
        assertEquals("CompletableFuture(…)", Canon.fields(run.node(0)).get("future"));
        assertEquals("[2, 3]", Canon.text(ByteBuffer.wrap(new byte[] {1, 2, 3}).position(1)));
    }

    @Test @DisplayName("each instance is told once that it has stopped, and can no longer affect the run")
    void stopped() {
        for (Fault crash : List.of(new Fault.Crash(ms(50), ms(60), 0), new Fault.CrashInside(ms(50), ms(90), 0, 0))) {
            var told = new ArrayList<Boolean>();
            assertEquals(cluster(2, Plain::new).fault(crash).strict().run().digest(),
                    cluster(2, () -> new Holder(told::add)).fault(crash).strict().run().digest());
            assertEquals(List.of(true, false, false), told);
        }
    }

    @Test @DisplayName("an exception in stop fails the run, and the other nodes are still told")
    void stopThrows() {
        var told = new ArrayList<Boolean>();
        String failure = cluster(2, () -> new Holder(crashed -> {
            told.add(crashed);
            throw new IllegalStateException("still open");
        })).run().failure();
        assertTrue(failure.endsWith("stop(…) threw java.lang.IllegalStateException: still open"), failure);
        assertEquals(List.of(false, false), told);
    }
}
