package distsys.algo.spanner;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Run;
import distsys.algo.spanner.GroupLeader.Commit;
import distsys.algo.spanner.GroupLeader.Committed;
import distsys.algo.spanner.GroupLeader.Found;
import distsys.algo.spanner.GroupLeader.ReadAt;
import distsys.algo.spanner.Spanserver.Places;
import distsys.model.Node;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Spanner")
class SpannerTest {

    /** Ann commits x at the first leader, then y at both, and logs the order of their timestamps and what the first had at that of y. */
    private static Cluster<Node<?>> two(Supplier<GroupLeader> leader) {
        return cluster(2, leader).client("Ann", ann -> {
            ann.pause(ms(10));
            long x = ((Committed) ann.call(ann.node(0), new Commit("x"), seconds(1))).stamp();
            long y = ((Committed) ann.call(ann.node(1), new Commit("y", 0), seconds(1))).stamp();
            ann.log(x < y ? "in order" : "turned");
            ann.log(((Found) ann.call(ann.node(0), new ReadAt(y), seconds(1))).transactions().toString());
        }).latency(constant(micros(100))).skew(ms(8));
    }

    private static boolean said(Run<?> run, String text) {
        return run.logBook().lines().stream().anyMatch(line -> line.text().equals(text));
    }

    @Test @DisplayName("§4.1.2: what begins after another transaction has ended gets a later timestamp, though no two clocks agree")
    void externalConsistency() {
        assertEquals(200, two(TrueTimeLeader::new).seeds(1, 200).count("in order", run -> said(run, "in order")).hits());
        assertEquals(200, two(TrueTimeLeader::new).seeds(1, 200).count("both", run -> said(run, "[x, y]")).hits());
        assertTrue(two(GroupLeader::new).seeds(1, 200).count("turned", run -> said(run, "turned")).hits() > 20);
    }

    @Test @DisplayName("§4.2.1: an answer takes the commit wait of 2ε, and two messages")
    void commitWait() {
        var run = two(TrueTimeLeader::new).run();
        long asked = run.events().stream().filter(e -> e.payload().startsWith("Commit(")).findFirst().orElseThrow().time();
        long answered = run.events().stream().filter(e -> e.to() != null && e.to().index() == 2).findFirst().orElseThrow().time();
        assertEquals(8.1, (answered - asked) / 1e6, 0.01);
    }

    private static final class Twice extends GroupLeader {
        @Override protected void commit(String transaction, List<Long> prepared) {
            super.commit(transaction, prepared);
            release(transaction, clock());
        }
    }

    @Test @DisplayName("a leader that gives up locks twice is told so")
    void twice() {
        var run = cluster(1, Twice::new).client("Ann", ann -> ann.tell(ann.node(0), new Commit("x"))).run();
        assertTrue(run.failure().contains("x holds no locks here"), run::failure);
    }

    /** Asks three times in each look for the same moment, as for three who wait. */
    private static final class Eager extends GroupLeader {
        private int looks;

        @Override protected void look() {
            looks++;
            for (int i = 0; i < 3 && clock() < 20_000; i++) lookAgain(20_000 - clock());
        }
    }

    @Test @DisplayName("a leader that asks several times for the same moment looks once")
    void looksOnce() {
        var run = cluster(1, Eager::new).client("Ann", ann -> ann.tell(ann.node(0), new Commit("x"))).run();
        assertEquals(2, ((Eager) run.nodes().getFirst()).looks);
    }

    @ParameterizedTest(name = "{0} zones of {1} machines, {2} with leaders")
    @DisplayName("a group has a replica in each zone, and the leader is one of them")
    @CsvSource({"1,1,1", "3,1,3", "3,25,3", "5,1,2"})
    void places(int zones, int machines, int leading) {
        var places = new Places(zones, machines, leading);
        for (int group = 0; group < 100; group++) {
            int g = group;
            var replicas = IntStream.range(0, zones).map(zone -> places.replica(g, zone)).boxed().toList();
            assertEquals(zones, new HashSet<>(replicas).size());
            assertTrue(replicas.contains(places.leader(group)) && places.leader(group) < leading * machines);
            assertTrue(replicas.stream().allMatch(replica -> replica < zones * machines));
        }
    }

    @ParameterizedTest(name = "{0} groups: {1} messages")
    @DisplayName("§4.2.1: g groups of three replicas take a message to each leader, 6 for each log, g − 1 promises and an answer")
    @CsvSource({"1,8", "2,16", "3,24"})
    void messages(int groups, int messages) {
        var places = new Places(3, 1, 3);
        var run = cluster(3, () -> new Spanserver(places, ms(5))).with(1, () -> new Customer(places, 3, groups)).run(ms(500));
        assertEquals(messages, run.sent());
        assertEquals(1, ((Customer) run.nodes().getLast()).millis().size());
    }

    @Test @DisplayName("a customer cannot touch more groups than there are")
    void customer() {
        assertThrows(IllegalArgumentException.class, () -> new Customer(new Places(1, 1, 1), 2, 3));
        assertEquals(Duration.ofMillis(5), Spanserver.MACHINE.seek());
    }
}
