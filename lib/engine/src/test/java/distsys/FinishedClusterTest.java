package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.Swarm;
import distsys.trace.Kind;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Claims and faults apply to the finished cluster")
class FinishedClusterTest {

    /** Every node but n1 leads. */
    static class Boss extends Node<String> {
        boolean leads;

        @Override protected void start() {
            leads = id().index() != 1;
        }

        @Override protected void receive(NodeId from, String text) {}
    }

    static final class Deputy extends Boss {}

    static final class Heir extends Boss {}

    static final class Visitor extends Node<String> {
        @Override protected void receive(NodeId from, String text) {}
    }

    private static boolean hasOneLeader(List<? extends Boss> nodes) {
        return nodes.stream().filter(node -> node.leads).count() <= 1;
    }

    private static List<Integer> crashed(Cluster<?> cluster) {
        return cluster.run().trace().ofKind(Kind.CRASH).stream().map(e -> e.node().index())
                .toList();
    }

    @Test void aClaimSeesALaterServer() {
        var early = cluster(2, Boss::new).always("one leader", nodes -> hasOneLeader(nodes));
        early.seeds(1, 5).orThrow();
        var thrown = assertThrows(Run.NodeFailure.class,
                () -> early.with(1, Boss::new).seeds(1, 5).orThrow());
        assertTrue(thrown.getMessage().contains("“one leader” no longer holds"));
    }

    @Test void aClaimAboutASuperclassSeesItsOtherSubclasses() {
        Cluster<Boss> deputies = cluster(2, Deputy::new);
        assertTrue(deputies.always("one leader", nodes -> hasOneLeader(nodes))
                .with(1, Visitor::new).with(1, Heir::new).run().failed());
    }

    @Test void aClaimThatCannotSeeARelatedNodeIsRefused() {
        var early = cluster(2, Deputy::new).always("one leader", nodes -> hasOneLeader(nodes));
        for (Cluster<?> more : List.of(early.with(1, Boss::new), early.with(1, Heir::new))) {
            String message = assertThrows(RuntimeException.class, () -> more.run().orThrow())
                    .getMessage();
            assertTrue(message.contains("move it after with(…)"), message);
        }
    }

    @Test void aClaimAboutAnyNodeSeesThemAll() {
        Cluster<Node<?>> any = cluster(2, Boss::new);
        assertTrue(any
                .always("no visitor", all -> all.stream().noneMatch(Visitor.class::isInstance))
                .with(1, Visitor::new).run().failed());
    }

    @Test void aFunctionDoesNotSeeNodesOfAnotherClass() {
        Run<?> run = cluster(2, Boss::new).always("two", nodes -> nodes.size() == 2)
                .probe("leaders", ms(1), nodes -> nodes.stream().filter(n -> n.leads).count())
                .with(1, Visitor::new).client("c", _ -> { }).run(ms(1));
        assertFalse(run.failed(), run::failure);
    }

    @Test void anEndSeesALaterServer() {
        Run<?> run = cluster(1, Boss::new).until(nodes -> nodes.size() == 2).with(1, Boss::new)
                .crash(0, ms(1)).run();
        assertEquals(List.of(), run.trace().ofKind(Kind.CRASH));
    }

    @Test void aRoleIsAskedOfLaterServersOfItsClass() {
        var visited = cluster(1, Boss::new).crash(0, ms(1)).crash(node -> node.leads, ms(2))
                .with(1, Visitor::new);
        assertEquals(List.of(0), crashed(visited));
        assertEquals(List.of(0, 2), crashed(visited.with(1, Boss::new)));
    }

    @Test void aCrashedNodeHasNoRole() {
        assertEquals(List.of(0, 2), crashed(cluster(3, Boss::new)
                .crash(node -> node.leads, ms(1)).crash(node -> node.leads, ms(2))));
    }

    @Test void randomFaultsStrikeEveryServerAndNoClient() {
        var mixed = cluster(2, Boss::new).randomFaults(ms(50)).withClients(1, Visitor::new)
                .with(2, Boss::new);
        Set<Integer> struck = new TreeSet<>();
        mixed.seeds(1, 40).map(Run::faults).forEach(plan -> plan.forEach(
                fault -> struck.addAll(fault.nodes())));
        assertEquals(Set.of(0, 1, 3, 4), struck);
    }

    @Test void randomFaultsKeepTheirPlanIfTheServersComeFirst() {
        assertEquals(Swarm.plan(3, 2, ms(50)), cluster(2, Boss::new).withClients(1, Visitor::new)
                .randomFaults(ms(50)).seed(3).run().faults());
    }

    @Test void splitsAndCrashesInsideApplyToLaterFaults() {
        List<Fault> plan = cluster(3, Boss::new).withSplits().crashesInside()
                .partition(ms(1), ms(2), 0).crash(1, ms(3)).run().faults();
        assertInstanceOf(Fault.Cut.class, plan.getFirst());
        assertInstanceOf(Fault.CrashInside.class, plan.getLast());
    }

    @Test void aReplayIsJudgedByTheClaims() {
        Cluster<Boss> three = cluster(3, Boss::new);
        assertTrue(three.always("one leader", nodes -> hasOneLeader(nodes))
                .replay(three.run().trace()).failed());
    }
}
