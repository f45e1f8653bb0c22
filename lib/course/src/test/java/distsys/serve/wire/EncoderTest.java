package distsys.serve.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.algo.corpus.ValueContract;
import distsys.algo.corpus.ValueCorpus;
import distsys.algo.corpus.ValueSample;
import distsys.algo.replica.Calls;
import distsys.algo.replica.Calls.Get;
import distsys.model.NodeId;
import distsys.serve.Fuzz;
import distsys.trace.Canon;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@DisplayName("Values as differences")
class EncoderTest {

    record Entry(int term, Object command) {}

    record Sloppy(int term, String text) {
        @Override public boolean equals(Object other) {
            return other instanceof Sloppy sloppy && sloppy.term == term;
        }

        @Override public int hashCode() {
            return term;
        }
    }

    record Guarded(List<String> log) {
        @Override public List<String> log() {
            return List.copyOf(log);
        }
    }

    static final class State {
        final StringBuilder text = new StringBuilder();
        int term;
    }

    static final class Chain {
        Object next;
    }

    record Odd(java.util.Vector<String> log) {}

    private static final KnownTypes TYPES = new KnownTypes(List.of(EncoderTest.class, ValueCorpus.class, ValueSample.class));

    /** Both ends of a stream. */
    private static final class Pipe {
        final Buffer buffer = new Buffer();
        final Buffer all = new Buffer();
        final Freezer freezer = new Freezer();
        final Encoder encoder = new Encoder(TYPES, buffer);
        final Decoder decoder = new Decoder(TYPES);

        Object pass(Object value) {
            buffer.clear();
            encoder.packet(new Packet(NodeId.of(0), NodeId.of(1), 0, 0, 0, freezer.message(value)));
            all.put(buffer.view());
            return decoder.detach(decoder.packet(buffer.view()).message());
        }
    }

    @Test void keepsTheContractForValues() {
        ValueContract.FREEZER.check(value -> new Freezer().freeze(value, null));
        ValueContract.SERVICE.check(value -> new Pipe().pass(value));
    }

    @Test void followsRandomEditsOfLiveCollections() {
        for (int seed = 0; seed < Depth.of(20, 2_000); seed++) edit(seed, 60);
    }

    private static Pipe edit(int seed, int steps) {
        var random = new Random(seed);
        var pipe = new Pipe();
        var list = new ArrayList<Object>();
        var map = new LinkedHashMap<Integer, Object>();
        var inner = new ArrayList<Integer>();
        for (int step = 0; step < steps; step++) {
            Object element = List.of("\ud800é", -1L, 0.5f, new Sloppy(1, "t" + random.nextInt(3)), new Entry(1, inner),
                    new int[] {step}, Optional.of(ValueCorpus.Colour.RED), Duration.ofNanos(-step)).get(random.nextInt(8));
            switch (random.nextInt(8)) {
                case 0 -> list.subList(0, list.size() / 2).clear();
                case 1 -> list.add(random.nextInt(list.size() + 1), element);
                case 2 -> map.remove(random.nextInt(6));
                case 3 -> map.putLast(random.nextInt(6), element);
                case 4 -> map.put(random.nextInt(6), element);
                case 5 -> inner.add(step);
                default -> list.add(element);
            }
            Object value = List.of(list, List.copyOf(list), new LinkedList<>(list), list.toArray(), map, new TreeMap<>(map),
                    Map.copyOf(map), new TreeSet<>(map.keySet()), Set.copyOf(map.keySet()), new ArrayDeque<>(list))
                    .get(random.nextInt(4) == 0 ? random.nextInt(10) : seed % 10);
            Object back = ((Entry) pipe.pass(new Entry(step, value))).command();
            assertEquals(Canon.text(value), Canon.text(back), "seed " + seed + ", step " + step);
            if (value == map) assertEquals(List.copyOf(map.keySet()), List.copyOf(((Map<?, ?>) back).keySet()));
            if (back instanceof ArrayList<?> received) received.clear();        // a node may change what it gets
        }
        return pipe;
    }

    @Test void oneMoreEntryOrKeyTakesAFewBytesAtAnySize() {
        var log = new ArrayList<Entry>();
        var data = new TreeMap<Integer, String>();
        for (int i = 0; i < 10_000; i++) {
            log.add(new Entry(1, "command " + i));
            data.put(i, "value");
        }
        for (Supplier<?> saved : List.<Supplier<?>>of(() -> log, () -> List.copyOf(log), () -> data, () -> Map.copyOf(data))) {
            var pipe = new Pipe();
            pipe.pass(new Entry(1, saved.get()));
            log.removeFirst();
            log.add(new Entry(2, "new"));
            data.put(-data.size(), "new");
            assertEquals(new Entry(1, saved.get()), pipe.pass(new Entry(1, saved.get())));
            assertTrue(pipe.buffer.size() < 50, pipe.buffer.size() + " bytes");
        }
    }

    @Test void seesALiveListBehindACopyingAccessor() {
        var pipe = new Pipe();
        var log = new ArrayList<String>();
        pipe.pass(new Guarded(log));
        log.add("entry");
        assertEquals(new Guarded(log), pipe.pass(new Guarded(log)));
    }

    @Test void followsAMutableObject() {
        var pipe = new Pipe();
        var state = new State();
        for (state.term = 1; state.term <= 3; state.term++) {
            state.text.append("x");
            var back = (State) ((Entry) pipe.pass(new Entry(0, state))).command();
            assertEquals(state.term + " " + state.text, back.term + " " + back.text);
        }
    }

    @Test void writesALongStringOncePerValue() {
        var pipe = new Pipe();
        for (String letter : List.of("a", "b")) {
            List<String> texts = List.of(letter.repeat(1_000), letter.repeat(1_001));
            List<Entry> sessions = IntStream.range(0, 64).mapToObj(i -> new Entry(i, texts.get(i % 2))).toList();
            assertEquals(sessions, pipe.pass(sessions));
            assertTrue(pipe.buffer.size() < 3_000, pipe.buffer.size() + " bytes");
        }
    }

    @Test void refusesWhatWouldNotComeBack() {
        Object deep = "x";
        for (int i = 0; i < 70; i++) deep = List.of(deep);
        Map.of("nested", deep, "comparator", new TreeSet<String>(Comparator.reverseOrder()), "declare", new Odd(new java.util.Vector<>()),
                "not one of this program's types", new Get("key")).forEach((reason, value) -> {
                    String said = assertThrows(IllegalArgumentException.class, () -> new Pipe().pass(value)).getMessage();
                    assertTrue(said.contains(reason), said);
                });
    }

    @Test void namesAValueThatContainsItself() {
        var chain = new Chain();
        for (Object next : List.of(chain, new ArrayList<>(List.of(chain)))) {
            chain.next = next;
            var refusal = assertThrows(IllegalArgumentException.class, () -> new Pipe().pass(chain));
            assertTrue(refusal.getMessage().contains("contains itself"), refusal.getMessage());
        }
        var freezer = new Freezer();
        Object saved = freezer.freeze(chain.next, null);
        assertThrows(IllegalArgumentException.class, () -> freezer.freeze(chain.next, saved));
    }

    @Test void decodesNeitherForeignTypesNorEndlessNesting() {
        var foreign = new Buffer();
        new Encoder(new KnownTypes(List.of(Calls.class)), foreign).value(new Get("key"), null);
        assertThrows(IllegalArgumentException.class, () -> new Decoder(TYPES).value(foreign.view(), null));
        var nested = new byte[100_000];
        Arrays.fill(nested, (byte) Form.OPTIONAL.ordinal());
        assertThrows(IllegalArgumentException.class, () -> new Decoder(TYPES).value(ByteBuffer.wrap(nested), null));
    }

    @Test @Timeout(600) void survivesFuzzing() throws IOException {
        for (int seed : new int[] {3, 5, 6}) {
            Pipe pipe = edit(seed, 30);
            pipe.pass(new State());
            Fuzz.mutations(Fuzz.bytes(pipe.all.view()), IllegalArgumentException.class, in -> {
                var decoder = new Decoder(TYPES);
                while (in.hasRemaining()) decoder.packet(in);
            });
        }
    }
}
