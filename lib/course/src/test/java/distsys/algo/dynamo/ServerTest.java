package distsys.algo.dynamo;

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
import distsys.run.Swarm;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A store that takes every write")
class ServerTest {

    private static List<Shopper> shoppers(Run<Node<?>> run) {
        return run.nodes().stream().filter(node -> node instanceof Shopper).map(node -> (Shopper) node).toList();
    }

    @Test @DisplayName("loses no confirmed write, whatever fails: each is there in the end, or replaced by someone who had seen it")
    void keeps() {
        Cluster<Node<?>> shop = cluster(5, () -> new Server(3, 1, 1)).with(3, () -> new Shopper(5, "cart"))
                .latency(exponential(ms(1), ms(5))).faults(seed -> Swarm.plan(seed, 5, seconds(3)));
        var lost = shop.until(seconds(8)).seeds(1, Depth.of(12, 60)).first(run -> {
            Seen written = Seen.NONE;
            for (Shopper s : shoppers(run)) for (var w : s.writes()) written = written.with(w.version().server(), w.version().number());
            Seen there = Seen.NONE;
            for (var node : Server.ring("cart", run.trace().nodes().subList(0, 5)).subList(0, 3)) {
                there = there.and(Seen.of(((Server) run.nodes().get(node.index())).versions("cart")));
            }
            return !there.and(written).equals(there);
        });
        assertEquals(null, lost);
    }

    @Test @DisplayName("with R + W > N and all servers there a read sees every write that was confirmed before")
    void quorums() {
        for (int[] rw : new int[][] {{2, 2}, {3, 1}, {1, 3}}) {
            var run = cluster(3, () -> new Server(3, rw[0], rw[1])).with(4, () -> new Shopper(3, "cart"))
                    .latency(exponential(ms(1), ms(3))).run(seconds(Depth.of(4, 20)));
            assertEquals(0, Shopper.stale(shoppers(run.orThrow())));
            assertTrue(shoppers(run).getFirst().reads().size() > Depth.of(10, 50));
        }
    }
}
