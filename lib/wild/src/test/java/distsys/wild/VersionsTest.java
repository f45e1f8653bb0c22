package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Users run etcd and Redis in whatever version their system ships. To try several, put the folder of each on the PATH. */
@DisplayName("Each version that is on the PATH:")
class VersionsTest {

    @TempDir Path folder;

    private Stream<DynamicTest> each(String program, Consumer<Store> test) {
        List<Path> copies = Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(place -> Path.of(place, program))
                .filter(copy -> copy.toFile().canExecute()).toList();
        RealSystems.needs(!copies.isEmpty(), program + " is not installed here");
        return copies.stream().map(copy -> DynamicTest.dynamicTest(copy.toString(), () -> {
            var environment = new HashMap<>(System.getenv());
            environment.put("PATH", copy.getParent().toString());
            test.accept(new Store(folder, environment));
        }));
    }

    /** {@code ./course test} repeats this line in its summary. */
    private static void passed(Product product) {
        System.out.println("#note passed with " + product.title());
    }

    @TestFactory @DisplayName("etcd elects another leader, and a member without a majority answers only from its own copy")
    Stream<DynamicTest> etcd() {
        return each("etcd", VersionsTest::etcd);
    }

    private static void etcd(Store store) {
        Etcd etcd = Etcd.of(3);
        assertEquals("etcd does not run", etcd.put("n1", "x", "1"));
        Wild wild = Wild.start(store, List.of(etcd));
        try {
            putEventually(wild, etcd, "n1", "1");
            assertEquals("refused: etcdserver: key is not provided", etcd.put("n1", "", "1"), "the form of errors changed in 3.6");
            String first = etcd.leader();
            wild.kill(first);
            putEventually(wild, etcd, first.equals("n1") ? "n2" : "n1", "2");
            String second = etcd.leader();
            assertEquals("2", etcd.get(second, "x"), wild.text());
            assertTrue(wild.text().contains(second + " leads term"), wild.text());
            wild.cut(second);
            String alone = etcd.get(second, "x");
            assertTrue(alone.equals("no answer within 2 s") || alone.startsWith("refused: "), alone);
            assertEquals("2", etcd.getSerializable(second, "x"));
            passed(etcd);
        } finally {
            wild.stop();
        }
        assertEquals("nobody", etcd.leader());
    }

    /** Each try waits for a leader. */
    private static void putEventually(Wild wild, Etcd etcd, String member, String value) {
        for (int tries = 1; !etcd.put(member, "x", value).equals("done"); tries++) assertTrue(tries < 60, wild.text());
    }

    @TestFactory @DisplayName("Redis loses an acknowledged write when the replica that lacks it is promoted")
    Stream<DynamicTest> redis() {
        return each("redis-server", VersionsTest::redis);
    }

    private static void redis(Store store) {
        var redis = Redis.of(2);
        assertEquals("Redis does not run", redis.get("n1", "x"));
        Wild wild = Wild.start(store, List.of(redis));
        try {
            assertEquals("OK", redis.set("n1", "x", "1"), wild.text());
            for (int tries = 0; !redis.get("n2", "x").equals("1"); tries++) assertTrue(tries < 100_000, "the replica does not follow");
            wild.cut("n2");
            assertEquals("OK", redis.set("n1", "x", "2"));
            assertEquals("OK", redis.promote("n2"));
            assertEquals("1", redis.get("n2", "x"));
            passed(redis);
        } finally {
            wild.stop();
        }
    }
}
