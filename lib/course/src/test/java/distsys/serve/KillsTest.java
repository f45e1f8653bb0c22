package distsys.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Checked;
import distsys.Depth;
import distsys.serve.code.Program;
import distsys.serve.files.ServiceFolder;
import distsys.serve.launch.RedisClient;
import distsys.serve.launch.Supervisor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Server processes that are killed under load") @Tag("slow") @Timeout(3_600)
class KillsTest {

    private static final int CLIENTS = 6;
    private static final int WRITES_PER_ROUND = 200;

    @TempDir Path place;

    private final AtomicInteger numbers = new AtomicInteger();
    private final Queue<Integer> acknowledged = new java.util.concurrent.ConcurrentLinkedQueue<>();

    @Test void loseNoAcknowledgedWrite() throws Exception {
        assertEquals(List.of(), lostWrites(Stores.reference(), Depth.of(2, 40), WRITES_PER_ROUND));
        check().orThrow();
    }

    @Test @Tag("full") void loseWritesWithoutSync() throws Exception {
        Program careless = Stores.of(Stores.edited(Stores.raft(), "disk().sync();", ""), Stores.store());
        assertNotEquals(List.of(), lostWrites(careless, 1, WRITES_PER_ROUND));
        assertTrue(check().fails());
    }

    @Test @Tag("full") void loseNothingWithOtherRightAnswers() throws Exception {
        for (String[] pair : new String[][] {{"batches", "waiters"}, {"pipeline", "barriers"}, {"pre-vote", "batches"}}) {
            Program program = Stores.of(Stores.other("replica/" + pair[0]), Stores.other("kv/" + pair[1]));
            assertEquals(List.of(), lostWrites(program, 4, WRITES_PER_ROUND), pair[0]);
            check().orThrow();
            new ServiceFolder(place).reset();
            acknowledged.clear();
        }
    }

    @Test @Tag("full") void restartAfterTenThousandWritesWithoutSnapshots() throws Exception {
        assertEquals(List.of(), lostWrites(Stores.of(Stores.answer("46-raft-persistence"), Stores.store()), 1, 10_000));
        check().orThrow();
    }

    private Checked check() {
        RealRun run = RealRun.open(place.toString());
        assertFalse(run.text().contains("stopped"), run.text());
        Checked checked = run.check();
        System.out.println(acknowledged.size() + " acknowledged writes, " + run.elections().size() + " elections. " + checked);
        return checked;
    }

    /** Few writes share a key, which keeps the values short. */
    private static String key(int number) {
        return "k" + number / 16 + "." + number % 4;
    }

    /** The acknowledged writes that are not there exactly once in the end. The clients judge this, without the recording. */
    private List<Integer> lostWrites(Program program, int kills, int writesPerRound) throws Exception {
        var random = new Random(94);
        try (var servers = Supervisor.launch(new ServiceFolder(place), program)) {
            for (int kill = 0; kill < kills; kill++) {
                var progress = new Semaphore(0);
                var isOver = new AtomicBoolean();
                var clients = IntStream.range(0, CLIENTS)
                        .mapToObj(i -> Thread.ofPlatform().daemon().start(() -> write(servers, i % 3, progress, isOver))).toList();
                await(servers, progress, writesPerRound + random.nextInt(100));
                int choice = kill < 2 ? kill : random.nextInt(5);
                servers.kill(choice == 0 ? servers.servers() : List.of(choice <= 2 ? servers.leader() : random.nextInt(3)));
                progress.drainPermits();
                if (choice != 0) await(servers, progress, WRITES_PER_ROUND);
                isOver.set(true);
                for (Thread client : clients) client.join();
                servers.start(servers.servers());
            }
            return readBack(servers);
        }
    }

    private static void await(Supervisor servers, Semaphore progress, int writes) throws InterruptedException {
        for (int i = 0; i < writes; i++) {
            assertTrue(progress.tryAcquire(1, TimeUnit.MINUTES), () -> servers.failure().orElse("the writes have stalled"));
        }
    }

    private void write(Supervisor servers, int server, Semaphore progress, AtomicBoolean isOver) {
        try (RedisClient client = servers.connect(server)) {
            while (!isOver.get()) {
                int number = numbers.getAndIncrement();
                if (client.call("APPEND", key(number), number + ",").isError()) continue;
                acknowledged.add(number);
                progress.release();
            }
        } catch (IOException killed) {
            // Its last write may or may not have taken effect.
        }
    }

    private List<Integer> readBack(Supervisor servers) throws IOException {
        var values = new HashMap<String, List<String>>();
        try (RedisClient client = servers.connect(0)) {
            for (int number : acknowledged) {
                if (values.containsKey(key(number))) continue;
                RedisClient.Reply reply = client.call("GET", key(number));
                assertFalse(reply.isError(), reply::toString);
                values.put(key(number), List.of(String.valueOf(reply.text()).split(",")));
            }
        }
        return acknowledged.stream().filter(number -> Collections.frequency(values.get(key(number)), "" + number) != 1).toList();
    }
}
