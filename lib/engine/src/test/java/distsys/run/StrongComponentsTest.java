package distsys.run;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StrongComponentsTest {

    @Test void nodesShareAComponentIfEachReachesTheOther() {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            var edges = new int[random.nextInt(12)][];
            Arrays.setAll(edges, _ -> random.ints(random.nextInt(4), -1, edges.length).toArray());
            var found = StrongComponents.find(
                    edges.length, node -> edges[node].length, (node, nth) -> edges[node][nth]);
            for (int node = 0; node < edges.length; node++) {
                int from = node, component = found.of()[node];
                BitSet reached = reached(edges, from, new BitSet());
                IntStream mutual =
                        reached.stream().filter(to -> reached(edges, to, new BitSet()).get(from));
                assertArrayEquals(mutual.toArray(), found.members()[component], "seed " + seed);
                assertTrue(reached.stream().allMatch(to -> found.of()[to] <= component));
            }
        }
    }

    private static BitSet reached(int[][] edges, int node, BitSet seen) {
        if (node < 0 || seen.get(node)) return seen;
        seen.set(node);
        for (int to : edges[node]) reached(edges, to, seen);
        return seen;
    }

    @Test void aLongCycleDoesNotOverflowTheStack() {
        int nodes = 200_000;
        var found = StrongComponents.find(nodes, _ -> 1, (node, _) -> (node + 1) % nodes);
        assertEquals(1, found.count());
    }
}
