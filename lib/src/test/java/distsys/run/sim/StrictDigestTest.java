package distsys.run.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Settings;
import distsys.run.Supervision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A strict digest")
class StrictDigestTest {

    /** Equal only to itself, so it stays the same timer when it changes. */
    private static final class Box {
        int value;
    }

    /** Changes a timer after setting it and, where that is allowed, a message after sending it. */
    private static final class Restless extends Node<Object> {
        private final boolean changesMessages;

        Restless(boolean changesMessages) {
            this.changesMessages = changesMessages;
        }

        @Override protected void start() {
            var timer = new Box();
            after(Duration.ofMillis(5), timer);
            timer.value++;
            var list = new ArrayList<>(List.of(1));
            for (int i = 0; i < 10; i++) send(peers().getFirst(), list);
            if (changesMessages) list.add(2);
        }

        @Override protected void receive(NodeId from, Object msg) {
            log("heard something");
        }
    }

    @ParameterizedTest(name = "messages change: {0}") @ValueSource(booleans = {false, true})
    @DisplayName("is the same whether the trace, whose texts it reuses, is kept or not;")
    void kept(boolean changing) {
        Settings settings = Settings.DEFAULT.withStrict(true).withChanging(changing).withLoss(0.3);
        assertEquals(digest(settings.withKeep(0, false)), digest(settings));
    }

    private static long digest(Settings settings) {
        Supplier<Restless> node = () -> new Restless(settings.changing());
        var ids = List.of(NodeId.of(0), NodeId.of(1));
        return new Simulation<>(settings, ids, List.of(node, node), Supervision.none()).run().trace().digest();
    }
}
