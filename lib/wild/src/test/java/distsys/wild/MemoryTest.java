package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.mapreduce.Sort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A real system that doesn't fit into memory")
class MemoryTest {

    private static final String DECLINES =
            "[^.]+it needs about [\\d,]+ MB of memory, but only [\\d,]+ of the [\\d,]+ MB here are free\\)\\.";

    @TempDir Path folder;

    private Store limitedTo(long bytes) {
        return new Store(folder, Map.of("CI", "true", "HOME", folder.toString(), "MEM_LIMIT", Long.toString(bytes)));
    }

    private static void assertDeclines(String said) {
        assertTrue(said.strip().matches(DECLINES), said);
    }

    @Test @DisplayName("is Cassandra in Binder's 2 GB, and none of the lessons' other clusters")
    void binder() throws Missing {
        var binder = new Memory(2_147, 500);
        assertEquals("it needs about 2,250 MB of memory, but only 1,647 of the 2,147 MB here are free",
                assertThrows(Missing.class, () -> binder.fit(Cassandra.of(3).megabytes())).getMessage());
        for (Product product : List.of(Hdfs.of(4), Kafka.of(3), ZooKeeper.of(3), ScaleCube.of(4), Serf.of(4), Etcd.of(3), Redis.of(2))) {
            binder.fit(product.megabytes());
        }
    }

    @Test @DisplayName("declines in one sentence, whatever its kind")
    void declines() {
        Store small = limitedTo(1L << 28);
        assertDeclines(Wild.start(limitedTo(1L << 31), List.of(Cassandra.of(3))).text());
        assertDeclines(Database.h2().levels(small).text());
        assertDeclines(Spark.of(2).run(small, new Sort(), Sort.input(2), 1).text());
    }

    @Test @DisplayName("is the reason that a sweep gives for staying in the notebook")
    void sweep() {
        Store small = limitedTo(1L << 28);
        PrintStream out = System.out;
        var said = new ByteArrayOutputStream();
        System.setOut(new PrintStream(said, true, StandardCharsets.UTF_8));
        try {
            assertNull(SparkSweep.parts(small, Spark.of(2).address(small), 1, (IntFunction<Integer> & Serializable) part -> part));
        } finally {
            System.setOut(out);
        }
        assertTrue(said.toString(StandardCharsets.UTF_8).contains("(it needs about 1,200 MB of memory"), said::toString);
    }

    @Test @DisplayName("has to share it with other notebooks, but not with cached files")
    void occupied() throws IOException {
        assertEquals(0, Memory.occupied(folder));
        write("proc/self/cgroup", "0::/hub/ann\n");
        write("sys/fs/cgroup/memory.stat", "anon 9000000000\n");
        write("sys/fs/cgroup/hub/ann/memory.stat", "file 1000000000\nanon_thp 1\nanon 800000000\n");
        assertEquals(800, Memory.occupied(folder));
        write("proc/self/cgroup", "5:cpu:/\n4:memory:/docker/unseen\n0::/\n");
        write("sys/fs/cgroup/memory/memory.stat", "total_cache 1000000000\ntotal_rss 700000000\n");
        assertEquals(700, Memory.occupied(folder));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }
}
