package distsys.algo.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.NodeId;
import java.util.List;
import java.util.Set;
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

    @Nested @DisplayName("a set")
    class Sets {

        @Test @DisplayName("of two phases never takes back what was removed")
        void twoPhases() {
            TwoPhaseSet<String> set = TwoPhaseSet.<String>empty().add("x").remove("x").add("x");
            assertFalse(set.contains("x"));
        }

        @Test @DisplayName("that removes what it has observed keeps what was added meanwhile, and takes an element back")
        void observed() {
            OrSet<String> a = OrSet.<String>empty().add(A, "x"), b = a.add(B, "x");
            assertTrue(a.remove("x").merge(b).contains("x"));
            assertFalse(b.remove("x").merge(a).contains("x"));
            assertTrue(a.remove("x").add(A, "x").contains("x"));
        }

        @Test @DisplayName("that removes what it has observed keeps no tombstones: a thousand come and gone leave as much as one")
        void noTombstones() {
            OrSet<Integer> one = OrSet.<Integer>empty().add(A, 0).remove(0), many = one;
            for (int i = 0; i < 1_000; i++) many = many.add(A, i).remove(i);
            assertEquals(one.toString().replace("number=1]", ""), many.toString().replace("number=1001]", ""));
        }
    }

    @Nested @DisplayName("a register")
    class Registers {

        @Test @DisplayName("in which the last writer wins loses one write, and never one that the other knew")
        void lastWriter() {
            LwwRegister<String> a = LwwRegister.<String>empty().write(A, 5, "a"), b = LwwRegister.<String>empty().write(B, 3, "b");
            assertEquals("a", a.merge(b).value().orElseThrow());
            assertEquals("b", a.merge(a.write(B, 3, "b")).value().orElseThrow());
        }

        @Test @DisplayName("of many values keeps both, until somebody who has seen both writes")
        void siblings() {
            MvRegister<String> both = MvRegister.<String>empty().write(A, "a").merge(MvRegister.<String>empty().write(B, "b"));
            assertEquals(List.of("a", "b"), both.values());
            assertEquals(List.of("c"), both.write(A, "c").merge(both).values());
        }
    }

    @Test @DisplayName("a map does under each key what such a register does, and a removal leaves what was put there meanwhile")
    void map() {
        OrMap<String, Integer> a = OrMap.<String, Integer>empty().put(A, "x", 1).put(A, "y", 2), b = a.put(B, "x", 3);
        assertEquals(List.of(3), a.remove("x").merge(b).get("x"));
        assertEquals(Set.of("x", "y"), Set.copyOf(b.keys()));
        assertEquals(List.of("y"), b.remove("x").merge(a).keys());
    }
}
