package distsys.algo.store;

import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.store.OneValue.Remove;
import distsys.algo.store.OneValue.Write;
import distsys.model.Client;
import distsys.model.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The database with one value")
class OneValueTest {

    private static final int SERVERS = 10;

    /** What the servers show in the end, of a hundred runs. */
    private static List<List<Integer>> shown(Consumer<Client> one, Consumer<Client> other) {
        var all = new ArrayList<List<Integer>>();
        for (int seed = 1; seed <= 100; seed++) {
            var run = cluster(SERVERS, () -> (Node<?>) new OneValue()).client("c", one).client("d", other).seed(seed).run(seconds(40))
                    .orThrow();
            var values = new ArrayList<Integer>();
            for (int i = 0; i < SERVERS; i++) values.add(((OneValue) run.node(i)).value());
            all.add(values);
        }
        return all;
    }

    @Test @DisplayName("shows the last value everywhere, also when it was written at another server than the one before")
    void agrees() {
        for (var values : shown(c -> c.tell(c.node(0), new Write(1, 7)), c -> {
            c.pause(seconds(20));
            c.tell(c.node(5), new Write(2, 8));
        })) {
            assertEquals(Collections.nCopies(SERVERS, 8), values);
        }
    }

    @Test @DisplayName("shows one of two values everywhere that were written at the same time")
    void ties() {
        var winners = new TreeSet<Integer>();
        for (var values : shown(c -> c.tell(c.node(0), new Write(1, 7)), c -> c.tell(c.node(5), new Write(1, 8)))) {
            assertEquals(1, Set.copyOf(values).size());
            winners.addAll(values);
        }
        assertEquals(Set.of(8), winners, "the greater value stays");
    }

    @Test @DisplayName("does not bring back what was removed")
    void removes() {
        for (var values : shown(c -> c.tell(c.node(0), new Write(1, 7)), c -> {
            c.pause(seconds(20));
            c.tell(c.node(5), new Remove(2));
        })) {
            assertEquals(Collections.nCopies(SERVERS, null), values);
        }
    }

    @Test @DisplayName("agrees though a server crashes and counts its generations anew")
    void restarts() {
        for (int seed = 1; seed <= 100; seed++) {
            var run = cluster(3, () -> (Node<?>) new OneValue()).client("c", c -> {
                c.tell(c.node(0), new Write(1, 8));
                c.pause(seconds(3));
                c.tell(c.node(0), new Write(2, 7));
            }).crash(0, ms(2_500), ms(2_600)).seed(seed).run(seconds(30)).orThrow();
            assertEquals(1, IntStream.range(0, 3).mapToObj(i -> ((OneValue) run.node(i)).value()).distinct().count(), "seed " + seed);
        }
    }

    @Test @DisplayName("suits the explorer: no order of two writes and a removal brings up a value that nobody wrote")
    void everyOrder() {
        var all = explore(3, OneValue::new).settling().commands(2, new Write(1, 7), new Write(2, 8), new Remove(3)).timeouts(2)
                .always("written", s -> s.nodes().stream().allMatch(n -> n.value() == null || n.value() == 7 || n.value() == 8));
        assertTrue(all.toString().startsWith("exhaustive"), all::toString);
        assertTrue(all.toString().contains("“written” holds"), all::toString);
    }
}
