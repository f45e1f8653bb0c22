package distsys.algo.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("When two replicas change a value at the same time")
class TypesTest {

    private static final NodeId A = NodeId.of(0), B = NodeId.of(1);

    @Nested @DisplayName("a counter")
    class Counters {

        @Test @DisplayName("counts both, and each once, however often they merge")
        void both() {
            GCounter a = GCounter.ZERO.add(A, 1), b = GCounter.ZERO.add(B, 1);
            assertEquals(2, a.merge(b).merge(a).merge(b).value());
        }

        @Test @DisplayName("that only grows refuses to shrink, and a PN-counter does not")
        void shrinks() {
            assertThrows(IllegalArgumentException.class, () -> GCounter.ZERO.add(A, -1));
            assertEquals(-3, PnCounter.ZERO.add(A, 2).merge(PnCounter.ZERO.add(B, -5)).value());
        }

        @Test @DisplayName("does not run over: it says so")
        void overflow() {
            assertThrows(ArithmeticException.class, () -> GCounter.ZERO.add(A, Long.MAX_VALUE).add(A, 1));
            assertThrows(ArithmeticException.class, () -> GCounter.ZERO.add(A, Long.MAX_VALUE).add(B, 1).value());
        }

        @Test @DisplayName("tells as news the new total of one node")
        void delta() {
            GCounter known = GCounter.ZERO.add(A, 7).add(B, 1);
            assertEquals(new GCounter(List.of(new GCounter.Total(A, 9))), known.addDelta(A, 2));
        }
    }
}
