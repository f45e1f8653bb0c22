package distsys.run.tape;

import static distsys.Lab.cluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.run.tape.Audit.Fact;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever the debugger shows of generated handlers is right, and it does not change the run. It shows every evaluation of a condition,
 * with the compared values and the skipped branch, apart from the {@link Omissions}.
 */
@Tag("slow")
class RecordingPropertyTest {

    private static final int HANDLERS = Depth.of(40, 100);

    /** In percent. The debugger leaves out a few of these, such as a result that a finally block discards. */
    private static final Map<String, Integer> MINIMUM_SHOWN = Map.of("assignments", 90, "returns", 95);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Depth.of(1, 8));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aRecordingAgreesWithATwinThatLogsEverything(long seed) throws ReflectiveOperationException {
        MarkedSource source = RandomHandlers.node(seed, HANDLERS);
        ProbedCode probed = ProbedCode.of(source.plain()), plain = probed.withoutProbes();
        ProbedCode twin = ProbedCode.of(source.twin()).withoutProbes();
        Trace trace = run(plain, seed);
        List<Long> steps = take(plain, "STEPS_LEFT");
        assertEquals(HANDLERS * RandomHandlers.CALLS, steps.size(), "calls");
        assertEquals(trace.digest(), run(twin, seed).digest(), "the twin's digest");

        assertEquals(trace.digest(), run(probed, seed).digest(), "the digest with probes off");
        assertEquals(steps, take(probed, "STEPS_LEFT"), "steps with probes off");

        Recording recording = Replay.of(trace, () -> run(probed, seed)).record(0, Long.MAX_VALUE);
        assertEquals("", recording.notice());
        assertEquals(steps, take(probed, "STEPS_LEFT"), "steps while recording");

        var facts = new HashMap<Integer, List<Fact>>();
        List<Map.Entry<Integer, Map.Entry<Integer, String>>> log = take(twin, "LOG");
        for (var entry : log) {
            var fact = new Fact(source.marks().get(entry.getValue().getKey()), entry.getValue().getValue());
            facts.computeIfAbsent(entry.getKey(), _ -> new ArrayList<>()).add(fact);
        }
        var audit = new Audit(source, recording.files().getFirst());
        assertEquals(1 + steps.size(), recording.handlers().size(), "start() and the calls");
        for (int call = 0; call < steps.size(); call++) audit.check(recording.handlers().get(1 + call), facts.get(call));

        assertEquals(List.of(), audit.errors.stream().distinct().limit(5).toList(), "wrong or missing");
        assertTrue(2 * audit.requiredConditions > audit.happened.get("conditions"), "the omissions excuse most conditions");
        MINIMUM_SHOWN.forEach((topic, minimum) -> {
            int percent = 100 * audit.shown.getOrDefault(topic, 0) / audit.happened.get(topic);
            assertTrue(percent >= minimum, "only " + percent + "% of " + topic + " are shown");
        });
    }

    private static Trace run(ProbedCode code, long seed) {
        return cluster(1, code.nodes("Generated")).seed(seed).strict().withoutFields().run().orThrow().trace();
    }

    /** Empties a static list of the generated class, and returns what it held. */
    @SuppressWarnings("unchecked")
    private static <T> List<T> take(ProbedCode code, String field) throws ReflectiveOperationException {
        var list = (List<T>) code.type("Generated").getField(field).get(null);
        var taken = List.copyOf(list);
        list.clear();
        return taken;
    }
}
