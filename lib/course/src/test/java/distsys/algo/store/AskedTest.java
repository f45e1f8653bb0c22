package distsys.algo.store;

import static distsys.Lab.cluster;
import static distsys.Lab.exponential;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.trace.History;
import distsys.trace.Operation;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The requests of a run")
class AskedTest {

    @Test @DisplayName("count as answered exactly if their client says so, although answers come late and old timers fire")
    void agreesWithTheClient() {
        for (int seed = 1; seed <= 20; seed++) {
            var recorder = History.recorder();
            var run = cluster(1, () -> (Node<?>) new SingleCopy()).with(1, () -> new Customer(recorder, Customer.Habit.REGISTERS, 1, 40))
                    .latency(exponential(ms(1), ms(60))).seed(seed).run(seconds(20));
            List<Boolean> answered = recorder.history().operations().stream().map(Operation::isOk).toList();
            assertTrue(answered.contains(true) && answered.contains(false), "seed " + seed);
            assertEquals(answered, Asked.of(run.trace()).stream().map(asked -> asked.took() != null).toList(), "seed " + seed);
        }
    }
}
