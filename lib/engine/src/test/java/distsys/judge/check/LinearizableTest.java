package distsys.judge.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.trace.History;
import distsys.trace.Operation;
import distsys.trace.type.Counter;
import distsys.trace.type.DataTypes;
import distsys.trace.type.KeyValue;
import distsys.trace.type.Register;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@DisplayName("Linearizability")
class LinearizableTest {

    private static final int HISTORIES = Depth.of(2_000, 100_000);

    @TestFactory @DisplayName("is what the definition says, on thousands of small histories a data type, half of them with distinct values")
    Stream<DynamicTest> definition() {
        return DataTypes.all().stream().map(type -> DynamicTest.dynamicTest(type.name(), () -> {
            int failing = 0;
            for (int i = 0; i < HISTORIES; i++) {
                History h = new RandomHistories(type, i % 2 == 0).history(i);
                boolean right = BruteForce.linearizable(h.operations(), type);
                Ruling ruling = Linearizable.of(type).check(h);
                assertEquals(right ? Verdict.PASS : Verdict.FAIL, ruling.verdict(), () -> h + " " + ruling);
                List<Operation> kept = h.only(o -> !o.isFailed()).operations();
                JustInTime.Result searched = JustInTime.search(kept, type, new Budget(Linearizable.BUDGET));
                assertEquals(right ? Verdict.PASS : Verdict.FAIL, searched.verdict(), () -> "the search: " + h);
                if (right) continue;
                failing++;
                assertTrue(!BruteForce.linearizable(ruling.part(), type), () -> "the explanation of\n" + h + "fails alone: " + ruling.part());
                assertTrue(ruling.part().contains(ruling.culprit()));
            }
            int many = failing;
            assertTrue(many > HISTORIES / 20 && many < HISTORIES * 19 / 20, () -> many + " of " + HISTORIES + " fail: too few of one kind");
        }));
    }

    @Test @DisplayName("of a long history that fails, few operations are shown, and a sentence that says whose answer is not allowed")
    void smallest() {
        var recorder = History.recorder();
        for (long v = 1; v <= 2_000; v++) {
            recorder.invoke("w", "write", v).ok("w", v);
            recorder.invoke("r", "read", null).ok("r", v == 1_500 ? 1_480L : v);
        }
        Ruling ruling = Linearizable.of(new Register(false)).check(recorder.history());
        assertEquals("Process r, events 5999 to 6000: read → 1480 is not allowed; expected 1500.", ruling.why());
        assertEquals(List.of("write 1480", "write 1500", "read → 1480"), ruling.part().stream().map(ruling.type()::say).toList());
    }

    @Test @DisplayName("is unknown, and says so, when the budget is used up")
    void budget() {
        var recorder = History.recorder();
        for (int i = 0; i < 30; i++) recorder.invoke("" + i, "add", 1L << i);
        recorder.invoke("x", "read", null).ok("x", -1L);
        Ruling ruling = Linearizable.of(new Counter()).budget(100).check(recorder.history());
        assertEquals(Verdict.UNKNOWN, ruling.verdict());
        assertEquals("Not known: the search gave up after 100 states. None of 31 operations is judged. "
                + "What helps: fewer calls at a time, a shorter history; in a notebook also a larger budget(…).", ruling.why());
    }

    @Test @DisplayName("is judged as far as the budget reaches: all other keys, and what had returned before")
    void partly() {
        var recorder = History.recorder();
        for (String key : List.of("a", "b", "c")) {
            for (int i = 0; i < 2; i++) recorder.invoke("w", "append", List.of(key, "1")).ok("w", List.of(key, "1"));
            if (!key.equals("b")) continue;
            for (int i = 2; i < 14; i++) recorder.invoke("" + i, "cas", List.of(key, List.of("1".repeat(i), "1".repeat(i + 1))));
            for (int i = 0; i < 12; i++) recorder.invoke("x" + i, "append", List.of(key, "1"));
            recorder.invoke("r", "get", List.of(key)).ok("r", List.of(key, "1".repeat(60)));
        }
        Ruling ruling = Linearizable.of(new KeyValue()).budget(1_000).check(recorder.history());
        assertEquals("Not known: the search gave up after 1,000 states. Judged: 2 of 3 keys, all linearizable. "
                + "Of b, the 2 of 27 operations that returned before the get of process r (events 33 to 34) are linearizable. "
                + "What helps: values written only once, fewer calls at a time, a shorter history; "
                + "in a notebook also a larger budget(…).", ruling.why());
    }

    @Test @DisplayName("of a long text is refuted by what it lacks, which the sentence shows")
    void lacks() {
        var recorder = History.recorder();
        var text = new StringBuilder();
        for (int i = 0; i < 30; i++) {
            Object piece = List.of("k", "x" + i % 20 + " ");       // the first ten come twice
            recorder.invoke("w", "append", piece).ok("w", piece);
            if (i != 25) text.append("x").append(i % 20).append(' ');
        }
        recorder.invoke("r", "get", List.of("k")).ok("r", List.of("k", text.toString()));
        Ruling ruling = Linearizable.of(new KeyValue()).check(recorder.history());
        assertEquals(Verdict.FAIL, ruling.verdict());
        assertTrue(ruling.why().endsWith("is not allowed; expected …7 x18 x19 x0 x1 x2 x3 x4 x5 x6 x7 x8 x9 ."), ruling.why());
    }

    @Test @DisplayName("lets a get find the nil that was put")
    void nil() {
        List<Object> nothing = KeyValue.pair("k", null);
        History h = History.recorder().invoke("0", "put", nothing).ok("0", nothing).invoke("0", "get", nothing).ok("0", nothing).history();
        assertEquals(Verdict.PASS, Linearizable.of(new KeyValue()).check(h).verdict());
    }

    @Test @DisplayName("does not speak about functions that the data type has not")
    void unfit() {
        History h = History.recorder().invoke("0", "enqueue", 1L).history();
        assertEquals("operation 0 (enqueue of process 0): a register has no enqueue; it has read, write", Linearizable.of(new Register(false)).unfit(h));
    }
}
