package distsys.run.search;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Depth;
import distsys.FaultSearch;
import distsys.Run;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
import distsys.run.FaultPlan;
import distsys.run.Settings;
import distsys.run.sim.Controls;
import distsys.run.sim.Simulation;
import distsys.run.world.MessageTypes;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The fault search")
class FaultSearchTest {

    record Offer(int value) {}
    record Saved() {}
    record Retry() {}

    /** Node 0 offers a value until all others have saved it. */
    static class Copier extends Node<Object> {
        final Set<NodeId> savers = new TreeSet<>();
        int offers;

        @Override protected void start() {
            if (isSource()) offer();
        }

        boolean isSource() {
            return id().index() == 0;
        }

        void offer() {
            offers++;
            for (NodeId peer : peers()) if (!savers.contains(peer)) send(peer, new Offer(7));
            if (!isDone()) after(ms(40 + random().nextInt(20)), new Retry());
        }

        void save(NodeId from, int value) {
            disk().write("value", value);
            disk().sync();
            send(from, new Saved());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Offer(int value) -> save(from, value);
                case Saved() -> savers.add(from);
                default -> offer();
            }
        }

        boolean isDone() {
            return savers.size() == size() - 1;
        }

        int value() {
            return disk().read("value", 0);
        }
    }

    static final class OffersOnce extends Copier {
        @Override void offer() {
            broadcast(new Offer(7));
        }
    }

    static final class SyncsLate extends Copier {
        @Override void save(NodeId from, int value) {
            send(from, new Saved());
            disk().write("value", value);
            disk().sync();
        }
    }

    static final class GivesUp extends Copier {
        @Override void offer() {
            if (now().compareTo(Duration.ofHours(1)) < 0) super.offer();
        }
    }

    /** Its recovery clears the value, and writes it again. */
    static final class Rewrites extends Copier {
        @Override protected void start() {
            super.start();
            int value = value();
            for (int next : value == 0 ? List.<Integer>of() : List.of(0, value)) {
                disk().write("value", next);
                disk().sync();
            }
        }
    }

    private static FaultSearch<Copier> search(Supplier<Copier> node) {
        return cluster(3, node)
                .searchFaults("all have the value", nodes -> nodes.getFirst().isDone()
                && nodes.stream().skip(1).allMatch(one -> one.value() == 7)).steps(40_000);
    }

    @Test void aRightProgramPasses() {
        FaultSearch<Copier> search = search(Copier::new).orThrow();
        assertEquals(List.of(), search.faults());
        assertTrue(search.text().startsWith("No failure in "), search::text);
        assertThrows(IllegalStateException.class, search::run);
    }

    @Test void aMissingRetryTakesOneFault() {
        FaultSearch<Copier> search = search(OffersOnce::new);
        assertEquals(1, search.faults().size(), search::text);
        assertTrue(search.text().contains("“all have the value” did not come true"), search::text);
        assertThrows(Run.NodeFailure.class, search::orThrow);
        assertEquals(search.text(), search(OffersOnce::new).text());
    }

    @Test void aLateSyncTakesACrashInsideItsHandler() {
        FaultSearch<Copier> search = search(SyncsLate::new);
        assertEquals(1, search.faults().size(), search::text);
        assertInstanceOf(Fault.CrashInside.class, search.faults().getFirst());
        FaultModel between = FaultModel.among(3).only(Failure.LOSS, Failure.CRASH);
        assertFalse(search.within(between).failed());
    }

    @Test void aRecoveryInTwoStepsTakesACrashBetweenThem() {
        FaultSearch<Copier> search = search(Rewrites::new).steps(200_000);
        assertEquals(List.of(Fault.Crash.class, Fault.CrashInside.class),
                search.faults().stream().map(Fault::getClass).toList(), search::text);
    }

    /** Node 0 sends a number every 10 ms. */
    static final class Counter extends Node<Integer> {
        final List<Integer> heard = new ArrayList<>();

        @Override protected void start() {
            if (id().index() == 0) receive(id(), 0);
        }

        @Override protected void receive(NodeId from, Integer number) {
            heard.add(number);
            if (id().index() > 0 || number == 3) return;
            broadcast(number);
            after(ms(10), number + 1);
        }
    }

    @Test void noMessageOvertakesOneThatAFifoLinkReleases() {
        var hold = new Fault.Hold(ms(0), ms(20), List.of(0), List.of(1), null);
        Run<Counter> run = cluster(2, Counter::new).fifo().latency(constant(ms(10))).fault(hold)
                .run();
        assertEquals(List.of(0, 1, 2), run.node(1).heard);
    }

    @Test void laterMessagesOvertakeTheFirstIfOnlyThatIsHeld() {
        var hold = new Fault.HoldFirst(ms(0), ms(25), List.of(0), List.of(1), null);
        Run<Counter> run = cluster(2, Counter::new).latency(constant(ms(10))).fault(hold).run();
        assertEquals(List.of(1, 0, 2), run.node(1).heard);
    }

    @Test void aLimitOnPatienceTakesAnOutageOfHours() {
        FaultSearch<Copier> search = search(GivesUp::new);
        assertTrue(search.run().trace().end() > Duration.ofHours(1).toNanos(), search::text);
        FaultModel brief = FaultModel.among(3).lastingAtMost(seconds(60));
        assertFalse(search(GivesUp::new).within(brief).failed());
    }

    @Test void whatItFindsIsAnOrdinaryRun() {
        FaultSearch<Copier> search = cluster(3, Copier::new).seed(5)
                .always("two offers are enough", nodes -> nodes.getFirst().savers.size() < 2
                        || nodes.getFirst().offers < 3)
                .searchFaults("done", nodes -> nodes.getFirst().isDone());
        Run<Copier> run = search.run();
        assertTrue(search.text().contains("“two offers are enough” no longer holds"), search::text);
        List<Fault> plan = FaultPlan.parse(FaultPlan.toJson(search.faults()));
        Trace again = cluster(3, Copier::new).seed(run.seed()).faults(plan).run().trace();
        assertEquals(run.events().getFirst(), again.events().getFirst());
        assertEquals(run.trace().ofKind(Kind.DELIVER),
                again.ofKind(Kind.DELIVER).subList(0, run.trace().ofKind(Kind.DELIVER).size()));
    }

    @Test void aProgramThatWaitsForEveryoneDoesNotSurviveADeath() {
        FaultModel model = FaultModel.among(3).crashing(List.of(1, 2)).surviving(1);
        FaultSearch<Copier> search = cluster(3, Copier::new)
                .searchFaults("done", nodes -> nodes.getFirst().isDone()).within(model);
        assertTrue(search.text().contains("crashed for good."), search::text);
        assertNull(search.faults().getLast().until());
        assertFalse(search.run().node(0).isDone());
    }

    @Test void theGoalIsGivenOnlyTheSurvivors() {
        FaultModel model = FaultModel.among(3).crashing(List.of(1, 2)).surviving(1);
        cluster(3, Copier::new).searchFaults("the others have the value",
                        nodes -> nodes.stream().skip(1).allMatch(one -> one.value() == 7))
                .within(model).steps(40_000).orThrow();
    }

    @Test void onlyNodesThatCanCrashDieHoweverManyMay() {
        FaultModel model = FaultModel.among(3).crashing(List.of(1, 2));
        assertThrows(IllegalArgumentException.class, () -> model.surviving(-1));
        cluster(3, Copier::new).searchFaults("n0 is left",
                        nodes -> nodes.stream().anyMatch(Copier::isSource))
                .within(model.surviving(9)).steps(10_000).orThrow();
    }

    @Test void aGoalThatIsNeverMetNeedsNoFault() {
        String text = cluster(2, Copier::new).searchFaults("never", _ -> false).text();
        assertTrue(text.contains("That takes no fault at all."), text);
    }

    @Test void aRunThatUsesUpItsEventsIsNotCalledLate() {
        String text = cluster(2, Busy::new).events(50).searchFaults("never", _ -> false).text();
        assertTrue(text.contains("used up its events"), text);
    }

    @Test void aClusterWithFaultsOfItsOwnIsRefused() {
        assertThrows(IllegalStateException.class,
                () -> cluster(3, Copier::new).crash(1, ms(5)).searchFaults("done", _ -> true));
    }

    @Test void aModelThatNamesAnUnknownNodeIsRefused() {
        FaultSearch<Copier> search = search(Copier::new).within(FaultModel.among(4));
        assertEquals("the fault model names node 3; there are 3, numbered from 0",
                assertThrows(IllegalArgumentException.class, search::failed).getMessage());
    }

    @Test @DisplayName("a chain, its script and the script's trace all give the same run")
    void scriptsRepeatTheirChains() {
        var chains = new Chains(1, Depth.of(30_000, 1_000_000), 2_000);
        Cluster<Copier> copiers = cluster(3, Copier::new);
        for (FaultSource chain = chains.next(); chain != null; chain = chains.next()) {
            Trace steered = simulate(chain), scripted = simulate(chain.script());
            assertEquals(behaviour(steered), behaviour(scripted), chain.script()::toString);
            if (chains.runs() % 10 > 0) continue;
            Run<Copier> run = copiers.seed(chain.seed()).faults(chain.script().faults()).run();
            assertEquals(run.digest(), copiers.seed(chain.seed()).replay(run.trace()).digest());
        }
    }

    @Test @DisplayName("also if a fault falls on the very instant of a message or a timer")
    void scriptsRepeatTheirChainsDespiteTies() {
        FaultModel model = FaultModel.among(3).surviving(1);
        for (Duration latency : List.of(ms(5), ms(1), Duration.ofNanos(100), Duration.ZERO)) {
            Settings settings = Settings.DEFAULT.withLatency(constant(latency));
            var chains = new Chains(3, Depth.of(40_000, 2_000_000), 0);
            for (FaultSource chain = chains.next(); chain != null; chain = chains.next()) {
                assertEquals(behaviour(simulate(chain, model, settings)),
                        behaviour(simulate(chain.script(), model, settings)),
                        chain.script()::toString);
            }
        }
    }

    /** Throws on one message of all that it ever gets, as if by a rare unseeded draw. */
    static final class Flaky extends Copier {
        private final transient AtomicInteger messages;

        Flaky(AtomicInteger messages) {
            this.messages = messages;
        }

        @Override protected void receive(NodeId from, Object message) {
            if (messages.incrementAndGet() == 100) throw new IllegalStateException("boom");
            super.receive(from, message);
        }
    }

    @Test void aFailureThatDoesNotRepeatIsStillAFailure() {
        var messages = new AtomicInteger();
        FaultSearch<Copier> search = search(() -> new Flaky(messages));
        assertTrue(search.text().contains("boom") && search.text().contains("did not repeat"),
                search::text);
        assertTrue(search.run().failed());
        assertThrows(Run.NodeFailure.class, search::orThrow);
    }

    @Test void noRunHasAFaultBeyondItsModelOrAfterItsHealing() {
        FaultModel model = FaultModel.among(List.of(0, 1)).crashing(List.of(1))
                .only(Failure.LOSS, Failure.CRASH).lastingAtMost(seconds(1));
        var chains = new Chains(2, Depth.of(20_000, 1_000_000), 2_000);
        for (FaultSource chain = chains.next(); chain != null; chain = chains.next()) {
            simulate(chain, model);
            for (Fault fault : chain.script().faults()) {
                boolean isAllowed = switch (fault) {
                    case Fault.Crash crash -> crash.node() == 1;
                    case Fault.Cut _, Fault.Drop _ -> !fault.nodes().contains(2);
                    default -> false;
                };
                assertTrue(isAllowed && fault.until().toNanos() < chain.healed(), fault::toString);
                assertTrue(fault.until().minus(fault.at()).toMillis() <= 1_000, fault::toString);
            }
        }
    }

    @Test @DisplayName("a trace whose text is deferred equals one whose text is not")
    void deferredText() {
        Settings settings = Settings.DEFAULT.withLoss(0.3).withDuplication(0.3)
                .withKeep(Settings.KEEP, false);
        for (long seed = 1; seed <= Depth.of(20, 500); seed++) {
            Simulation<Copier> eager = simulation(settings.withSeed(seed));
            Simulation<Copier> lazy = simulation(settings.withSeed(seed));
            new Controls(lazy).deferText();
            assertEquals(eager.run().trace(), lazy.run().trace());
        }
    }

    @Test @DisplayName("a message has the same type in the grader as in a submission's process")
    void typesFromText() {
        for (Object message : List.of(new Offer(1), new Saved(), Failure.LOSS, new Pinger.Plain(),
                "Offer", 7, ms(5), List.of(new Saved()), new TreeSet<>(Set.of(1)))) {
            assertEquals(MessageTypes.of(message), MessageTypes.ofText(Canon.text(message)));
        }
    }

    @Test @DisplayName("the explorer cannot tell if a claim holds while some node takes no part")
    void bystanders() {
        String text = explore(2, Pinger::new).with(1, Idler::new).always("fine", _ -> true).text();
        assertTrue(text.contains("“fine” not known"), text);
        assertTrue(text.contains("but n2 (Idler) never sends or gets a message"), text);
        assertFalse(explore(2, Pinger::new).always("fine", _ -> true).text().contains("but"));
    }

    static class Pinger extends Node<Object> {
        static final class Plain {
            int field;
        }

        @Override protected void start() {
            if (id().index() == 0) send(members().get(1), new Saved());
        }

        @Override protected void receive(NodeId from, Object message) {}
    }

    static final class Busy extends Pinger {
        @Override protected void receive(NodeId from, Object message) {
            send(from, message);
        }
    }

    static final class Idler extends Node<Object> {
        @Override protected void receive(NodeId from, Object message) {}
    }

    private static Simulation<Copier> simulation(Settings settings) {
        List<NodeId> ids = IntStream.range(0, 3).mapToObj(NodeId::of).toList();
        return Simulation.among(3, 3, settings, ids,
                Collections.<Supplier<Copier>>nCopies(3, Copier::new), () -> false);
    }

    private static Trace simulate(FaultSource faults) {
        return simulate(faults, FaultModel.among(3).surviving(1));
    }

    private static Trace simulate(FaultSource faults, FaultModel model) {
        return simulate(faults, model, Settings.DEFAULT);
    }

    private static Trace simulate(FaultSource faults, FaultModel model, Settings settings) {
        Simulation<Copier> simulation = simulation(faults.applyTo(settings, model));
        faults.attach(new Controls(simulation), model, _ -> false);
        return simulation.run().trace();
    }

    /** A chain's faults begin without an end, so their own events read differently. */
    private static List<String> behaviour(Trace trace) {
        return trace.events().stream().filter(e -> e.kind() != Kind.FAULT && e.kind() != Kind.CALM)
                .map(FaultSearchTest::words).toList();
    }

    private static String words(Event e) {
        return e.time() + " " + e.kind() + " " + e.node() + " " + e.payload();
    }
}
