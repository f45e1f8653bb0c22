package distsys.algo.failover;

import static distsys.Lab.cluster;
import static distsys.Lab.exponential;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Depth;
import distsys.Run;
import distsys.model.Node;
import distsys.run.Fault;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A controller that fences")
class WatchmanTest {

    private static final int SEEDS = Depth.of(8, 20);

    private static Cluster<Node<?>> shop() {
        return cluster(1, () -> new Watchman(ms(300))).with(3, Server::new).with(1, () -> new Customer(ms(10)));
    }

    /** What the customer was told is written, and the latest primary does not have. */
    private static List<String> lost(Run<Node<?>> run) {
        Server latest = run.nodes().subList(1, 4).stream().map(node -> (Server) node).filter(Server::isPrimary)
                .max(Comparator.comparing(Server::epoch)).orElseThrow();
        return customer(run).confirmed().stream().filter(what -> !latest.log().contains(what)).toList();
    }

    private static Customer customer(Run<Node<?>> run) {
        return (Customer) run.nodes().getLast();
    }

    @Test @DisplayName("an old primary that comes back with many unconfirmed writes does not lead because its log is long")
    void longer() {
        // The first primary hears only the customer, then nobody; when it is back, the second one has crashed.
        var shop = shop().fault(new Fault.Cut(ms(500), ms(1_200), List.of(0, 2, 3), List.of(1), false))
                .fault(new Fault.Cut(ms(830), ms(1_250), List.of(4), List.of(1), false)).crash(2, ms(1_000)).until(seconds(2));
        for (int seed = 1; seed <= SEEDS; seed++) assertEquals(List.of(), lost(shop.seed(seed).run()), "seed " + seed);
    }

    @Test @DisplayName("somebody leads in the end, though the old primary is heard again while only one of the others is fenced")
    void goesOn() {
        var shop = shop().fault(new Fault.Cut(ms(500), ms(870), List.of(0), List.of(1), false))
                .fault(new Fault.Cut(ms(700), ms(1_000), List.of(0), List.of(3), false)).until(seconds(2));
        for (int seed = 1; seed <= SEEDS; seed++) {
            var run = shop.seed(seed).run();
            assertEquals(List.of(), lost(run), "seed " + seed);
            assertTrue(customer(run).confirmed().size() > 110, "seed " + seed);
        }
    }

    @Test @DisplayName("it names another primary where an answer takes longer than the time between two looks")
    void slow() {
        var shop = shop().latency(exponential(ms(40), ms(5))).crash(1, ms(500)).until(seconds(2));
        for (int seed = 1; seed <= SEEDS; seed++) {
            var leads = shop.seed(seed).run().nodes().subList(2, 4).stream().filter(node -> ((Server) node).isPrimary()).count();
            assertEquals(1, leads, "seed " + seed);
        }
    }
}
