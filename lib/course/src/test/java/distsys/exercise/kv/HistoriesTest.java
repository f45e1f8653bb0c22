package distsys.exercise.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What clients see of a right store on our Raft, under faults of every kind,")
class HistoriesTest {

    /** {@link Histories#main} tries more seeds. */
    @Test @DisplayName("is linearizable, and all are answered in the end")
    void all() {
        int seeds = Depth.of(25, 500);
        List<Histories.Result> all = LongStream.rangeClosed(1, seeds).mapToObj(seed -> Histories.of(seed, RightStore::new)).toList();
        assertEquals(List.of(), all.stream().filter(r -> !r.violation().isEmpty()).toList());
        Map<String, Integer> met = Histories.met(all);
        for (String what : List.of("Crash", "Cut", "Partition", "Pause", "Weather", "DiskSlow", "ClockDrift")) {
            assertTrue(met.getOrDefault(what, 0) >= seeds / 5, what + " in " + met);
        }
    }
}
