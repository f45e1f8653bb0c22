package distsys.run.tape;

import static distsys.run.tape.RecordedRunTest.notes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Steps;
import distsys.run.tape.Recording.Assigned;
import distsys.run.tape.Recording.Coverage;
import distsys.run.tape.Recording.Decided;
import distsys.run.tape.Recording.Note;
import distsys.run.tape.Recording.Target;
import distsys.trace.Canon;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecordedCallsTest {

    private static final ProbedCode CODE = ProbedCode.of("""
            class Counter implements Runnable {
                int n;
                public void run() { n++; }
            }
            class Operands implements Runnable {
                static final boolean OFF = false;
                public void run() {
                    char c = 'x'; boolean yes = true, no = false; double nan = 0.0 / 0;
                    int[] counts = {0, 0};
                    if (c > 'a') counts[1] = 7;
                    if (yes == no) return;
                    if (nan < 1) return;
                    try { c++; } finally { if (!OFF && no) c++; }
                }
            }
            class Hostile implements Runnable {
                static class Trap extends AbstractList<Object> {
                    public int size() { throw new AssertionError(); }
                    public Object get(int i) { throw new AssertionError(); }
                }
                Object trap = Collections.unmodifiableList(new Trap());
                public void run() {
                    Object huge = Collections.nCopies(1 << 30, Collections.nCopies(1 << 30, "x"));
                    List<Object> ring = new ArrayList<>();
                    ring.add(ring);
                    Object cyclic = ring;
                    Object closed = new Trap();
                }
            }
            """);

    private static Recording record(Runnable calls) {
        return Replay.ofCalls(calls).record(0, 0);
    }

    private static long steps(Runnable code) {
        try (var _ = Steps.scope(1_000)) {
            code.run();
            return 1_000 - Steps.meter().left();
        }
    }

    @Test void keepsTheLastCalls() {
        Recording recording = record(() -> {
            Runnable counter = CODE.create("Counter");
            for (int i = 0; i < 1_000; i++) counter.run();
            throw new AssertionError("the check fails");
        });
        assertEquals(Coverage.PART, recording.coverage());
        assertEquals(300, recording.handlers().size());
        assertEquals(new Assigned(Target.FIELD, "n", "1000"), notes(recording, "n++").getLast());
    }

    @Test void showsOperandsInTheirTypesAndOmitsUnclearConditions() {
        List<Note> notes = notes(record(CODE.create("Operands")), "if (");
        assertEquals(List.of("'x' > 'a' true", "true == false false", "NaN < 1.0 false"), notes.stream()
                .filter(Decided.class::isInstance).map(Decided.class::cast).map(note -> note.values() + " " + note.truth()).toList());
        assertTrue(notes.contains(new Assigned(Target.LOCAL, "counts", "[0, 7]")));
    }

    @Test void showsComparedDurationsRatherThanTheResultOfCompareTo() {
        var code = ProbedCode.of("""
                class Late implements Runnable {
                    public void run() {
                        if (Duration.ofMillis(40).compareTo(Duration.ofMillis(300)) > 0) return;
                        if (Duration.ofSeconds(2).compareTo(Duration.ofSeconds(1)) == 1) return;
                    }
                }""");
        assertEquals(List.of("40 ms > 300 ms false", "1 == 1 true"), notes(record(code.create("Late")), "if (").stream()
                .filter(Decided.class::isInstance).map(Decided.class::cast).map(note -> note.values() + " " + note.truth()).toList());
    }

    @Test void readsHostileValuesWithoutRunningTheirCode() {
        Runnable hostile = CODE.create("Hostile");
        var counted = new ArrayList<Long>();
        Recording recording = record(() -> counted.add(steps(hostile)));
        assertEquals(List.of(steps(CODE.withoutProbes().create("Hostile"))), counted);
        assertEquals(Values.MAX_LENGTH + 1, ((Assigned) notes(recording, "huge").getFirst()).value().length());
        assertEquals(List.of(new Assigned(Target.LOCAL, "cyclic", "[^]")), notes(recording, "cyclic"));
        assertEquals(List.of(new Assigned(Target.LOCAL, "closed", "Trap(…)")), notes(recording, "closed"));
    }

    @Test void writesOrdinaryValuesAsTracesDo() {
        record Pair(Object left, Object right) {}
        Object value = List.of(Map.of(10, 'c', 9, "a\"|"), Set.of(new Pair(2L, null), new Pair(1.5, Optional.empty())), new int[] {1});
        assertEquals(Canon.text(value).replace("\\u007c", "|"), Values.text(value), "only a trace needs to escape a bar");
    }

    @Test void leavesOutOnlyTheMethodThatWouldGrowTooLarge() {
        var code = ProbedCode.of("class Big implements Runnable {\nvoid big(int n) {" + "n++;".repeat(6_000) + "}\n"
                + "public void run() { big(0); } }");
        assertEquals(List.of(3), record(code.create("Big")).files().getFirst().runnable());
    }
}
