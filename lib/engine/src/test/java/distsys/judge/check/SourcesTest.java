package distsys.judge.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.judge.workload.ObjectHistories;
import distsys.trace.History;
import distsys.trace.Operation;
import distsys.trace.type.DataType;
import distsys.trace.type.KeyValue;
import distsys.trace.type.Register;
import java.util.List;
import org.junit.jupiter.api.Test;

class SourcesTest {

    private static final List<DataType> TYPES = List.of(new Register(true), new KeyValue());

    @Test void whatIsSettledBeforeTheSearchAgreesWithTheDefinition() {
        for (DataType type : TYPES) {
            int refuted = 0, shortened = 0;
            for (int seed = 0; seed < Depth.of(3_000, 100_000); seed++) {
                History history = new RandomHistories(type, seed % 2 == 0).withSwaps().history(seed);
                List<Operation> all = history.operations();
                boolean isRight = BruteForce.linearizable(all, type);
                List<Operation> shown = new Sources(all, type).unexplainedRead();
                if (!shown.isEmpty()) {
                    refuted++;
                    assertFalse(isRight || BruteForce.linearizable(shown, type), history::toString);
                }
                List<Operation> needed = new Sources(all, type).withoutUnseen();
                if (needed.size() < all.size()) shortened++;
                assertEquals(isRight, BruteForce.linearizable(needed, type), history::toString);
            }
            assertTrue(refuted > 100 && shortened > 100, refuted + " and " + shortened);
        }
    }

    @Test void aRightHistoryPassesAmongHundredsOfTimeouts() {
        for (DataType type : TYPES) {
            History right = ObjectHistories.withTimeouts(type, 10, 500, 1, 0.1, false);
            assertEquals(Verdict.PASS, Linearizable.of(type).budget(200_000).verdict(right));
        }
    }

    @Test void aStaleReadIsFoundAmongHundredsOfTimeoutsWithoutASearch() {
        for (DataType type : TYPES) {
            History stale = ObjectHistories.withTimeouts(type, 10, 300, 1, 0.1, true);
            assertEquals(Verdict.FAIL, Linearizable.of(type).budget(100).verdict(stale));
            Ruling ruling = Linearizable.of(type).check(stale);
            assertFalse(BruteForce.linearizable(ruling.part(), type), ruling::toString);
        }
    }
}
