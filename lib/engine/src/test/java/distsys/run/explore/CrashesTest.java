package distsys.run.explore;

import static distsys.Lab.explore;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Exploration;
import distsys.Run;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Kind;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The explorer's crashes")
class CrashesTest {

    static final class Sender extends Node<String> {
        @Override protected void start() {
            broadcast("news");
        }

        @Override protected void receive(NodeId from, String text) {}
    }

    static final class Listener extends Node<String> {
        boolean knows;

        @Override protected void receive(NodeId from, String text) {
            knows = true;
        }
    }

    private static Exploration<Node<?>> news() {
        return explore(1, Sender::new).with(2, Listener::new);
    }

    private static long informed(List<Node<?>> nodes) {
        return nodes.stream().filter(node -> node instanceof Listener one && one.knows).count();
    }

    @Test void canFallBetweenTheSendsOfAStart() {
        var search = news().crashes(1).crashing(List.of(0))
                .always("all or none", s -> !s.messages().isEmpty() || informed(s.nodes()) != 1);
        Run<Node<?>> run = search.replay("all or none");
        assertEquals(1, run.trace().ofKind(Kind.SEND).size());
        assertEquals(1, informed(run.nodes()));
    }

    @Test void canComeBeforeTheFirstSendOfAStart() {
        var search = news().crashes(1).crashing(List.of(0))
                .eventually("someone knows", s -> informed(s.nodes()) > 0);
        assertEquals(0, search.replay("someone knows").sent());
    }

    @Test void spareTheNodesThatAreNotNamed() {
        var search = news().crashes(2).always("sender up", s -> s.isUp(0));
        assertTrue(search.hasViolation());
        String text = search.crashing(List.of(2, 1)).orThrow().text();
        assertTrue(text.contains("only n1 or n2 may crash"), text);
    }

    @Test void needABudget() {
        assertThrows(IllegalStateException.class, news().restarts(1)::run);
        assertThrows(IllegalStateException.class, news().crashing(List.of(0))::run);
        news().restarts(1).crashes(0).orThrow();
    }

    @Test void nameNodesThatAreThereAndKeepTheirSymmetry() {
        assertTrue(news().crashes(1).crashing(List.of(3)).failure().contains("there are 3"));
        var alike = news().crashes(1).symmetric(Listener.class);
        assertTrue(alike.crashing(List.of(1)).failure().contains("name all or none"));
        alike.crashing(List.of(1, 2)).orThrow();
    }
}
