package distsys.algo.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.Lab;
import distsys.algo.gossip.Reconciliation.Cost;
import distsys.algo.gossip.Rumour.Interest;
import distsys.model.Client;
import distsys.model.Keyed;
import distsys.model.NodeId;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("Gossip")
class GossipTest {

    private static final NodeId A = NodeId.of(0), B = NodeId.of(1);

    @Nested @DisplayName("as formulas")
    class Formulas {

        @ParameterizedTest(name = "k = {0}: coin {1}, blind {2}") @DisplayName("the residue is the root of its equation")
        @CsvSource({"1, 0.2032, 1", "2, 0.0595, 0.2032", "3, 0.0198, 0.0595", "4, 0.0070, 0.0198"})
        void residue(int k, double coin, double blind) {
            assertEquals(coin, Residue.ofCoin(k), 0.00005);
            assertEquals(blind, Residue.ofBlindCoin(k), 0.00005);
        }

        @ParameterizedTest(name = "{0}: {1}")
        @DisplayName("a thousand nodes need 16.9 rounds by push and less by pull and by both; ten times as many need 2.5 to 5.6 more")
        @CsvSource({"PUSH, 16.87, 5.62", "PULL, 12.75, 3.74", "PUSH_PULL, 9.08, 2.51"})
        void law(Exchange how, double thousand, double more) {
            assertEquals(thousand, Rounds.law(how, 1_000), 0.005);
            assertEquals(more, Rounds.law(how, 10_000) - Rounds.law(how, 1_000), 0.005);
        }

        @ParameterizedTest @EnumSource @DisplayName("a rumour begins with one who knows it, and is never forgotten")
        void spread(Exchange how) {
            for (int n = 1; n <= 50; n++) {
                int[] known = Rounds.spread(how, n, Keyed.stream(n, 0, 0));
                assertEquals(1, known[0]);
                assertEquals(n, known[known.length - 1]);
                for (int round = 1; round < known.length; round++) {
                    assertTrue(known[round] >= known[round - 1]);
                    // Each who knows it tells one, or is asked by any number; both only if both are done.
                    if (how == Exchange.PUSH) assertTrue(known[round] <= 2 * known[round - 1]);
                }
            }
        }
    }

    @Nested @DisplayName("between two copies of a database")
    class TwoCopies {

        /** Two copies that had the same {@code size} items once; then each changed, added or deleted some. */
        private static Database[] copies(int size, int changes, long seed) {
            var old = new Database();
            for (int i = 0; i < size; i++) old.put("key" + i, "value" + i, A);
            var draws = Keyed.stream(seed, 1, 1);
            Database a = old.copy(), b = old.copy();
            for (int i = 0; i < changes; i++) {
                String key = "key" + draws.nextInt(size + size / 10 + 1);
                Object value = draws.chance(0.2) ? null : "new" + i;
                if (draws.chance(0.5)) a.put(key, value, A);
                else b.put(key, value, B);
            }
            return new Database[] {a, b};
        }

        @ParameterizedTest @EnumSource @DisplayName("whoever of both has the newer item, both have it afterwards: 300 pairs")
        void newest(Reconciliation how) {
            for (int seed = 1; seed <= 300; seed++) {
                Database[] both = copies(seed % 60, seed % 23, seed);
                var newest = new TreeMap<>(both[0].items());
                both[1].items().forEach((key, item) -> newest.merge(key, item, (x, y) -> x.isNewerThan(y) ? x : y));
                how.reconcile(both[0], both[1]);
                assertEquals(newest, both[0].items(), "seed " + seed);
                assertEquals(newest, both[1].items(), "seed " + seed);
            }
        }

        @Test @DisplayName("a deletion is not undone by who has not heard of it")
        void deleted() {
            Database[] both = copies(3, 0, 1);
            both[0].put("key1", null, A);
            Reconciliation.DIGEST.reconcile(both[1], both[0]);
            assertNull(both[0].get("key1"));
            assertNull(both[1].get("key1"));
        }

        @Test @DisplayName("that are equal, one hash tells so; a digest names 1,000 versions for it, and the whole sends 1,000 items")
        void equal() {
            assertEquals(new Cost(1, 1, 0, 0, cost(Reconciliation.MERKLE, 0).bytes()), cost(Reconciliation.MERKLE, 0));
            assertEquals(new Cost(1, 0, 1_000, 0, cost(Reconciliation.DIGEST, 0).bytes()), cost(Reconciliation.DIGEST, 0));
            assertEquals(1_000, cost(Reconciliation.WHOLE, 0).items());
        }

        @Test @DisplayName("of 1,000 items: hashes are cheapest while few differ, a digest when many do")
        void costs() {
            for (int changes : new int[] {0, 1, 3, 10, 30}) {
                assertTrue(cost(Reconciliation.MERKLE, changes).bytes() < cost(Reconciliation.DIGEST, changes).bytes());
            }
            assertTrue(cost(Reconciliation.MERKLE, 1_000).bytes() > cost(Reconciliation.DIGEST, 1_000).bytes());
        }

        private static Cost cost(Reconciliation how, int changes) {
            Database[] both = copies(1_000, changes, 7);
            return how.reconcile(both[0], both[1]);
        }
    }

    @Nested @DisplayName("among nodes")
    class Nodes {

        @ParameterizedTest @EnumSource @DisplayName("that write on both sides of a cut all have the same database after it")
        void replicas(Reconciliation how) {
            var run = Lab.cluster(12, () -> new Replica(how, Lab.ms(500))).client("west", c -> write(c, 0)).client("east", c -> write(c, 6))
                    .partition(Lab.ms(500), Lab.seconds(5), 0, 1, 2, 3, 4, 5, 12).loss(0.2).run(Lab.seconds(20)).orThrow();
            var one = ((Replica) run.node(0)).database().items();
            assertEquals(9, one.size());
            for (int i = 1; i < 12; i++) assertEquals(one, ((Replica) run.node(i)).database().items());
        }

        private static void write(Client c, int first) {
            for (int i = 0; i < 9; i++) {
                c.retry(50, c.node(first + i % 6), new Sync.Write("k" + i, "from " + first), Lab.ms(50));
                c.pause(Lab.ms(300));
            }
        }

        @Test @DisplayName("push-sum keeps sum and weight, whoever meets whom")
        void mass() {
            for (int seed = 1; seed <= Depth.of(60, 200); seed++) {
                int n = 2 + seed % 40;
                // Between two rounds nothing is on its way.
                var nodes = Lab.cluster(n, () -> new PushSum(id -> id.index() * id.index())).seed(seed)
                        .run(Lab.ms(500 + 1_000 * (seed % 30))).nodes();
                double sum = 0;
                for (int i = 0; i < n; i++) sum += i * i;
                assertEquals(sum, nodes.stream().mapToDouble(PushSum::sum).sum(), 1e-12 * sum * n);
                assertEquals(n, nodes.stream().mapToDouble(PushSum::weight).sum(), 1e-12 * n);
            }
        }

        @Test @DisplayName("push-sum agrees on a wrong number when mass is lost")
        void lost() {
            var nodes = Lab.cluster(50, PushSum::count).loss(0.05).run(Lab.seconds(60)).nodes();
            assertNotEquals(50, nodes.getFirst().estimate(), 1);
            for (var node : nodes) assertEquals(nodes.getFirst().estimate(), node.estimate(), 1e-3 * node.estimate());
        }

        @Test @DisplayName("all orders of messages can be explored")
        void explored() {
            var rumour = Lab.explore(3, () -> new Rumour().until(Interest.COUNTER, 1)).timeouts(4)
                    .sometimes("all know", s -> s.nodes().stream().allMatch(Rumour::knows))
                    .always("the first knows", s -> s.node(0).knows());
            assertTrue(rumour.isExhaustive() && rumour.holds("all know") && rumour.holds("the first knows"), rumour::toString);
            var replicas = Lab.explore(2, () -> new Replica(Reconciliation.DIGEST, Lab.ms(100))).timeouts(2)
                    .always("nothing comes from nothing", s -> s.node(1).database().items().isEmpty());
            assertTrue(replicas.isExhaustive(), replicas::toString);
            var sums = Lab.explore(2, () -> new PushSum(id -> id.index())).timeouts(3).always("no more than there was", s ->
                    s.node(0).sum() + s.node(1).sum() <= 1);
            assertTrue(sums.isExhaustive() && sums.holds("no more than there was"), sums::toString);
        }

        @Test @DisplayName("what makes no sense is refused in words")
        void refused() {
            assertThrows(IllegalArgumentException.class, () -> Rounds.spread(Exchange.PUSH, 0, Keyed.stream(1, 1, 1)));
            assertThrows(IllegalArgumentException.class, () -> Residue.ofBlindCoin(0));
        }
    }
}
