package distsys.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EditDistanceTest {

    @ParameterizedTest
    @CsvSource({"'', '', 0, 0", "'', raft, 4, 4", "raft, raft, 0, 0", "raft, Raft, 1, 1",
                "kitten, sitting, 3, 3", "raft, rfat, 2, 1", "abcd, badc, 3, 2", "ca, abc, 3, 3"})
    void countsEditsInEitherDirection(String a, String b, int plain, int withSwaps) {
        assertEquals(plain, EditDistance.of(a, b));
        assertEquals(plain, EditDistance.of(b, a));
        assertEquals(withSwaps, EditDistance.withSwaps(a, b));
        assertEquals(withSwaps, EditDistance.withSwaps(b, a));
    }
}
