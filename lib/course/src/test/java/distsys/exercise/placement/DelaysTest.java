package distsys.exercise.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.algo.placement.Plan;
import distsys.algo.placement.Sites;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A write")
class DelaysTest {

    /** Places on a line, at so many ms from its beginning; all write as much. */
    private static Sites line(int... at) {
        return new Sites(IntStream.of(at).mapToObj(a -> IntStream.of(at).mapToObj(b -> Math.abs(a - b)).toList()).toList(),
                Collections.nCopies(at.length, 1));
    }

    @ParameterizedTest(name = "leader and {0} followers: {1} ms")
    @CsvSource({"1, 30", "2, 30", "3, 75", "4, 75"})
    @DisplayName("waits for as many of the nearest followers as make a majority with the leader")
    void commit(int followers, int millis) {
        assertEquals(millis, Delays.commit(line(0, 30, 75, 100, 150), 0, IntStream.rangeClosed(1, followers).boxed().toList()));
    }

    @Test @DisplayName("also takes the way to the leader; the best plan has the least of both")
    void waiting() {
        Sites sites = line(0, 10, 20, 500);
        assertEquals((10 + 0 + 10 + 490) / 4.0 + 10, Delays.waiting(sites, new Plan(1, List.of(0, 2))));
        assertEquals(1, Delays.best(sites, 3).leader());
    }
}
