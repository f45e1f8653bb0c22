package distsys.run.sim;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.run.Supervision;
import distsys.trace.Detail;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A simulator that is broken on purpose notices it")
class InvariantsTest {

    private static final long BREAKS_AT = 50_000_000;

    static final class Idle extends Node<String> {
        @Override protected void receive(NodeId from, String word) {}
    }

    /** By the time of the damage, node 1 has crashed, and a partition has come and gone. */
    private static void assertNoticed(String complaint, Consumer<Simulation<Idle>> damage) {
        Settings settings = Settings.DEFAULT.withFaults(List.of(
                new Fault.Crash(Duration.ofMillis(1), null, 1),
                new Fault.Partition(Duration.ofMillis(2), Duration.ofMillis(3), List.of(0))));
        Supplier<Idle> idle = Idle::new;
        var run = new Simulation<Idle>(settings, List.of(NodeId.of(0), NodeId.of(1)),
                List.of(idle, idle), Supervision.none(), new HeapQueue());
        run.faults.schedule(BREAKS_AT, 0, () -> damage.accept(run));
        String message = assertThrows(AssertionError.class, run::run).getMessage();
        assertTrue(message.endsWith(complaint), message);
    }

    private static Item timer(Simulation<?> run, long time, int node) {
        return Item.timer(time, node, "tick", 0, run.trace.setting("tick"), 0);
    }

    @Test void whenTimeGoesBack() {
        assertNoticed("time goes back", run -> run.queue.add(timer(run, 1, 0)));
    }

    @Test void whenATimerOutlivesItsNode() {
        assertNoticed("a node that is down", run -> run.queue.add(timer(run, BREAKS_AT, 1)));
    }

    @Test void whenAMessageComesFromNowhere() {
        assertNoticed("that was not sent", run -> run.queue.add(new Item(Item.DELIVER, BREAKS_AT,
                0, 1, 1, "hello", 0, run.trace.setting("hello"), 0)));
    }

    @Test void whenAFaultEndsTwice() {
        assertNoticed("that is not in force", run -> run.faults.note(Kind.HEAL, null, Detail.NONE));
    }
}
