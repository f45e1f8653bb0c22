package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.cast.Casting;
import distsys.see.cast.Hints;
import distsys.trace.Trace;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A picture's people are the nodes that were declared to be clients")
class ClientsTest {

    static class Plain extends Node<String> {
        String doing = "serving";

        @Override protected void receive(NodeId from, String word) {}
    }

    static final class NotAClient extends Plain {}

    static final class Buyer extends Plain implements ClientNode {}

    private static List<String> people(Trace trace) {
        List<String> names = trace.nodes().stream().map(NodeId::name).toList();
        Casting casting = Casting.of(Trace.parse(trace.toText()), names, Hints.NONE);
        return names.stream().filter(casting::isPerson).toList();
    }

    @Test void noNameOrFieldMakesAServerAPerson() {
        var servers = cluster(3, NotAClient::new).names("c1", "Ann", "client");
        assertEquals(List.of(), people(servers.run().trace()));
    }

    @Test void theClusterKnowsItsClientsEvenWithoutFields() {
        var mixed = cluster(1, Plain::new).withClients(1, Plain::new).with(1, Plain::new)
                .with(1, Buyer::new).client("script", _ -> { });
        assertEquals(List.of("n1", "n3", "script"), people(mixed.run().trace()));
        assertEquals(List.of("n1", "n3", "script"), people(mixed.withoutFields().run().trace()));
    }

    @Test void theScriptsInAFileOfAnEarlierReleaseAreClients() {
        assertEquals(List.of("Ann"), people(Trace.parse("""
                # distsys trace 1
                # node classes: Plain=1 Script=1
                # nodes: c1 Ann
                """)));
    }

    @Test void soDoesTheExplorer() {
        var search = explore(1, Plain::new).with(1, Buyer::new).always("never", _ -> false);
        assertEquals(List.of("n1"), people(search.trace("never")));
    }
}
