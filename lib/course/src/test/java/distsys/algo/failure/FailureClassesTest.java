package distsys.algo.failure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import distsys.Lab;
import distsys.algo.detect.Heart;
import distsys.algo.detect.Watcher;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.Fault.Lie;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("crash ⊂ omission ⊂ timing ⊂ Byzantine")
class FailureClassesTest {

    private static final NodeId OBSERVER = NodeId.of(0);

    private static List<String> view(long seed, Fault... faults) {
        var run = Lab.cluster(1, Watcher::new).with(1, Heart::new).seed(seed).until(Lab.seconds(1)).fault(faults).run().orThrow();
        return View.of(run.trace(), OBSERVER);
    }

    @ParameterizedTest(name = "seed {0}") @DisplayName("a crash can be played by an omission, a delay and a liar: the observer sees the same, to the nanosecond")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void contained(long seed) {
        var at = Lab.ms(350);                               // no beat is under way then
        var crash = view(seed, new Fault.Crash(at, null, 1));
        assertEquals(crash, view(seed, new Fault.Cut(at, null, List.of(1), List.of(0), true)));
        assertEquals(crash, view(seed, new Fault.Slow(at, null, 1, Duration.ofHours(1))));
        assertEquals(crash, view(seed, new Fault.Byzantine(at, null, 1, Lie.SILENT)));
        assertNotEquals(crash, view(seed), "a crash can be seen");
        assertNotEquals(crash, view(seed, new Fault.Cut(at, Lab.ms(450), List.of(1), List.of(0), true)), "an omission can end");
    }

    @Test @DisplayName("an examiner writes down what is missing, late and wrong")
    void examiner() {
        var run = Lab.cluster(1, () -> new Examiner(6)).with(1, Suspect::new).latency(Lab.constant(Lab.ms(10)))
                .fault(new Fault.Cut(Lab.ms(160), Lab.ms(240), List.of(1), List.of(0), true), new Fault.Slow(Lab.ms(260), Lab.ms(340), 1, Lab.ms(75)),
                        new Fault.Byzantine(Lab.ms(460), Lab.ms(540), 1, Lie.LIE)).run().orThrow();
        assertEquals(List.of(new Answer(1, 20, true), new Answer(3, 95, true), new Answer(4, 20, true), new Answer(5, 20, false), new Answer(6, 20, true)), ((Examiner) run.node(0)).answers());
    }
}
