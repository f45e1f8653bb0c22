package distsys.algo.crdt;

import static distsys.Lab.cluster;
import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.Depth;
import distsys.judge.check.Verdict;
import distsys.judge.workload.Examination;
import distsys.judge.workload.InTheSimulator;
import distsys.judge.workload.Options;
import distsys.model.Node;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The nodes that keep counters and sets")
class ServersTest {

    private static void passes(String workload, Supplier<? extends Node<?>> node, String... faults) {
        for (int seed = 1; seed <= Depth.of(2, 10); seed++) {
            Examination run = InTheSimulator.run(Options.of(workload).withNodes(5).withRate(50).withTime(Duration.ofSeconds(10))
                    .withNemesis(List.of(faults), Duration.ofSeconds(2)).withSeed(seed), node);
            assertEquals(Verdict.PASS, run.verdict(), run.why());
        }
    }

    @Test @DisplayName("pass g-counter, pn-counter and g-set when links are cut")
    void partitions() {
        passes("g-counter", CounterServer::new, "partition");
        passes("pn-counter", CounterServer::new, "partition");
        passes("g-set", SetServer::new, "partition");
    }

    @Test @DisplayName("and when nodes are killed, too: what was acknowledged is on a disk")
    void kills() {
        passes("pn-counter", CounterServer::new, "partition", "kill");
        passes("g-set", SetServer::new, "partition", "kill");
    }

    @Test @DisplayName("say nothing to each other as long as there is nothing new")
    void quiet() {
        assertEquals(0, cluster(5, CounterServer::new).run(Duration.ofSeconds(10)).sent());
    }
}
