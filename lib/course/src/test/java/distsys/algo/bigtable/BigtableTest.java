package distsys.algo.bigtable;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Tablets")
class BigtableTest {

    /** Writes three versions at once, without a sync. */
    private static final class Three extends Tablet {
        private final List<Version> found = new ArrayList<>();

        @Override protected void recover() {
            found.addAll(files().read("log"));
        }

        @Override protected void write(Version version) {
            for (int i = 0; i < 3; i++) files().append("log", new Version(version.key() + i, version.time(), version.value()));
        }

        @Override protected Version read(String key) {
            return null;
        }

        @Override protected void minor() {}

        @Override protected void major() {}
    }

    /** Sends some requests. */
    private static final class Sender extends Node<Object> {
        private final Object[] requests;

        Sender(Object... requests) {
            this.requests = requests;
        }

        @Override protected void start() {
            for (Object request : requests) send(members().getFirst(), request);
        }

        @Override protected void receive(NodeId from, Object message) {}
    }

    @Test @DisplayName("lose their power in the middle of a write: no answer, and at most what was written by then")
    void power() {
        var lengths = cluster(1, () -> (Node<?>) new Three()).with(1, () -> new Sender(new Tablet.PowerFails(4), new Tablet.Write("a", "v"),
                new Tablet.Write("b", "v"))).latency(constant(ms(1))).fifo().crash(0, ms(5), ms(6)).seeds(1, 50).map(run -> {
                    assertEquals(0, run.sent("Done"));
                    return ((Three) run.node(0)).found.size();
                });
        assertEquals(List.of(0, 2), lengths.stream().distinct().sorted().toList());
    }
}
