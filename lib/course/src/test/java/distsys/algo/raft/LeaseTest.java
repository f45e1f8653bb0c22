package distsys.algo.raft;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.keyValue;
import static distsys.Lab.linearizable;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Client;
import distsys.run.Fault;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** n1 leads, its clock begins to run at a fifth of its speed, and it is cut off from the other servers. Clients still reach all three. */
@DisplayName("When a leader's clock is slow and it is replaced,")
class LeaseTest {

    private static void write(Client c) {
        var store = new RaftClient(c, 3);
        for (int i = 0; i < 60; i++) {
            store.put("x", "a" + i);
            c.pause(ms(15));
        }
    }

    /** The requests are numbered, so that a late answer is not taken for the next one's. */
    private static void askAll(Client c) {
        for (int i = 1; i <= 600; i++) {
            try {
                c.call(c.node(i % 3), new Raft.ClientRequest(i, new Raft.Get("x")), ms(12));
            } catch (Client.TimedOut silent) {
                c.pause(ms(1));
            }
        }
    }

    private static boolean isLinearizable(Options.Reads reads, double drift) {
        var run = cluster(3, () -> new Raft(Options.ALL.withReads(reads))).client("writer", LeaseTest::write)
                .client("reader", LeaseTest::askAll)
                .fault(new Fault.ClockDrift(ms(600), 1, drift), new Fault.Cut(ms(700), ms(1_900), List.of(1), List.of(0, 2), false))
                .run(seconds(3)).orThrow();
        assertTrue(run.logBook().lines().stream().anyMatch(l -> l.text().equals("leader of term 1") && l.node().equals("n1")));
        return check(run.history(), linearizable(keyValue())).passes();
    }

    @Test @DisplayName("it answers with old values as long as it takes its lease for valid")
    void drift() {
        assertFalse(isLinearizable(Options.Reads.LEASE, -0.8));
    }

    @Test @DisplayName("which does not happen where clocks agree, nor where it asks first whether it still leads")
    void sound() {
        assertTrue(isLinearizable(Options.Reads.LEASE, 0));
        assertTrue(isLinearizable(Options.Reads.READ_INDEX, -0.8));
    }
}
