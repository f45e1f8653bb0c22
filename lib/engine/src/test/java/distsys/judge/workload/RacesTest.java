package distsys.judge.workload;

import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Lab;
import distsys.LoadResult;
import distsys.LoadTest;
import distsys.judge.check.Verdict;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.maelstrom.Nemesis;
import distsys.run.program.Launch;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Races between nodes")
class RacesTest {

    sealed interface Msg {}
    record Generate(int msgId) implements Msg {}
    record ReadOk(int inReplyTo, int value) implements Msg {}
    record WriteOk(int inReplyTo) implements Msg {}
    record CasOk(int inReplyTo) implements Msg {}
    record Error(int inReplyTo, int code, String text) implements Msg {}
    record Release() implements Msg {}

    record Read(int msgId, String key) {}
    record Write(int msgId, String key, int value) {}
    record Cas(int msgId, String key, int from, int to, boolean createIfNotExists) {}
    record GenerateOk(int inReplyTo, int id) {}

    /** Takes the next number from lin-kv with a read and a write, between which another node can take the same. */
    static class Tickets extends Node<Msg> {
        static final int TICKET = 1, LOCK = 2;

        final NodeId store = service("lin-kv");
        private NodeId client;
        private int request, ticket;

        @Override protected void receive(NodeId from, Msg msg) {
            switch (msg) {
                case Generate generate -> {
                    client = from;
                    request = generate.msgId();
                    begin();
                }
                case ReadOk read -> take(read.value());
                case Error _ -> take(0);
                case WriteOk _ -> send(client, new GenerateOk(request, ticket));
                default -> { }
            }
        }

        void begin() {
            send(store, new Read(TICKET, "next"));
        }

        private void take(int next) {
            ticket = next;
            send(store, new Write(TICKET, "next", next + 1));
        }
    }

    /** The same under a lock, which it tries again immediately, and releases with a timer. This is correct. */
    static final class LockedTickets extends Tickets {
        @Override protected void receive(NodeId from, Msg msg) {
            switch (msg) {
                case Error error when error.inReplyTo() == LOCK -> begin();
                case CasOk _ -> super.begin();
                case WriteOk written when written.inReplyTo() == TICKET -> after(ms(5), new Release());
                case Release _ -> send(store, new Write(LOCK, "lock", 0));
                default -> super.receive(from, msg);
            }
        }

        @Override void begin() {
            send(store, new Cas(LOCK, "lock", 0, 1, true));
        }
    }

    private static final Options IDS = Options.of("unique-ids").withNodes(3).withRate(200).withTime(ms(300));

    private static LoadTest ids(Supplier<Node<?>> node) {
        return Lab.workload("unique-ids", node).nodes(3).rate(200).time(ms(300));
    }

    @Test @DisplayName("a sweep and a single run both find a lost update, with default options")
    void sweepFindsALostUpdate() {
        LoadResult found = ids(Tickets::new).seeds(1, 3);
        assertTrue(found.why().contains("was given out twice"), found.why());
        assertTrue(found.text().contains("To repeat it: .seed(" + found.seed() + ").run()"), found.text());
        assertEquals(found.digest(), ids(Tickets::new).seed(found.seed()).run().digest());
    }

    @Test @DisplayName("a sweep keeps a latency of 0 that it is given, and then gives the same runs as single runs")
    void givenLatency() {
        LoadResult swept = ids(Tickets::new).latency(ms(0)).seeds(1, 3);
        assertTrue(!swept.isValid() && swept.text().contains("no two requests overlapped"), swept.text());
        assertEquals(ids(Tickets::new).latency(ms(0)).run().digest(), swept.digest());
    }

    @Test @DisplayName("the empty history of a run that failed at once passes no check")
    void emptyHistory() {
        class Unready extends Node<Msg> {
            @Override protected void start() {
                throw new IllegalStateException("not today");
            }

            @Override protected void receive(NodeId from, Msg msg) {}
        }
        assertFalse(Lab.check(ids(Unready::new).run().history(), Lab.linearizable(Lab.register())).passes());
    }

    @Test @DisplayName("a sweep without a verdict gets no cross")
    void undecidedSweep() {
        String text = ids(Tickets::new).requests(1).seeds(1, 2).text();
        assertTrue(text.contains("?      seeds") && !text.contains("✗"), text);
    }

    static class EmptyStore extends Node<EmptyStore.Cas> {
        static final int NO_SUCH_KEY = 20;

        record Cas(int msgId, int key) {}

        @Override protected void receive(NodeId from, Cas cas) {
            send(from, new Error(cas.msgId(), NO_SUCH_KEY, "no such key"));
        }
    }

    @Test @DisplayName("requests that may all have been refused correctly get no cross")
    void undecidedRequests() {
        String text = Lab.workload("lin-kv", EmptyStore::new).mix(0).requests(1).seed(2).run().text();
        assertTrue(text.contains("?      requests") && !text.contains("✗"), text);
    }

    @Test @DisplayName("a run in which no requests overlap has no verdict, and says what to change")
    void caveat() {
        LoadResult instant = ids(Tickets::new).latency(ms(0)).run();
        assertTrue(instant.verdict().equals("unknown") && instant.text().contains("Messages took no time; try latency(ms(1))."),
                instant.text());
        Options delayed = IDS.withLatency(ms(1), "constant");
        assertTrue(caveat(delayed.withConcurrency(1), Tickets::new).endsWith("try a higher --concurrency."));
        assertTrue(caveat(delayed.withRate(2).withTime(seconds(3)).withRequests(2), Tickets::new).endsWith("Try a higher --rate."));
        assertEquals("", caveat(delayed, LockedTickets::new));
        assertEquals("", caveat(IDS, WrongNodes.IdsThatForget::new), "it sends nothing to nodes or services");
    }

    @Test @DisplayName("at a rate so low that no requests overlap, the later ones come in pairs and show the race")
    void pairs() {
        for (int seed = 1; seed <= 10; seed++) {
            Options slow = IDS.withLatency(ms(1), "constant").withRate(2).withTime(seconds(10)).withSeed(seed);
            assertEquals(Verdict.FAIL, InTheSimulator.run(slow, Tickets::new).verdict());
            assertEquals(Verdict.PASS, InTheSimulator.run(slow, LockedTickets::new).verdict());
        }
    }

    @Test @DisplayName("the default rate shows the race too, even if a few requests overlap by chance")
    void pairsByDefault() {
        for (int seed = 1; seed <= 20; seed++) {
            LoadResult result = Lab.workload("unique-ids", Tickets::new).seed(seed).run();
            assertTrue(result.why().contains("was given out twice"), result::text);
        }
    }

    @Test @DisplayName("a kill at the very start or end tests nothing")
    void killAtOnce() {
        Options brief = IDS.withLatency(ms(1), "constant").withTime(ms(300))
                .withNemesis(List.of("kill"), seconds(100), Nemesis.Rhythm.RANDOM);
        Examination run = InTheSimulator.run(brief.withNodes(5), Counting::new);
        assertTrue(run.verdict() == Verdict.UNKNOWN && run.why().contains("where that can do no harm"), run.why());
        LoadResult late = Lab.workload("unique-ids", Counting::new).time(seconds(2)).nemesis(seconds(1), "kill").run();
        assertTrue(late.why().contains("where that can do no harm"), late::text);
        assertThrows(IllegalStateException.class, () -> ids(Counting::new).nemesis(ms(9), "kill").nemesis(ms(9), "pause"));
    }

    @Test @DisplayName("a node without a client has no final read, so its state is not known")
    void nodeWithoutAClient() {
        Options few = Options.of("broadcast").withNodes(2).withConcurrency(1).withTime(seconds(2));
        Examination run = InTheSimulator.run(few, WrongNodes.TellsOnce::new);
        assertTrue(run.verdict() == Verdict.UNKNOWN && run.why().contains("only 1 of the 2 nodes had a client"), run.why());
    }

    @Test @DisplayName("a read that finds no key is an answer, so a store that forgets its keys is caught")
    void forgottenKey() {
        LoadResult result = Lab.workload("lin-kv", Amnesiac::new).nodes(1).run();
        assertTrue(result.why().contains("is not linearizable"), result::text);
    }

    /** Acknowledges every write, and stores nothing. */
    static final class Amnesiac extends Node<Amnesiac.Request> {
        sealed interface Request {}
        record Read(int msgId) implements Request {}
        record Write(int msgId) implements Request {}
        record Cas(int msgId) implements Request {}

        @Override protected void receive(NodeId from, Request request) {
            send(from, switch (request) {
                case Write(int id) -> new WriteOk(id);
                case Read(int id) -> new Error(id, 20, "no such key");
                case Cas(int id) -> new Error(id, 20, "no such key");
            });
        }
    }

    /** Forgets its count in a crash. */
    static final class Counting extends Node<Generate> {
        private int count;

        @Override protected void receive(NodeId from, Generate request) {
            send(from, new GenerateOk(request.msgId(), 1_000_000 * id().index() + count++));
        }
    }

    @Test @DisplayName("the final reads, which begin together, do not count as an overlap")
    void finalReads() {
        Options broadcast = Options.of("broadcast").withNodes(2).withTime(seconds(2));
        assertTrue(caveat(broadcast.withLatency(ms(0), "constant"), WrongNodes.TellsOnce::new).endsWith("try --latency 1."));
        assertEquals("", caveat(broadcast, WrongNodes.TellsOnce::new), "it responds before it sends");
    }

    private static String caveat(Options options, Supplier<Node<?>> node) {
        Examination run = InTheSimulator.run(options, node);
        assertTrue(run.isSound(), run.why());
        return run.verdict() == Verdict.PASS ? "" : run.why();
    }

    @Test @DisplayName("a sweep does not say that no requests overlapped if they did on some seed")
    void overlapOnAnotherSeed() {
        Options busy = IDS.simulated(), calm = busy.withConcurrency(1);
        SeedSweep sweep = SeedSweep.of(busy, 2, (o, _) -> InTheSimulator.run(o.seed() == 1 ? calm : o, LockedTickets::new), () -> { });
        assertEquals(2, sweep.run().options().seed());
        assertEquals(Verdict.PASS, sweep.run().verdict());
        SeedSweep never = SeedSweep.of(calm, 2, (o, _) -> InTheSimulator.run(o, LockedTickets::new), () -> { });
        assertEquals(Verdict.UNKNOWN, never.run().verdict());
    }

    @Test @DisplayName("a spin lock passes a sweep, and has no verdict where messages take no time")
    void spinLock() {
        LoadResult swept = ids(LockedTickets::new).seeds(1, 3);
        assertTrue(swept.isValid(), swept.why());
        Examination stalled = InTheSimulator.run(IDS, Msg.class, 2_000, false, LockedTickets::new, outcome -> outcome);
        assertEquals(Verdict.UNKNOWN, stalled.verdict());
        assertTrue(stalled.why().contains("within one instant") && stalled.why().endsWith("try --latency 1"), stalled.why());
        Examination endless = InTheSimulator.run(IDS.simulated(), Msg.class, 200, false, LockedTickets::new, outcome -> outcome);
        assertEquals(Verdict.FAIL, endless.verdict());
        assertFalse(endless.why().contains("instant"), endless.why());
    }

    /** Forwards every message to all peers. */
    static final class Flooder extends Node<Msg> {
        @Override protected void receive(NodeId from, Msg msg) {
            broadcast(new Release());
        }
    }

    @ParameterizedTest(name = "{0} ms") @ValueSource(ints = {0, 1})
    @DisplayName("a flood that multiplies is not valid, although most of its events fall within the last instant")
    void exponentialFlood(int latency) {
        Options options = IDS.withNodes(5).withRequests(1).withLatency(ms(latency), "constant");
        Examination flood = InTheSimulator.run(options, Msg.class, 5_000, false, Flooder::new, outcome -> outcome);
        assertEquals(Verdict.FAIL, flood.verdict(), flood.why());
        assertTrue(flood.why().endsWith("do the nodes flood each other?"), flood.why());
    }

    /** Gives these responses to its first requests, ignores a request for each null, and then stalls the clock. */
    private static Examination stallsAfter(Options options, IntFunction<?>... responses) {
        Supplier<Node<?>> node = () -> new Node<Msg>() {
            int requests;

            @Override protected void receive(NodeId from, Msg msg) {
                if (!(msg instanceof Generate request) || requests == responses.length) send(id(), new Release());
                else if (responses[requests++] != null) send(from, responses[requests - 1].apply(request.msgId()));
            }
        };
        return InTheSimulator.run(options.withNodes(1), Msg.class, 2_000, false, node, outcome -> outcome);
    }

    @Test @DisplayName("a violation before the clock stalls still counts, and is shown first")
    void violationBeforeAStall() {
        Examination duplicates = stallsAfter(IDS, request -> new GenerateOk(request, 7), request -> new GenerateOk(request, 7));
        assertEquals(Verdict.FAIL, duplicates.verdict());
        assertTrue(duplicates.why().contains("was given out twice"), duplicates.why());
        assertEquals(List.of(duplicates.account().failure()), duplicates.otherTroubles());
        assertEquals(false, ((Map<?, ?>) duplicates.results().get("workload")).get("valid?"));
        Examination illegal = stallsAfter(IDS, WriteOk::new);
        assertEquals(Verdict.FAIL, illegal.verdict());
        assertTrue(illegal.why().contains("what the protocol does not allow"), illegal.why());
        Examination silent = stallsAfter(IDS.withTime(seconds(60)), null, null, null, null);
        assertEquals(Verdict.FAIL, silent.verdict());
        assertTrue(silent.why().contains("has not said a word"), silent.why());
    }

    @Test @DisplayName("requests that a stalled clock leaves unanswered do not count, and real time is not suggested")
    void unansweredAfterAStall() {
        Examination stalled = stallsAfter(IDS.withAvailability(1));
        assertEquals(Verdict.UNKNOWN, stalled.verdict());
        assertTrue(stalled.why().contains("within one instant"), stalled.why());
        assertEquals(List.of(), stalled.otherTroubles());
        assertFalse(stalled.needsRealTime());
    }

    private static Examination program(Options options, String code) {
        String node = Path.of("src/test/resources/nodes/stepped.py").toAbsolutePath().toString();
        var launch = new Launch("node", List.of("python3", "-S", node, code), Map.of("PATH", System.getenv("PATH")));
        return InTheSimulator.run(options, launch, 0);
    }

    @Test @Tag("slow") @DisplayName("so has a program that retries immediately, whereas one that sends too much in one step is not valid")
    void programs() {
        Options echo = Options.of("echo").withNodes(1).withRequests(1).withLatency(ms(0), "constant");
        Examination retries = program(echo, "if kind in ('echo', 'error'): kind = send(me, 'lin-kv', type='read', key=0)");
        assertEquals(Verdict.UNKNOWN, retries.verdict());
        assertTrue(retries.why().startsWith("n0 floods the network within one instant"), retries.why());
        Examination burst = program(echo, "if kind == 'echo': [send(me, me) for _ in range(10_000)]");
        assertEquals(Verdict.FAIL, burst.verdict());
        assertTrue(burst.why().startsWith("n0 floods the network: 10000 messages"), burst.why());
    }
}
