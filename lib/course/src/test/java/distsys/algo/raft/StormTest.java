package distsys.algo.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Raft servers in all weathers")
@Tag("slow")
class StormTest {

    /** {@code ./course bench raft-faults 100000} tries more seeds. */
    @Test @DisplayName("stay safe and linearizable, and go on when it is over")
    void all() {
        int seeds = Depth.of(60, 300);
        List<Storm.Result> results = LongStream.rangeClosed(1, seeds).mapToObj(Storm::run).toList();
        assertEquals(List.of(), results.stream().filter(r -> !r.violation().isEmpty()).toList());
        Map<String, Integer> met = new TreeMap<>();
        results.forEach(r -> r.met().forEach((what, count) -> met.merge(what, count, Integer::sum)));
        for (String what : List.of("Crash", "Pause", "Cut", "ClockDrift", "TornWrites", "DiskSlow", "Weather", "restarts", "servers 7")) {
            assertTrue(met.getOrDefault(what, 0) >= seeds / 6, what + " in " + met);
        }
    }
}
