package distsys.run.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A node that is driven by hand")
class ManualNodeTest {

    private static final NodeId OWN = NodeId.of(0), PEER = NodeId.of(1);
    private static final Duration DELAY = Duration.ofMillis(5);

    private final List<NodeEffect> effects = new ArrayList<>();
    private final ManualNode<Saver> saver =
            new ManualNode<>(OWN, List.of(OWN, PEER), Saver::new, effects::add);

    /** Writes each message as a key, and syncs when its timer fires. */
    private static final class Saver extends Node<String> {
        @Override protected void receive(NodeId from, String message) {
            if (message.equals("flush")) {
                disk().sync();
                broadcast("saved");
                return;
            }
            disk().write(message, 1);
            after(DELAY, "flush");
        }
    }

    @Test @DisplayName("reports its effects in order, and fires a timer only once")
    void effects() {
        saver.start();
        saver.deliver(PEER, "a");
        assertEquals(Map.of("flush", DELAY), saver.timers());
        saver.fire("flush");
        assertEquals(List.of(new NodeEffect.SetTimer(DELAY, "flush"), new NodeEffect.Sync(),
                new NodeEffect.Send(PEER, "saved")), effects);
        assertThrows(IllegalStateException.class, () -> saver.fire("flush"));
    }

    @Test @DisplayName("loses its timers in a crash, and the unsynced writes that are not named")
    void crash() {
        saver.start();
        saver.deliver(PEER, "synced");
        saver.fire("flush");
        saver.deliver(PEER, "kept");
        saver.deliver(PEER, "lost");
        saver.crash(Set.of("kept"));
        assertEquals(Map.of(), saver.timers());
        assertThrows(IllegalStateException.class, () -> saver.deliver(PEER, "late"));
        saver.start();
        assertEquals(List.of("kept", "synced"), saver.disk().keys());
    }

    @Test @DisplayName("does not sync if its caller ends the handler just before")
    void interrupted() {
        var doomed = new ManualNode<Saver>(OWN, List.of(OWN, PEER), Saver::new, effect -> {
            if (effect instanceof NodeEffect.Sync) throw new IllegalStateException("crash");
        });
        doomed.start();
        doomed.deliver(PEER, "a");
        assertThrows(IllegalStateException.class, () -> doomed.fire("flush"));
        assertEquals(Set.of("a"), doomed.disk().unsynced());
    }
}
