package distsys.judge.check.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.algo.consistency.Story;
import distsys.judge.check.Checker;
import distsys.judge.check.ObjectModels;
import distsys.judge.check.Verdict;
import distsys.judge.check.txn.Model;
import distsys.model.Draws;
import distsys.model.Keyed;
import distsys.trace.History;
import distsys.trace.type.DataType;
import distsys.trace.type.KeyValue;
import distsys.trace.type.Register;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A model means the same on the map and in a check")
class OneMeaningTest {

    /** A quick share. {@code -Ddistsys.meanings=20000} asks about more, which takes a minute or two. */
    private static final int HISTORIES = Integer.getInteger("distsys.meanings", Depth.of(200, 500));

    @Test @DisplayName("they never contradict each other, and the map knows of everything that a check finds broken")
    void neverOpposite() {
        Map<Model, int[]> counts = new EnumMap<>(Model.class);
        for (int seed = 0; seed < HISTORIES; seed++) {
            DataType type = seed % 2 == 0 ? new Register(false) : new KeyValue();
            History history = new Random(type, seed).history();
            ModelMap map = ModelMap.of(history);
            for (String word : new ObjectModels().models()) {
                Model model = Model.of(word);
                Checker checker = new ObjectModels().checker(word, type);
                assertEquals("", checker.unfit(history));
                Verdict checked = checker.check(history).verdict(), mapped = map.verdict(model);
                String told = "seed " + seed + ", " + word + ": the check says " + checked + ", the map " + mapped + "\n" + history;
                assertTrue(mapped == checked || mapped == Verdict.UNKNOWN && checked == Verdict.PASS, told);
                counts.computeIfAbsent(model, _ -> new int[Verdict.values().length])[mapped.ordinal()]++;
            }
        }
        assertEquals(8, counts.size());
        counts.forEach((model, n) -> assertTrue(n[Verdict.PASS.ordinal()] > HISTORIES / 2, () -> model + " " + Arrays.toString(n)));
        // These are the ones that had two definitions: about one history in a hundred and fifty told them apart.
        assertTrue(counts.get(Model.MONOTONIC_READS)[Verdict.FAIL.ordinal()] > HISTORIES / 50, "monotonic reads is broken often enough");
    }

    @ParameterizedTest @DisplayName("reading the newer and then the older value breaks monotonic reads, and not read your writes")
    @ValueSource(strings = {
        "a: write x 1\na: write x 2\nb: read x 2\nb: read x 1",
        "a: write x 1\na: write x 2\nb: read x 2\nb: read x 1\nc: write x 3 !",
        "a: write x 1, write y 1\na: write x 2\nb: read x 2\nb: read x 1",
        "a: append x 1\na: append x 2\nb: read x [1, 2]\nb: read x [1]",
    })
    void backwards(String story) {
        ModelMap map = ModelMap.of(Story.of(story));
        assertEquals(Verdict.FAIL, map.verdict(Model.MONOTONIC_READS));
        assertEquals(List.of(0, 1, 2, 3), map.mark(Model.MONOTONIC_READS).involved());
        assertEquals(Verdict.PASS, map.verdict(Model.READ_YOUR_WRITES));
    }

    @Test @DisplayName("a list without the reader's own element breaks read your writes, even if no list ever had the element")
    void ownElement() {
        assertEquals(Verdict.FAIL, ModelMap.of(Story.of("a: append x 1\nb: append x 2\na: read x [2]")).verdict(Model.READ_YOUR_WRITES));
    }

    @Test @DisplayName("where no order explains two lists, monotonic reads stays open")
    void torn() {
        ModelMap map = ModelMap.of(Story.of("a: append x 1\nb: append x 2\nc: read x [2]\nc: read x [1]"));
        assertEquals(Verdict.UNKNOWN, map.verdict(Model.MONOTONIC_READS));
    }

    /** Two or three clients, up to eight operations that may overlap, on one register or on two keys. Some writes are never answered. */
    private static final class Random {
        private final boolean keyed;
        private final Draws draws;
        private final History.Recorder recorder = History.recorder();
        private final List<List<Object>> written = new ArrayList<>();
        /** By client what its open operation will return; null if none is open. */
        private final Object[][] open;
        private final int[] names;

        Random(DataType type, long seed) {
            keyed = type instanceof KeyValue;
            draws = Keyed.stream(seed, 29, 0);
            open = new Object[2 + draws.nextInt(2)][];
            names = new int[open.length];
        }

        History history() {
            int left = 3 + draws.nextInt(6);
            while (left > 0 || Arrays.stream(open).anyMatch(o -> o != null)) {
                int client = draws.nextInt(open.length);
                if (open[client] != null) {
                    close(client);
                } else if (left > 0) {
                    left--;
                    call(client);
                }
            }
            return recorder.history();
        }

        private String name(int client) {
            return "c" + client + "-" + names[client];
        }

        private void call(int client) {
            String key = keyed && draws.chance(0.5) ? "y" : "x";
            if (draws.chance(0.45)) {
                List<Object> pair = List.of(key, written.size() + 1L);
                written.add(pair);
                recorder.invoke(name(client), "write", keyed ? pair : pair.getLast());
                open[client] = new Object[] {keyed ? pair : pair.getLast(), true};
                return;
            }
            List<Object> seen = written.isEmpty() || draws.chance(0.15) ? Arrays.asList(key, null) : draws.pick(written);
            recorder.invoke(name(client), "read", keyed ? List.of(seen.getFirst()) : null);
            open[client] = new Object[] {keyed ? seen : seen.getLast(), false};
        }

        private void close(int client) {
            if (open[client][1].equals(true) && draws.chance(0.1)) {
                recorder.info(name(client));
                // A client that got no answer goes on under a new name.
                names[client]++;
            } else {
                recorder.ok(name(client), open[client][0]);
            }
            open[client] = null;
        }
    }
}
