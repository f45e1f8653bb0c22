package distsys.workbench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Lab;
import distsys.LoadResult;
import distsys.algo.glomers.Echoer;
import distsys.algo.glomers.Flood;
import distsys.judge.check.Verdict;
import distsys.judge.workload.Examination;
import distsys.judge.workload.InTheSimulator;
import distsys.judge.workload.LostValue;
import distsys.judge.workload.Options;
import distsys.judge.workload.SeedSweep;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Steps;
import distsys.trace.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeedSweepTest {

    private static final Options ECHO = Options.of("echo").withNodes(1).withRequests(2);

    static final class SendsOnce extends Node<SendsOnce.Msg> {
        sealed interface Msg {}
        record Add(int msgId, int element) implements Msg {}
        record Read(int msgId) implements Msg {}
        record Gossip(int element) implements Msg {}
        record AddOk(int inReplyTo) {}
        record ReadOk(int inReplyTo, List<Integer> value) {}

        private final Set<Integer> seen = new TreeSet<>();

        @Override protected void receive(NodeId from, Msg msg) {
            switch (msg) {
                case Add(int id, int element) -> {
                    log("<got> " + element);
                    seen.add(element);
                    peers().forEach(peer -> send(peer, new Gossip(element)));
                    send(from, new AddOk(id));
                }
                case Gossip(int element) -> seen.add(element);
                case Read(int id) -> send(from, new ReadOk(id, List.copyOf(seen)));
            }
        }
    }

    /** Counts steps where the kernel's instrumentation would. */
    static final class Spins extends Node<Spins.Generate> {
        record Generate(int msgId) {
            @Override public int msgId() {
                Steps.step();
                return msgId;
            }
        }

        @Override protected void receive(NodeId from, Generate msg) {
            while (true) Steps.step();
        }
    }

    /** Logs 60 MB, and then answers wrongly. */
    static final class Verbose extends Node<Verbose.Echo> {
        record Echo(int msgId, String echo) {}
        record EchoOk(int inReplyTo, String echo) {}

        @Override protected void receive(NodeId from, Echo msg) {
            String line = "x".repeat(2_000);
            for (int i = 0; i < 30_000; i++) log(line);
            send(from, new EchoOk(msg.msgId(), "wrong"));
        }
    }

    @Test void aLongTraceIsLimitedByItsSizeWithoutChangingTheRun() {
        Options once = ECHO.withRequests(1);
        var trace = InTheSimulator.run(once, Verbose::new, SeedSweep.LONG_TRACE).account().trace();
        assertTrue(trace.isCutOff());
        long beyond = trace.events().stream().mapToLong(e -> e.payload().length()).sum() - 40_000_000;
        assertTrue(beyond > 0 && beyond <= trace.events().getLast().payload().length(), "it ends with the event that passes the limit");
        assertEquals(InTheSimulator.run(once, Verbose::new, 0).account().trace().digest(), trace.digest());
    }

    @Test void anEndlessLoopFailsItsSeed() {
        String why = Lab.workload("unique-ids", Spins::new).seeds(1, 1).why();
        assertTrue(why.contains("in receive(Generate(msgId=1)): the handler took more than"), why);
    }

    private static Examination echo(Options options, boolean passes) {
        return InTheSimulator.run(options, () -> passes ? new Echoer() : new Flood());
    }

    @Test void findsTheLowestFailingSeedEvenIfAHigherOneFailsSooner() {
        var anotherFinished = new CompletableFuture<Void>();
        SeedSweep sweep = SeedSweep.of(ECHO.withSeed(7), Integer.MAX_VALUE, (o, _) -> {
            if (o.seed() == 7 && Runtime.getRuntime().availableProcessors() > 1) anotherFinished.join();
            return echo(o, false);
        }, () -> anotherFinished.complete(null));
        assertEquals(7, sweep.run().options().seed());
        assertTrue(sweep.repeats());
    }

    @Test void keepsAFailureThatDoesNotRepeat() {
        SeedSweep sweep = SeedSweep.of(ECHO, 3, (o, keep) -> echo(o, o.seed() < 3 || keep == SeedSweep.LONG_TRACE), () -> { });
        assertEquals(Verdict.FAIL, sweep.run().verdict());
        assertTrue(sweep.summary().contains("seed 3 was different, so it is not repeatable"), sweep.summary());
    }

    static final class Stalls extends Node<Stalls.Generate> {
        record Generate(int msgId) {}
        record GenerateOk(int inReplyTo, int id) {}

        private final int answers;

        Stalls(int answers) {
            this.answers = answers;
        }

        @Override protected void receive(NodeId from, Generate msg) {
            if (msg.msgId() <= answers) send(from, new GenerateOk(msg.msgId(), msg.msgId()));
        }
    }

    @Test void cannotTellWithASilentNodeOnAnySeedUnlessAFaultExplainsIt() {
        Options ids = Options.of("unique-ids").withNodes(1).withTime(Duration.ofSeconds(2));
        Examination run = SeedSweep.of(ids, 4, (o, _) -> InTheSimulator.run(o, () -> new Stalls(o.seed() < 3 ? 99 : 2)), () -> { }).run();
        assertEquals(Verdict.UNKNOWN, run.verdict());
        assertEquals(3, run.options().seed());
        assertTrue(run.why().startsWith("n0 (since "), run.why());
        Options kills = ids.withTime(Duration.ofSeconds(4)).withNemesis(List.of("kill"), Duration.ofSeconds(1));
        Examination killed = InTheSimulator.run(kills, () -> new Stalls(99));
        assertFalse(killed.history().operations().getLast().isOk());
        assertEquals(Verdict.PASS, killed.verdict(), killed.why());
    }

    @Test void sweepsInACell() {
        LoadResult result = Lab.workload("echo", Echoer::new).requests(2).seeds(4, 6);
        assertEquals(4, result.seed());
        assertTrue(result.text().contains("3 seeds passed (4 to 6)"), result.text());
    }

    @Test void thePageShowsWhereAValueWasLost(@TempDir Path store) throws Exception {
        Options options = Options.of("g-set").withNodes(2).withRate(20).withTime(Duration.ofSeconds(2));
        Examination killed = InTheSimulator.run(options.withNemesis(List.of("kill"), Duration.ofSeconds(1)), SendsOnce::new);
        assertEquals("ReadOk", LostValue.in(killed).getFirst().evidence().orElseThrow().event().type());
        Examination run = InTheSimulator.run(options.withNemesis(List.of("partition"), Duration.ofSeconds(1)), SendsOnce::new);
        LostValue lost = LostValue.in(run).getFirst();
        LostValue.Evidence evidence = lost.evidence().orElseThrow();
        assertEquals(Kind.DROP, evidence.event().kind());
        assertEquals("Gossip(element=" + lost.add().input() + ")", evidence.event().payload());
        RunFolder folder = RunFolder.create(store, "g-set");
        folder.writeSimulated(run, "SendsOnce", "");
        String page = Files.readString(folder.page());
        assertTrue(page.contains(evidence.caption()) && page.contains("&lt;got"));
        assertFalse(page.contains("<got>"));
        assertTrue(page.contains(LostValue.in(run).size() + " values ended up missing"));
        assertTrue(page.contains("The verdict says " + run.why().split(" ")[1] + " because"), run.why());
        assertTrue(Files.readString(folder.logs().resolve(evidence.event().from() + ".log")).contains("<got> " + lost.add().input()));
    }
}
