package distsys.algo.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.model.Keyed;
import distsys.model.NodeId;
import distsys.run.Settings;
import distsys.run.Supervision;
import distsys.run.sim.Simulation;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("When all others are pinged in turn")
class TurnsTest {

    /** Whom n0 pings, period by period. */
    private static List<Integer> targets(int members, int periods) {
        Settings settings = Settings.DEFAULT.withUntil(Duration.ofSeconds(periods)).withEvents(Long.MAX_VALUE).withKeep(10_000_000, false);
        List<NodeId> ids = IntStream.range(0, members).mapToObj(NodeId::of).toList();
        var run = new Simulation<Swim>(settings, ids, Collections.nCopies(members, Swim::new), Supervision.none()).run();
        return run.trace().events().stream().filter(e -> e.kind() == Kind.SEND && e.node().index() == 0 && e.payload().startsWith("Ping"))
                .map(Event::to).map(NodeId::index).toList();
    }

    @ParameterizedTest(name = "{0} others") @DisplayName("each has one turn a round, whatever the stride")
    @ValueSource(ints = {1, 2, 3, 4, 9, 10, 360})
    void once(int others) {
        var draws = Keyed.stream(1, 2, others);
        for (int round = 0; round < 100; round++) {
            int stride = Turns.stride(others, draws), place = 0;
            var met = new HashSet<Integer>();
            for (int i = 0; i < others; i++) {
                place = Turns.after(place, stride, others);
                met.add(place);
            }
            assertEquals(others, met.size());
        }
    }

    @Test @DisplayName("three others come in all six orders")
    void allOrders() {
        List<Integer> targets = targets(4, 300);
        var orders = new HashSet<List<Integer>>();
        for (int i = 0; i + 3 <= targets.size(); i += 3) orders.add(targets.subList(i, i + 3));
        assertEquals(6, orders.size());
    }

    /** n members have lists of n − 1: in the paper the bound is 2·n − 1, n being the list's length. */
    @ParameterizedTest(name = "{0} members")
    @DisplayName("two turns of one are at most 2n − 3 periods apart with n members, and sometimes just that (§4.3)")
    @ValueSource(ints = {3, 4, 6, 9})
    void bound(int members) {
        List<Integer> targets = targets(members, 3_000);
        var last = new TreeMap<Integer, Integer>();
        int longest = 0;
        for (int period = 0; period < targets.size(); period++) {
            Integer before = last.put(targets.get(period), period);
            if (before != null) longest = Math.max(longest, period - before);
        }
        assertEquals(2 * members - 3, longest);
    }
}
