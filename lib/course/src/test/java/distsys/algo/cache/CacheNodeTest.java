package distsys.algo.cache;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Depth;
import distsys.algo.cache.Asked.Get;
import distsys.algo.cache.Asked.GetOk;
import distsys.algo.cache.Asked.Put;
import distsys.model.Client;
import distsys.model.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A distributed cache of five members")
class CacheNodeTest {

    private static final int MEMBERS = 5, KEYS = 40;

    /** What a client finds under each key, null for nothing; it asks another member for each, but not n4. */
    private final List<Integer> found = new ArrayList<>();

    private static Cluster<Node<?>> members(int room, Consumer<Client> client) {
        return cluster(MEMBERS, () -> (Node<?>) new CacheNode(room)).client("c", client);
    }

    private static void put(Client c, int from, int server) {
        for (int key = 0; key < KEYS; key++) c.call(c.node(server), new Put(key, "k" + key, from + key), seconds(1));
    }

    private void find(Client c) {
        for (int key = 0; key < KEYS; key++) {
            found.add(((GetOk) c.call(c.node(key % (MEMBERS - 1)), new Get(key, "k" + key), seconds(1))).value());
        }
    }

    private static List<Integer> all(int from) {
        return IntStream.range(from, from + KEYS).boxed().toList();
    }

    private static int held(distsys.Run<Node<?>> run) {
        return IntStream.range(0, MEMBERS).map(i -> run.node(i) instanceof CacheNode n ? n.held() : 0).sum();
    }

    @Test @DisplayName("gives the same answer whichever member is asked")
    void routes() {
        var run = members(100, c -> {
            put(c, 100, 2);
            find(c);
        }).run(seconds(10)).orThrow();
        assertEquals(all(100), found);
        assertEquals(KEYS, held(run));
    }

    @Test @DisplayName("never holds more than there is room for")
    void bounded() {
        var run = members(3, c -> put(c, 0, 0)).run(seconds(10)).orThrow();
        for (int i = 0; i < MEMBERS; i++) assertTrue(((CacheNode) run.node(i)).held() <= 3);
    }

    @Test @DisplayName("loses nothing when a member says that it leaves")
    void leaves() {
        var run = members(100, c -> {
            put(c, 100, 2);
            c.tell(c.node(4), new CacheNode.Leave());
            c.pause(seconds(10));
            find(c);
        }).run(seconds(30)).orThrow();
        assertEquals(all(100), found);
        assertEquals(0, ((CacheNode) run.node(4)).held());
        assertEquals(KEYS, held(run));
    }

    @Test @DisplayName("loses what a member held that crashes, and no other key; when it is back it is handed its share")
    void crashes() {
        var run = members(100, c -> {
            put(c, 100, 2);
            c.pause(seconds(30));
            find(c);
            put(c, 200, 1);
            c.pause(seconds(40));
            find(c);
        }).crash(4, seconds(5), seconds(50)).run(seconds(90)).orThrow();
        int lost = Collections.frequency(found.subList(0, KEYS), null);
        assertTrue(lost > 0 && lost < KEYS / 2, found::toString);
        assertEquals(all(200), found.subList(KEYS, 2 * KEYS));
        assertEquals(lost, ((CacheNode) run.node(4)).held());
    }

    @Test @DisplayName("has one value for each key when a cut is over, though both sides had one")
    void heals() {
        for (int seed = 1; seed <= Depth.of(1, 5); seed++) {
            found.clear();
            var run = members(100, c -> {
                c.pause(seconds(70));
                put(c, 100, 0);
                c.pause(seconds(80));
                find(c);
                find(c);
            }).client("d", c -> {
                c.pause(seconds(70));
                put(c, 200, 3);
            }).partition(seconds(5), seconds(100), 0, 1, 5).seed(seed).run(seconds(180)).orThrow();
            assertEquals(found.subList(0, KEYS), found.subList(KEYS, 2 * KEYS));
            for (int key = 0; key < KEYS; key++) assertEquals(key, found.get(key) % 100);
            assertEquals(KEYS, held(run));
        }
    }

    @Test @DisplayName("does the same again on the same seed")
    void repeats() {
        var cluster = members(100, c -> put(c, 0, 0)).crash(3, ms(500)).strict();
        assertEquals(cluster.seed(1).run(seconds(20)).digest(), cluster.seed(1).run(seconds(20)).digest());
        assertNotEquals(cluster.seed(1).run(seconds(20)).digest(), cluster.seed(2).run(seconds(20)).digest());
    }
}
