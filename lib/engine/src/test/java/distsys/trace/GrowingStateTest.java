package distsys.trace;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.text.Value;
import distsys.trace.copy.DeepCopy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Long values are kept, saved and read as edits of one another, which nobody may notice. */
class GrowingStateTest {

    private static final List<Function<Trace, String>> FORMATS =
            List.of(Trace::toText, TraceJson::write, TraceShiViz::write, TracePacked::write);

    record Entry(int term, Object command) {}

    record State(int commit, List<Entry> log, String note) {}

    /** Keeps its entries in each of the usual ways. With a seed, it also loses and moves some. */
    static class Keeper extends Node<String> {
        final transient Random random;
        final transient int steps;
        transient int step;
        final List<Entry> log = new ArrayList<>();
        final Map<Integer, Entry> hashed = new HashMap<>();
        final Map<String, List<Entry>> topics = new TreeMap<>();
        final ArrayDeque<Entry> queue = new ArrayDeque<>();
        State state;
        String text = "";

        Keeper(int steps, Random random) {
            this.steps = steps;
            this.random = random;
        }

        @Override protected void start() {
            after(ms(1), "tick");
        }

        @Override protected void receive(NodeId from, String tick) {
            change();
            disk().write("log", log);
            if (step % 3 == 0) disk().sync();
            if (step < steps) after(ms(1), "tick");
        }

        void change() {
            var entry = new Entry(++step / 50, "😀 | \"], (" + step);
            log.add(entry);
            hashed.put(step, entry);
            topics.computeIfAbsent("topic " + step % 2, _ -> new ArrayList<>()).add(entry);
            queue.add(entry);
            text += "😀" + step;
            if (random != null) disturb(random.nextInt(log.size()), entry);
            state = new State(step, List.copyOf(log), "n" + step);
        }

        private void disturb(int at, Entry entry) {
            switch (random.nextInt(12)) {
                case 0 -> log.subList(at, Math.min(log.size(), at + 9)).clear();
                case 1 -> log.set(at, entry);
                case 2 -> log.addAll(at, List.copyOf(log.subList(0, Math.min(at, 40))));
                case 3 -> log.add(new Entry(0, "x".repeat(at * 20)));
                case 4 -> queue.poll();
                case 5 -> text = text.replace("😀" + at, "😁" + at);
                default -> { }
            }
        }
    }

    private static Trace trace(int steps, Random random) {
        return cluster(1, () -> new Keeper(steps, random)).run().trace();
    }

    @Test void longValuesReadAsIfWrittenAfreshAndAreTakenApartAlike() {
        for (int seed = 0; seed < Depth.of(4, 100); seed++) {
            var node = new Keeper(0, new Random(seed));
            var reader = new FieldReader();
            var texts = new HashMap<String, String>();
            var values = new HashMap<String, Value>();
            for (int step = 0; step < 200; step++) {
                node.change();
                reader.fields(node);
                Map<String, String> changes = reader.changes();
                changes.forEach((field, text) -> {
                    assertFalse(text.equals(texts.put(field, text)), field + " did not change");
                    values.put(field,
                            Value.of(FieldReader.rope(changes, field), values.get(field)));
                    if (node.random.nextInt(4) > 0) assertAlike(Value.of(text), values.get(field));
                });
                assertEquals(Canon.fields(node), texts, "seed " + seed + ", step " + step);
            }
        }
    }

    @Test void aDiskReadsAsIfWrittenAfreshWhicheverWritesAreSynced() {
        for (int seed = 0; seed < Depth.of(4, 100); seed++) {
            var node = new Keeper(0, new Random(seed));
            var reader = new FieldReader();
            var texts = new HashMap<String, String>();
            Object late = null, safe = null;
            for (int step = 0; step < 200; step++) {
                node.change();
                Object written = seed % 2 == 0 ? node.state : new ArrayList<>(node.log);
                switch (node.random.nextInt(5)) {
                    case 0 -> safe = late == null ? written : late;
                    case 1 -> safe = written;
                    default -> { }
                }
                late = safe == written || safe != null && node.random.nextInt(4) == 0 ? null
                        : written;
                reader.stored("k", late, safe);
                texts.putAll(reader.changes());
                String below = safe == null ? "" : "; durable " + Canon.text(safe);
                assertEquals(late == null ? Canon.text(safe)
                        : Canon.text(late) + " (not synced" + below + ")",
                        texts.get("disk[\"k\"]"), "seed " + seed + ", step " + step);
            }
        }
    }

    private static void assertAlike(Value expected, Value actual) {
        assertEquals(expected.text(), actual.text());
        assertEquals(expected.name(), actual.name());
        if (expected.length() < Rope.LONG) return;
        assertEquals(expected.parts().size(), actual.parts().size());
        for (int i = 0; i < expected.parts().size(); i++) {
            assertEquals(expected.parts().get(i).name(), actual.parts().get(i).name());
            assertAlike(expected.parts().get(i).value(), actual.parts().get(i).value());
        }
    }

    @Test void everyFormatGivesTheSameTraceBack() {
        for (int seed = 0; seed < Depth.of(2, 40); seed++) {
            Trace trace = trace(200, new Random(seed));
            for (Function<Trace, String> format : FORMATS) {
                String saved = format.apply(trace);
                assertFalse(TraceText.hasHalf(saved));
                assertEquals(trace, Trace.parse(saved), "seed " + seed);
                assertEquals(saved, format.apply(Trace.parse(saved)), "seed " + seed);
            }
        }
    }

    @Test void aFileGrowsWithTheEntries() {
        Trace shorter = trace(250, null), longer = trace(1_000, null);
        for (Function<Trace, String> format : FORMATS) {
            int small = format.apply(shorter).length(), large = format.apply(longer).length();
            assertTrue(large < 6 * small, small + " and " + large);
        }
    }

    @Test void onlyTheSecondVersionHasEdits() {
        String file = "# distsys trace 1\n# nodes: A\n0 0.000000 A start - - | x=~[[0,9]]\n";
        Trace old = Trace.parse(file);
        assertEquals(Map.of("x", "~[[0,9]]"), old.changes().get(0L));
        assertEquals(old, Trace.parse(old.toText().replace("trace 1", "trace 2")));
        String why = assertThrows(IllegalArgumentException.class,
                () -> Trace.parse(file.replace("trace 1", "trace 2"))).getMessage();
        assertTrue(why.contains("line 3") && why.contains("has no characters 0 to 9"), why);
    }

    @Test void theDiskStillCopiesAnEntryThatCanChange() {
        var log = new ArrayList<Object>();
        for (int i = 0; i < 100; i++) log.add(new Entry(i, "x"));
        assertEquals(log, DeepCopy.of(log));
        var command = new ArrayList<Integer>();
        log.set(70, new Entry(70, command));
        List<Object> copy = DeepCopy.of(log);
        command.add(1);
        assertEquals(new Entry(70, List.of()), copy.get(70));
        assertFalse(Immutable.is(List.copyOf(log)));
    }
}
