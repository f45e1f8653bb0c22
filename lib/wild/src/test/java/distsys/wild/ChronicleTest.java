package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.trace.Kind;
import distsys.trace.Trace;
import distsys.wild.Chronicle.Row;
import distsys.wild.Said.Word;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The chronicle of a real cluster")
class ChronicleTest {

    private final AtomicLong now = new AtomicLong();
    private final Chronicle chronicle = new Chronicle(List.of("a", "b", "c"), now::get);

    private void hear(int seconds, int member, Word word, String about) {
        now.set(seconds * 1_000_000_000L);
        chronicle.hear(member, new Said(word, about, word + " " + about));
    }

    @BeforeEach void everybodyMeets() throws InterruptedException {
        for (int i = 0; i < 3; i++) {
            assertFalse(chronicle.isComplete(Duration.ZERO));
            for (String name : List.of("a", "b", "c")) hear(1, i, Word.ALIVE, name);
        }
        assertTrue(chronicle.isComplete(Duration.ZERO));
    }

    private List<String> told() {
        return chronicle.rows().stream()
                .map(r -> String.join(" ", Long.toString(r.nanos() / 1_000_000_000), r.who(), r.does(), r.whom()).strip()).toList();
    }

    @Test @DisplayName("begins when every member knows every other")
    void begins() {
        assertEquals(List.of(), chronicle.rows());
        assertEquals("", chronicle.finding());
    }

    @Test @DisplayName("holds a line only if it changed what its member believes")
    void changes() {
        hear(3, 0, Word.SUSPECT, "c");
        hear(4, 0, Word.SUSPECT, "c");
        hear(5, 0, Word.DEAD, "c");
        hear(5, 0, Word.DEAD, "c");
        hear(6, 0, Word.SUSPECT, "c");
        hear(7, 0, Word.ALIVE, "c");
        assertEquals(List.of("2 a suspects c", "4 a declares dead c", "6 a declares alive c"), told());
    }

    @Test @DisplayName("tells news as their system says them, and a killed member's return")
    void news() {
        chronicle.hear(0, Said.news("asks b to copy", "it to c", "ask b"));
        hear(2, 1, Word.READY, null);                                       // it knows everybody already
        assertEquals("", chronicle.finding());
        chronicle.happen(Kind.CRASH, List.of("c"), Chronicle.KILLED, "");
        hear(3, 0, Word.DEAD, "c");
        chronicle.happen(Kind.RESTART, List.of("c"), Chronicle.RESTARTED, "");
        hear(5, 1, Word.DEAD, "c");                                         // late: it is no finding
        assertEquals(List.of("0 a asks b to copy it to c", "1 c is killed", "2 a declares dead c", "2 c starts again",
                "4 b declares dead c"), told());
        assertEquals("c is killed; 1 member declared it dead, the first 1.00 s later", chronicle.finding());
    }

    @Test @DisplayName("names the new leader of a system whose log has no terms")
    void electedWithoutTerms() {
        now.set(3_000_000_000L);
        chronicle.happen(Kind.CRASH, List.of("c"), Chronicle.KILLED, "");
        now.set(3_240_000_000L);
        chronicle.hear(1, Said.news("leads", "", "LEADING"));
        assertEquals("c is killed; b leads 0.24 s later", chronicle.finding());
    }

    @Test @DisplayName("takes a suspicion back when its subject refutes")
    void refutes() {
        hear(3, 0, Word.SUSPECT, "c");
        hear(4, 2, Word.REFUTED, null);
        hear(9, 0, Word.SUSPECT, "c");
        assertEquals(List.of("2 a suspects c", "3 c refutes", "8 a suspects c"), told());
    }

    @Test @DisplayName("says what came of the last fault")
    void finding() {
        now.set(3_000_000_000L);
        chronicle.happen(Kind.CRASH, List.of("c"), Chronicle.KILLED, "");
        hear(7, 0, Word.DEAD, "c");
        hear(8, 1, Word.DEAD, "c");
        assertEquals("c is killed; 2 members declared it dead, the first 4.00 s later", chronicle.finding());
        chronicle.happen(Kind.CUT, List.of("b"), Chronicle.CUT, "b / a c");
        chronicle.happen(Kind.HEAL, List.of("the network"), Chronicle.HEALED, "");
        hear(9, 0, Word.DEAD, "b");
        assertEquals("b is cut off; no member has declared it dead since", chronicle.finding());
        assertEquals(new Row(6_000_000_000L, "a", "declares dead", "c", "DEAD c"), chronicle.rows().get(1));
    }

    @Test @DisplayName("is a run whose field beliefs says who holds whom for what, on whose word")
    void trace() {
        chronicle.happen(Kind.CRASH, List.of("c"), Chronicle.KILLED, "");
        hear(3, 1, Word.SUSPECT, "c");
        hear(7, 1, Word.DEAD, "c");
        hear(8, 0, Word.DEAD, "c");
        Trace trace = chronicle.trace("Serf 1.2.3");
        assertEquals(trace, Trace.parse(trace.toText()));
        assertEquals(List.of("{c: Belief(status=SUSPECT, by=b)}", "{c: Belief(status=DEAD, by=b)}", "{c: Belief(status=DEAD, by=b)}"),
                trace.changes().entrySet().stream().filter(e -> e.getKey() > 3).map(e -> e.getValue().get("beliefs")).toList());
    }

    @Test @DisplayName("says who leads which term, from the election with which the cluster began")
    void elections() throws InterruptedException {
        var raft = new Chronicle(List.of("a", "b"), now::get);
        raft.hear(0, new Said(Word.LEADS, "term 2", "a leads"));
        assertFalse(raft.isComplete(Duration.ZERO));
        raft.hear(1, new Said(Word.FOLLOWS, "a in term 2", "b follows"));
        assertTrue(raft.isComplete(Duration.ZERO));
        raft.happen(Kind.CRASH, List.of("a"), Chronicle.KILLED, "");
        assertEquals("a is killed; no member has been elected since", raft.finding());
        now.set(now.get() + 2_000_000_000L);
        raft.hear(1, new Said(Word.LEADS, "term 3", "b leads"));
        assertEquals("a is killed; b leads term 3, 2.00 s later", raft.finding());
        assertEquals(List.of("a leads term 2", "a is killed", "b leads term 3"),
                raft.rows().stream().map(r -> (r.who() + " " + r.does() + " " + r.whom()).strip()).toList());
        assertEquals(Map.of("role", "LEADER", "term", "3"), raft.trace("etcd").changes().values().stream().reduce((_, last) -> last)
                .orElseThrow());
    }
}
