package distsys;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.linearizable;
import static distsys.Lab.register;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import distsys.trace.History;
import example.Uncontrolled;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

@DisplayName("No verdict passes unless all that was claimed was looked at")
class CannotTellTest {

    static final class Counter extends Node<Integer> {
        @Override protected void start() {
            if (id().index() == 0) broadcast(0);
        }

        @Override protected void receive(NodeId from, Integer count) {
            send(from, count + 1);
        }
    }

    static final class Idle extends Node<Object> {
        @Override protected void receive(NodeId from, Object message) {}
    }

    private static void assertRefuses(String words, Executable verdict) {
        String message = assertThrows(Run.NodeFailure.class, verdict).getMessage();
        assertTrue(message.contains(words), message);
    }

    @Test void aRunThatTheDefaultBudgetCutsShort() {
        var endless = cluster(2, Counter::new).keeping(1).always("fine", _ -> true);
        Run<Counter> run = endless.run(seconds(100_000));
        assertFalse(run.failed());
        assertTrue(run.text().contains("Cannot tell"), run::text);
        assertRefuses("by the default budget of 1,000,000 events", run::orThrow);
        endless.events(100).run().orThrow();
        endless.run(seconds(1)).orThrow();
    }

    @Test void aNodeThatReadsTheWallClock() {
        String call = "Lessee.receive calls System.currentTimeMillis";
        var leases = cluster(2, Uncontrolled.Lessee::new)
                .always("valid", nodes -> !nodes.getFirst().hasExpired);
        assertRefuses(call, leases.run()::orThrow);
        assertRefuses(call, leases.seeds(1, 3)::orThrow);
        assertRefuses(call, leases.seeds(1, 3).repeatable()::orThrow);
        assertRefuses(call, leases.searchFaults("ends", _ -> true).steps(100)::orThrow);
        assertRefuses(call, explore(2, Uncontrolled.Lessee::new)
                .always("valid", s -> !s.node(0).hasExpired)::orThrow);
    }

    @Test void anUnseededDrawIsARealRunButNoProof() {
        cluster(1, Uncontrolled.Gambler::new).run().orThrow();
        assertRefuses("calls Math.random", explore(1, Uncontrolled.Gambler::new)
                .always("wins", s -> !s.node(0).hasLost)::orThrow);
    }

    @Test void anExploredScriptThatChangesAStaticField() {
        assertRefuses("charges` is static",
                explore(1, Idle::new).client("pod", Uncontrolled.Till.script())::orThrow);
    }

    @Test void anExplorationWithoutClaimsThatItsBudgetEnds() {
        assertRefuses("Cannot tell", explore(2, Counter::new).budget(50)::orThrow);
        explore(2, Counter::new).depth(5).orThrow();
    }

    @Test void settingsThatWouldReplaceEachOther() {
        assertThrows(IllegalStateException.class, explore(2, Idle::new).fifo()::duplicating);
        assertThrows(IllegalStateException.class, explore(2, Idle::new).duplicating()::fifo);
    }

    @Test void aSearchWhoseFaultsHaveNothingToStrike() {
        var silent = cluster(2, Idle::new).searchFaults("ok", _ -> true).steps(500);
        assertThrows(IllegalArgumentException.class,
                () -> silent.within(FaultModel.among(1).only(Failure.LOSS)));
        assertRefuses("send each other no message",
                silent.within(FaultModel.among(2).only(Failure.LOSS))::orThrow);
        silent.orThrow();
    }

    @Test void anEmptyHistory() {
        assertRefuses("It has no operations",
                check(History.of(List.of()), linearizable(register()))::orThrow);
    }
}
