package distsys;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.linearizable;
import static distsys.Lab.ms;
import static distsys.Lab.register;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import distsys.trace.History;
import distsys.trace.Trace;
import example.Uncontrolled;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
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

    static final class Coin extends Node<Object> {
        int side;

        @Override protected void start() {
            side = random().nextInt(2);
        }

        @Override protected void receive(NodeId from, Object message) {}
    }

    /** Writes on some seeds, and survives neither a restart nor a late write. */
    static final class Frail extends Node<Object> {
        boolean writes;

        @Override protected void start() {
            if (now().isPositive()) throw new IllegalStateException("too frail");
            writes = random().chance(0.5);
            if (writes) broadcast(new Write(1));
            after(ms(20), "idle");
        }

        @Override protected void receive(NodeId from, Object message) {
            if (now().toMillis() > 30) throw new IllegalStateException("too frail");
        }
    }

    static final class Timed extends Node<String> {
        final boolean remembers;
        long millis;

        Timed(boolean remembers) {
            this.remembers = remembers;
        }

        @Override protected void start() {
            Duration timeout = random().delay(ms(150), ms(300));
            after(timeout, "timeout");
            if (remembers) millis = timeout.toMillis();
        }

        @Override protected void receive(NodeId from, String timeout) {}
    }

    static final class Racing extends Node<String> {
        final boolean compares;
        boolean isFirstLater;

        Racing(boolean compares) {
            this.compares = compares;
        }

        @Override protected void start() {
            Duration first = random().delay(ms(1), ms(9));
            Duration second = random().delay(ms(1), ms(9));
            after(first, "first");
            after(second, "second");
            isFirstLater = compares && first.compareTo(second) > 0;
        }

        @Override protected void receive(NodeId from, String timer) {}
    }

    record Write(int value) {}

    record Read() {}

    record Ok() {}

    record Value(Integer value) {}

    static final class Forgetful extends Node<Object> {
        @Override protected void receive(NodeId from, Object request) {
            send(from, switch (request) {
                case Write _ -> new Ok();
                case Read _ -> new Value(null);
                default -> throw new IllegalArgumentException("not understood");
            });
        }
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
        assertRefuses("default budget", () -> endless.seeds(1, 1).count("fails", Run::failed));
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

    @Test void aNodeThatIsGivenTheWallClock() {
        Clock system = Clock.systemUTC();
        Clock fixed = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
        assertRefuses("holds the system clock",
                cluster(1, () -> new Uncontrolled.Punctual(system)).run()::orThrow);
        cluster(1, () -> new Uncontrolled.Punctual(fixed)).run().orThrow();
    }

    @Test void aFaultWhoseRoleNobodyHas() {
        var never = cluster(1, Coin::new).crash(coin -> coin.side > 1, ms(1));
        assertRefuses("the fault at 1 ms never struck", never.run()::orThrow);
        assertRefuses("the fault at 1 ms never struck", never.seeds(1, 20)::orThrow);
        assertRefuses("never struck", () -> never.seeds(1, 20).orThrow(Run::orThrow));
        assertRefuses("never struck", () -> never.seeds(1, 20).count("fails", Run::failed));
        assertRefuses("never struck", () -> never.seeds(1, 20).timeUntil(ms(1), _ -> false));
        Sweep<Coin> sometimes = cluster(1, Coin::new).crash(coin -> coin.side == 1, ms(1))
                .seeds(1, 20);
        assertTrue(sometimes.count("spared", run -> run.faults().isEmpty()).hits() > 0);
        sometimes.orThrow().orThrow(Run::orThrow);
    }

    @Test void butAFaultThatStrikesOnlyInRunsThatFailHasStruck() {
        var byRole = cluster(1, Frail::new).crash(node -> node.writes, ms(1), ms(3));
        var byType = cluster(2, Frail::new).fault(new Fault.Late(ms(0), null, "Write", ms(40)));
        for (Cluster<Frail> cluster : List.of(byRole, byType)) {
            long failures = cluster.seeds(1, 20).includingFailures().count("", Run::failed).hits();
            assertTrue(failures > 0 && failures < 20);
            assertRefuses("too frail", () -> cluster.seeds(1, 20).count("", Run::failed));
        }
    }

    @Test void aFaultWhoseTypeNoMessageHas() {
        var misspelt = writer().fault(new Fault.Late(ms(0), null, "Wrte", ms(1)));
        assertRefuses("no message of its type \"Wrte\"", misspelt.run()::orThrow);
        assertRefuses("no message of its type \"Wrte\"", misspelt.seeds(1, 3)::orThrow);
        assertRefuses("\"Wrte\"", misspelt.keeping(1).run()::orThrow);
        assertRefuses("\"Wrte\"", writer().faults(seed -> seed == 1 ? List.of()
                : List.of(new Fault.Late(ms(0), null, "Wrte", ms(1)))).seeds(1, 3)::orThrow);
        writer().fault(new Fault.Late(ms(0), null, "Write", ms(1))).seeds(1, 3).orThrow();
    }

    @Test void aRepeatableViolation() {
        assertRefuses("no longer holds",
                cluster(1, Idle::new).always("no", _ -> false).seeds(1, 2).repeatable()::orThrow);
    }

    @Test void aCheckThatASweepIgnores() {
        var stale = cluster(1, Forgetful::new).client("c", c -> {
            c.call(c.node(0), new Write(1), seconds(1));
            c.call(c.node(0), new Read(), seconds(1));
        }).seeds(1, 2);
        assertRefuses("Not linearizable",
                () -> stale.orThrow(run -> check(run.history(), linearizable(register()))));
        stale.orThrow(run -> assertTrue(check(run.history(), linearizable(register())).fails()));
    }

    @Test void theHistoryOfARunThatBrokeOff() {
        Run<?> run = cluster(1, Forgetful::new).client("c", c -> {
            c.call(c.node(0), new Write(1), seconds(1));
            throw new IllegalStateException("a bug");
        }).run();
        assertRefuses("Its run broke off", check(run.history(), linearizable(register()))::orThrow);
        assertRefuses("Its run broke off",
                check(run.history().only(_ -> true), linearizable(register()))::orThrow);
    }

    @Test void theHistoryOfARunInDoubt() {
        Run<?> run = writer().crash(_ -> false, ms(1)).run();
        assertRefuses("never struck", check(run.history(), linearizable(register()))::orThrow);
    }

    private static Cluster<Node<?>> writer() {
        return cluster(1, Forgetful::new)
                .client("c", c -> c.call(c.node(0), new Write(1), seconds(9))).until(seconds(1));
    }

    @Test void aSweepInWhichNothingEverSucceeds() {
        Consumer<Run<Node<?>>> test = r -> check(r.history(), linearizable(register())).orThrow();
        Sweep<Node<?>> unlucky = writer().loss(0.5).seeds(1, 20);
        assertTrue(unlucky.count("no success", run -> !run.history().hasASuccess()).hits() > 0);
        unlucky.orThrow(test);
        assertRefuses("on any seed", () -> writer().crash(0, ms(0)).seeds(1, 3).orThrow(test));
    }

    @Test void aCounterexample() {
        assertRefuses("“heads” fails", explore(1, Coin::new)
                .always("heads", s -> s.node(0).side == 0).replay("heads")::orThrow);
        assertRefuses("“never” was not met",
                cluster(2, Idle::new).searchFaults("never", _ -> false).run()::orThrow);
    }

    @Test void aSearchWhoseGoalIsMetBeforeAScriptsWork() {
        FaultSearch<?> search = cluster(2, Idle::new).client("late", c -> {
            c.pause(seconds(30));
            throw new IllegalStateException("a late bug");
        }).searchFaults("fine", _ -> true).within(FaultModel.among(2).lastingAtMost(ms(100)));
        assertRefuses("a late bug", search::orThrow);
        assertEquals(List.of(), search.faults());
    }

    @Test void aSearchWhoseFaultsEndBeforeAScriptBegins() {
        var late = cluster(2, Idle::new).client("late", c -> {
            c.pause(Duration.ofHours(1));
            c.tell(c.node(0), "work");
        });
        assertRefuses("before late sent its first \"work\"", late.searchFaults("fine", _ -> true)
                .within(FaultModel.among(2).lastingAtMost(ms(100))).steps(500)::orThrow);
        assertRefuses("before late sent", late.keeping(1).searchFaults("fine", _ -> true)
                .within(FaultModel.among(2).lastingAtMost(ms(100))).steps(500)::orThrow);
        assertRefuses("slow waits for longer", cluster(2, Idle::new).client("slow", c -> {
            c.pause(ms(50));
            c.tell(c.node(0), "hello");
            c.pause(Duration.ofDays(30));
        }).searchFaults("fine", _ -> true).steps(500)::orThrow);
        cluster(2, Idle::new).keeping(1).client("busy", c -> {
            while (true) {
                c.tell(c.node(0), "work");
                c.pause(ms(10));
            }
        }).searchFaults("fine", _ -> true).steps(2_000).orThrow();
    }

    /** Passes a request to the other server, and never retries. */
    static class Relay extends Node<String> {
        int served;

        @Override protected void receive(NodeId from, String word) {
            if (word.equals("there")) served++;
            switch (word) {
                case "ask" -> send(NodeId.of(1), "there");
                case "there" -> send(from, "back");
                default -> send(NodeId.of(2), "ok");
            }
        }
    }

    @Test void aSearchWhoseGoalIsMetWhileAScriptWaits() {
        FaultSearch<?> search = cluster(2, Relay::new)
                .client("patient", c -> c.call(c.node(0), "ask", Duration.ofHours(4)))
                .searchFaults("fine", _ -> true).steps(2_000);
        assertRefuses("no answer from n0", search::orThrow);
        assertEquals(1, search.faults().size());
        assertRefuses("no answer from n0", search.run()::orThrow);
        assertRefuses("did not finish its script", retrying(Duration.ofDays(3))::orThrow);
        retrying(Duration.ofMinutes(1)).orThrow();
        assertRefuses("no answer from n0", cluster(2, Relay::new).client("endless", c -> {
            while (true) c.call(c.node(0), "ask", Duration.ofHours(4));
        }).searchFaults("fine", _ -> true).steps(2_000)::orThrow);
    }

    @Test void aSearchWhoseGoalALateRetryUndoes() {
        assertRefuses("was not true in the end",
                retrying(Duration.ofHours(4), nodes -> ((Relay) nodes.get(1)).served <= 1)
                        .within(FaultModel.among(2).only(Failure.LOSS))::orThrow);
    }

    private static FaultSearch<?> retrying(Duration backoff) {
        return retrying(backoff, _ -> true);
    }

    private static FaultSearch<?> retrying(Duration backoff, Predicate<List<Node<?>>> goal) {
        return cluster(2, Relay::new).client("retrier", c -> {
            while (true) {
                try {
                    c.call(c.node(0), "ask", seconds(1));
                    return;
                } catch (distsys.model.Client.TimedOut silence) {
                    c.pause(backoff);
                }
            }
        }).searchFaults("fine", goal).steps(2_000);
    }

    @Test void aSearchWhoseDefaultStepsEndABusyScript() {
        assertRefuses("busy was still busy", cluster(2, Idle::new).client("busy", c -> {
            for (int i = 0; i < 50_000; i++) {
                c.tell(c.node(0), "work");
                c.pause(ms(10));
            }
            throw new AssertionError("at the very end");
        }).searchFaults("fine", _ -> true)::orThrow);
    }

    @Test void aTraceOfFewerNodes() {
        Trace two = cluster(2, Idle::new).run().trace();
        assertThrows(IllegalArgumentException.class, () -> cluster(3, Idle::new).replay(two));
    }

    @Test void anExploredDelayThatIsMoreThanATimeout() {
        assertRefuses("random().delay", explore(1, () -> new Timed(true))
                .always("short", s -> s.node(0).millis < 280)::orThrow);
        var timed = explore(1, () -> new Timed(false)).always("short", s -> s.node(0).millis < 280);
        timed.orThrow().timersInOrder().orThrow();
    }

    @Test void exploredDelaysThatAreComparedOrRace() {
        assertRefuses("random().delay", explore(1, () -> new Timed(true))
                .sometimes("long", s -> s.node(0).millis > 200)::orThrow);
        assertRefuses("random().delay", explore(1, Idle::new).client("c", c -> {
            c.pause(c.random().delay(ms(1), ms(9)));
            c.tell(c.node(0), "work");
        })::orThrow);
        assertRefuses("what n0 does may depend", explore(1, () -> new Racing(true))::orThrow);
        assertRefuses("the order of n0's timers",
                explore(1, () -> new Racing(false)).orThrow().timersInOrder()::orThrow);
    }

    @Test void shrinkingKeepsTheNodesThatAClaimNeeds() {
        Run<Coin> shrunk = cluster(3, Coin::new).always("side", nodes -> nodes.get(1).side < 2)
                .shrink(_ -> true);
        assertFalse(shrunk.failed(), shrunk::failure);
    }

    @Test void aScriptThatReadsTheWallClock() {
        String call = "calls System.nanoTime";
        assertRefuses(call,
                cluster(1, Idle::new).client("c", Uncontrolled::impatient).run()::orThrow);
        assertRefuses(call, explore(1, Idle::new).client("c", Uncontrolled::impatient)::orThrow);
        cluster(1, Idle::new).client("c", Uncontrolled.patient()).run().orThrow();
        explore(1, Idle::new).client("c", Uncontrolled.patient()).orThrow();
    }

    @Test void anExploredStartThatChangesAStaticField() {
        assertRefuses("starts` is static", explore(1, Uncontrolled.Census::new)::orThrow);
    }

    @Test void anExplorationInWhichNobodySends() {
        assertRefuses("never sends or gets a message",
                explore(2, Idle::new).always("fine", _ -> true)::orThrow);
        explore(1, Idle::new).always("fine", _ -> true).orThrow();
    }

    @Test void anUnseededDrawIsARealRunButNoProof() {
        cluster(1, Uncontrolled.Gambler::new).run().orThrow();
        assertRefuses("calls Math.random",
                cluster(1, Uncontrolled.Gambler::new).seeds(1, 2).repeatable()::orThrow);
        assertRefuses("calls Math.random", explore(1, Uncontrolled.Gambler::new)
                .always("wins", s -> !s.node(0).hasLost)::orThrow);
    }

    @Test void anExploredScriptThatChangesAStaticField() {
        assertRefuses("charges` is static",
                explore(1, Idle::new).client("pod", Uncontrolled.Till.script())::orThrow);
    }

    @Test void anExplorationWithoutClaimsThatItsBudgetEnds() {
        assertRefuses("Cannot tell", explore(2, Counter::new).budget(50)::orThrow);
        assertRefuses("Cannot tell", explore(2, Counter::new).depth(99).budget(50)::orThrow);
        assertRefuses("Cannot tell",
                explore(2, Counter::new).within(_ -> true).budget(50)::orThrow);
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

    @Test void aHistoryOfTimeouts() {
        History history = cluster(1, Idle::new)
                .client("c", c -> c.call(c.node(0), new Write(1), seconds(9)))
                .run(seconds(1)).history();
        assertRefuses("None of its operations succeeded",
                check(history, linearizable(register()))::orThrow);
    }

    @Test void anEmptyHistory() {
        assertRefuses("It has no operations",
                check(History.of(List.of()), linearizable(register()))::orThrow);
    }
}
