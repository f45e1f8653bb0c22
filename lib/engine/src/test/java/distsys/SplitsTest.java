package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.FaultPlan;
import distsys.running.DeferredFaults;
import distsys.see.DecodedHtml;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A split")
class SplitsTest {

    static class Greeter extends Node<String> {
        final Set<Integer> heard = new TreeSet<>();
        boolean leads;

        @Override protected void start() {
            leads = id().index() == 1;
            after(ms(20), "greet");
        }

        @Override protected void receive(NodeId from, String message) {
            if (message.equals("greet")) broadcast("hello");
            else heard.add(from.index());
        }
    }

    private static final Duration AT = ms(10), UNTIL = ms(50);
    private static final Cluster<Greeter> THREE = cluster(3, Greeter::new);

    private static List<Fault> cut(int server, Integer... others) {
        return List.of(new Fault.Cut(AT, UNTIL, List.of(server), List.of(others), false));
    }

    @Test void separatesServersButNotClients() {
        var run = THREE.withClients(1, Greeter::new).split(AT, UNTIL, 0).run();
        assertEquals(List.of(Set.of(3), Set.of(2, 3), Set.of(1, 3), Set.of(0, 1, 2)),
                run.nodesOf(Greeter.class).stream().map(node -> node.heard).toList());
    }

    @Test void includesServersThatAreAddedLater() {
        for (var split : List.of(THREE.split(AT, UNTIL, 1), THREE.split(n -> n.leads, AT, UNTIL).crashesInside(),
                THREE.partition(AT, UNTIL, 1).withSplits())) {
            assertEquals(cut(1, 0, 2, 4), split.client("ann", _ -> { }).with(1, Greeter::new).run().faults());
        }
    }

    @Test void byRoleNeverPicksAClient() {
        assertEquals(List.of(), THREE.client("ann", _ -> { }).split(n -> !(n instanceof Greeter), AT, UNTIL).run().faults());
    }

    @Test void canBeSavedChangedAndShrunk() {
        for (var split : List.of(THREE.split(AT, UNTIL, 1), THREE.split(n -> n.leads, AT, UNTIL))) {
            var run = split.run();
            assertEquals(cut(1, 0, 2), FaultPlan.of(run.trace()));
            assertEquals(run.digest(), run.with().digest());
            assertEquals(4, split.replay(run.trace()).lost());
            assertEquals(cut(1, 0, 2), split.shrink(r -> r.lost() == 4).faults());
        }
    }

    @Test void namesItsSidesInATimelineSinceClientsAreOnNeither() {
        var withClients = THREE.withClients(2, Greeter::new);
        String split = withClients.split(AT, UNTIL, 0).run().timeline("leads").html();
        String cut = withClients.partition(AT, UNTIL, 0).run().timeline("leads").html();
        assertTrue(DecodedHtml.of(split).stills().contains(">partition: n0 | n1, n2<"));
        assertFalse(DecodedHtml.of(cut).stills().contains(">partition: "));
    }

    @Test void atRandomLastsLongAndHealsInTime() {
        var counts = new TreeSet<Integer>();
        for (int seed = 1; seed <= 30; seed++) {
            List<Fault> plan = THREE.randomSplits(ms(600)).withClients(1, Greeter::new).seed(seed).run().faults();
            Duration healed = Duration.ZERO;
            for (Fault fault : plan) {
                assertEquals(List.of(0, 1, 2), fault.nodes().stream().sorted().toList());
                assertTrue(fault.at().compareTo(healed) > 0 && fault.until().toMillis() <= 600, plan::toString);
                assertTrue(fault.until().minus(fault.at()).toMillis() >= 300 / plan.size(), plan::toString);
                healed = fault.until();
            }
            counts.add(plan.size());
        }
        assertEquals(Set.of(1, 2, 3), counts);
    }

    @Test void replacesOnlyPartitionsBetweenServers() {
        var others = THREE.withClients(1, Greeter::new).partition(AT, UNTIL, 3).crash(0, AT);
        assertEquals(DeferredFaults.both(others.run().faults(), cut(2, 0, 1)),
                others.faults(_ -> List.of(new Fault.Partition(AT, UNTIL, List.of(2)))).withSplits().run().faults());
    }

    @Test void needsServersOnBothSides() {
        for (int[] side : new int[][] {{}, {0, 1, 2}, {3}, {-1}}) {
            var split = THREE.withClients(1, Greeter::new).split(AT, UNTIL, side);
            assertTrue(assertThrows(IllegalArgumentException.class, split::run).getMessage().contains("of the servers [0, 1, 2]"));
        }
        assertEquals("a split needs at least 2 servers, but this cluster has only 1",
                assertThrows(IllegalArgumentException.class, cluster(1, Greeter::new).randomSplits(UNTIL)::run).getMessage());
        assertEquals("random splits need at least 10 ms, not 1 ms",
                assertThrows(IllegalArgumentException.class, THREE.randomSplits(ms(1))::run).getMessage());
    }
}
