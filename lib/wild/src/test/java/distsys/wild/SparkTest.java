package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.mapreduce.Sequential;
import distsys.algo.mapreduce.Sort;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A real Spark")
class SparkTest {

    @TempDir static Path folder;

    private static void assumeThere() {
        try {
            SparkHome.in(RealSystems.store(), 1).close();
        } catch (Missing | IOException missing) {
            RealSystems.needs(false, missing.getMessage());
        }
    }

    @Test @DisplayName("does a job whole, though an executor is killed, and parts of a sweep")
    void works() {
        RealSystems.takesMinutes();
        assumeThere();
        Spark spark = Spark.of(2);
        try {
            SparkRun<String> run = spark.kill("n2").run(RealSystems.store(), new Sort(), Sort.input(5), 2);
            assertEquals(Sequential.run(new Sort(), Sort.input(5), 2), run.result(), run::text);
            assertTrue(run.text().contains("n2 was killed; done again: map"), run::text);
        } finally {
            spark.stop();
        }
        var square = (IntFunction<Integer> & Serializable) part -> part * part;
        assertEquals(List.of(0, 1, 4), SparkSweep.parts(RealSystems.store(), "local[2]", 3, square));
        SparkSweep.leave("local[2]");
    }

    @Test @DisplayName("is missing where its jars are, in a sentence")
    void missing() {
        var nothing = new Store(folder.resolve("none"), Map.of("CI", "true", "HOME", folder.toString()));
        String sentence = Spark.of(2).run(nothing, new Sort(), Sort.input(2), 1).text();
        assertEquals("Spark does not run here, and the lesson goes on without it (it is not installed, and with CI set nothing is "
                + "fetched).", sentence);
        assertNull(SparkSweep.parts(nothing, "local[2]", 1, (IntFunction<Integer> & Serializable) part -> part));
    }

    @Test @DisplayName("is only looked for on this machine")
    void elsewhere() {
        var refused = assertThrows(IllegalArgumentException.class, () -> new SparkSweep()
                .parts("spark://example.org:7077", 1, part -> part));
        assertTrue(refused.getMessage().startsWith("onSpark(…) takes \"local[2]\" or the address of a Spark on this machine"));
    }
}
