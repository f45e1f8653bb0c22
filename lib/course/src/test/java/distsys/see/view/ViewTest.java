package distsys.see.view;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.ClusterView;
import distsys.Depth;
import distsys.Lab;
import distsys.Run;
import distsys.Views;
import distsys.algo.commit.TwoPhase;
import distsys.algo.paxos.Decree;
import distsys.algo.raft.Raft;
import distsys.algo.raft.Role;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.DecodedHtml;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import distsys.trace.TraceDetails;
import distsys.trace.TraceDetails.Loss;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class ViewTest {

    private static final Map<String, ClusterView> VIEWS = ViewPages.all();

    private static void says(ClusterView view, String... sentences) {
        for (String sentence : sentences) assertTrue(view.text().contains(sentence), sentence + " is not in " + view.text());
    }

    private static String refusal(Executable description) {
        return assertThrows(IllegalArgumentException.class, description).getMessage();
    }

    @Test void theDiagramTellsOneRequest() {
        says(VIEWS.get("raft-write"), "1. Ann sent “put x=2” to n2.", "The one to n1 was lost because n1 was down.",
                "3. n0, n3 and n4 replied “ok” to n2.", "n1: crashed, n2: leader");
        says(VIEWS.get("paxos"), "B sent “accept value A” to A and C.", "B decided.");
        says(VIEWS.get("commit-crash"), "3. shop crashed.", "5. shop restarted.", "bankA: aborted");
        says(VIEWS.get("gfs"), "4. The record travels from replica to replica.", "6. The primary chooses offset 0");
    }

    @Test void withoutADescriptionStatesAreGuessed() {
        says(VIEWS.get("raft-guessed"), "1. n1 crashed.", "n2 timed out, became candidate and sent “RequestVote”", "n2 became leader.");
        says(VIEWS.get("explored"), "shop: finished = false, bankA: finished = true", "✗ bankA timed out", "violates “all or nothing”");
    }

    @Test void aMisspellingGetsOneSentence() {
        ClusterView view = ViewPages.raft().view();
        assertEquals("no node has a field \"rloe\"; did you mean \"role\"?", refusal(() -> view.colour("rloe")));
        assertTrue(refusal(() -> view.label("RequestVot", "vote")).endsWith("did you mean \"RequestVote\"?"));
        assertTrue(refusal(() -> view.label("RequestVote", "{trem}")).endsWith("did you mean \"term\"?"));
        assertTrue(refusal(() -> view.tiers("Ann", "Rafft")).endsWith("did you mean \"Raft\"?"));
        assertTrue(refusal(() -> view.log("role")).contains("is not a list"));
        assertTrue(refusal(() -> view.badge("term {currentTerm")).contains("cannot be read"));
    }

    @Test void aBrokenClaimIsNamedWithoutTheHandlersRawText() {
        says(cluster(3, Raft::new).always("no leader", nodes -> nodes.stream().noneMatch(n -> n.role() == Role.LEADER)).run(ms(900)).view(),
                "ended the run: “no leader”");
    }

    @Test void aDescriptionSurvivesARunWithoutItsMessages() {
        says(cluster(3, Raft::new).run(ms(1)).view(Views.RAFT).request("AppendEntries"), "This run has no such “AppendEntries” message.");
    }

    static final class Unsynced extends Node<Object> {
        @Override protected void start() {
            if (now().isZero()) after(ms(1), "write");
        }

        @Override protected void receive(NodeId from, Object msg) {
            disk().write("promise", 7);
        }
    }

    @Test void aCrashErasesUnsyncedKeysFromTheCard() {
        Playback run = playback(cluster(1, Unsynced::new).crash(0, ms(5), ms(9)).run(ms(20)));
        List<Kind> withKey = run.steps.stream()
                .filter(step -> step.after != null && step.after.rows().stream().anyMatch(Face.Line::isUnsynced))
                .map(step -> step.event.kind()).toList();
        assertEquals(List.of(Kind.FIRE), withKey);
    }

    /** Node 0 does what the test says at its start and at each of its ticks. */
    static final class Scripted extends Node<Object> {
        record Tick() {}

        record Entry(int term, String command) {}

        final List<Object> list = new ArrayList<>();
        private final transient ObjIntConsumer<Scripted> script;
        private transient int ticks;

        Scripted(ObjIntConsumer<Scripted> script) {
            this.script = script;
        }

        void tell(Object message) {
            send(anyPeer(), message);
        }

        @Override protected void start() {
            if (id().index() == 0) receive(id(), new Tick());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Tick)) return;
            script.accept(this, ticks++);
            after(ms(10), new Tick());
            after(ms(10), new Tick());
        }
    }

    private static Run<Scripted> scripted(int millis, ObjIntConsumer<Scripted> script) {
        return cluster(2, () -> new Scripted(script)).run(ms(millis));
    }

    private static Playback playback(Run<?> run) {
        return new Playback(run.trace(), Description.NONE, Extras.NONE, 0, run.events().size());
    }

    @Test void aTimerThatIsSetTwiceInOneHandlerHasOneRing() {
        assertEquals(4, playback(scripted(35, (_, _) -> { })).timers.size());
    }

    @Test void aBurstFromOneHandlerStaysWithinTheDiagramsLimits() {
        ClusterView view = scripted(9, (node, _) -> IntStream.range(0, 1_000).forEach(node::tell)).view();
        says(view, "12. n0 sent", "Other messages are not shown.");
        assertFalse(view.text().contains("13. n0"), view.text());
    }

    @Test void onlyAnEntryThatIsThereFromTheStartIsAPlaceholder() {
        Playback run = playback(scripted(35, (node, tick) -> {
            if (tick > 0) node.list.add(new Scripted.Entry(0, "c" + tick));
        }));
        assertEquals(3, run.facesAfter(run.steps.getLast()).get(run.members.all.getFirst()).log().total());
    }

    @Test void aListThatIsNamedAsARowIsNotAlsoDrawnAsALog() {
        Run<Scripted> run = scripted(35, (node, tick) -> node.list.add(tick));
        var none = Description.NONE;
        var cards = new Description.Cards(null, null, null, List.of(new Description.Row("list", Template.exactly("", "list"))));
        var described = new Description(null, null, cards, none.messages(), none.places(), none.focus(), none.marks());
        Playback played = new Playback(run.trace(), described, Extras.NONE, 0, run.events().size());
        assertNull(played.facesAfter(played.steps.getLast()).get(played.members.all.getFirst()).log());
    }

    @Test void aSketchNumbersItsArrowsInTheOrderGiven() {
        var sketch = Lab.sketch("A read", "Ann", "s1 s2").role("s1 s2", "server").holds("s1", "rows a to m");
        assertTrue(sketch.text().contains("s1: server, s2: server"), sketch.text());
        for (int i = 1; i <= 11; i++) sketch = sketch.arrow("Ann", "s" + (1 + i % 2), "m" + i, "Step " + i + ".");
        for (int i = 1; i <= 11; i++) assertTrue(sketch.text().contains(i + ". Step " + i + "."), sketch.text());
        String alike = Lab.sketch("A", "s1 s2", "Ann").arrow("s1", "Ann", "ok", "First.").arrow("s2", "Ann", "ok", "Second.").text();
        assertTrue(alike.contains("1. First. 2. Second."), alike);
        String lost = Lab.sketch("A", "Ann", "s1").arrow("Ann", "s1", "get", "First.").lostArrow("s1", "Ann", "ok", "Second.")
                .arrow("Ann", "s1", "get", "Third.").text();
        assertTrue(lost.contains("1. First. 2. Second. The message was lost. 3. Third."), lost);
        for (String text : new String[] {"x | y", "{x}", null}) {
            assertTrue(refusal(() -> Lab.sketch("A", "Ann", "s1").arrow("Ann", "s1", "get", text)).endsWith("vertical bar, not " + text));
        }
        assertEquals("the sketch has no box \"s3\"; it has Ann, s1",
                refusal(() -> Lab.sketch("A", "Ann", "s1").arrow("Ann", "s3", "", "")));
    }

    @Test void aSketchsDescriptionIncludesItsCallouts() {
        String text = Lab.sketch("A read", "Ann", "s1").arrow("Ann", "s1", "get", "Ann asks.")
                .mark("get", "Not via the master").violation("Ann", "Stale read").text();
        assertTrue(text.contains("At get: “Not via the master”. At Ann: “Stale read”."), text);
    }

    /** Every node greets all the others once. */
    static final class Greeter extends Node<String> {
        @Override protected void start() {
            broadcast("hello");
        }

        @Override protected void receive(NodeId from, String message) {
            log("greeted");
        }
    }

    @Test void messagesLostAtOneReceiverAreNotBlamedOnTheirSenders() {
        says(cluster(3, Greeter::new).latency(Lab.constant(ms(5))).crash(0, ms(1)).run().view(), "Those to n0 were lost");
    }

    @Test void aQueueIsNotDrawnAsALog() {
        Playback run = playback(scripted(45, (node, tick) -> {
            if (tick == 4) node.list.removeFirst();
            else if (tick > 0) node.list.add(tick);
        }));
        assertNull(run.facesAfter(run.steps.getLast()).get(run.members.all.getFirst()).log());
    }

    @Test void theFirstCopyToArriveIsNoRepeat() {
        Run<Scripted> run = cluster(2, () -> new Scripted((node, _) -> node.tell("hello"))).seed(1).duplication(0.9).crash(1, ms(1), ms(5))
                .run(ms(10).minusNanos(1));
        says(run.view(), "lost because n1 was down. A duplicate arrived.");
        assertTrue(playback(run).steps.stream().noneMatch(step -> step.sentence.contains("again")));
    }

    @Test void aMarkDoesNotEraseAViolation() {
        Predicate<Event> arrival = e -> e.kind() == Kind.DELIVER;
        says(scripted(50, (node, tick) -> node.tell(tick)).view().violation(arrival, "Bad.").mark(arrival, "Note."), "✗", "Bad. Note.");
    }

    @Test void theLibrarysDescriptionsSurviveRandomFaults() {
        for (int seed = 1; seed <= Depth.of(8, 30); seed++) {
            says(cluster(3, Decree::new).seed(seed).loss(0.3).crashesInside().randomFaults(ms(200)).run(ms(200)).view(Views.PAXOS), "n0");
        }
    }

    @Test @Tag("slow") void everyOutputFitsAndRepeats() {
        Map<String, ClusterView> again = ViewPages.all();
        VIEWS.forEach((name, view) -> {
            int bytes = (view.page() + view.text()).getBytes(StandardCharsets.UTF_8).length + view.png().length * 4 / 3;
            assertTrue(bytes < 200_000, name + " has " + bytes + " bytes");
            assertEquals(view.page(), again.get(name).page(), name);
        });
        says(VIEWS.get("long"), "between(from, to) chooses others");
    }

    @Test void beyondItsLimitsItIsOneSentence() {
        ClusterView crowd = ViewPages.chatter(101, 500).view();
        assertEquals("A cluster view has room for 100 nodes, and this run has 101; use fewer nodes.", crowd.text());
        assertNull(crowd.png());
        assertTrue(ViewPages.sale().view().between(seconds(5), seconds(6)).text().startsWith("Nothing happened in this part"));
    }

    @Test void hostileTextStaysText() {
        String html = ViewPages.hostile().html();
        DecodedHtml.of(html).assertNowhere("<img src=x");
        DecodedHtml.of(html).assertNowhere("<script>window");
        assertTrue(html.contains("&lt;img src=x"));
    }

    @Test void aSavedTraceKeepsItsDetailsAndOpensWithoutThem() {
        Trace trace = ViewPages.raft().trace(), saved = Trace.parse(trace.toText());
        assertEquals(view(trace).page(), view(saved).page());
        TraceDetails details = TraceDetails.of(saved);
        assertEquals("Raft", details.className(saved.nodes().getFirst()).orElseThrow());
        for (Event drop : saved.ofKind(Kind.DROP)) assertEquals(Loss.DOWN, details.reason(drop).orElseThrow());
        for (Event set : saved.ofKind(Kind.SET)) assertTrue(details.deadline(set).orElseThrow() >= set.time());
        var older = new Trace(TraceDetails.without(trace.settings()), trace.nodes(), trace.events(), trace.changes(), trace.digest(),
                trace.total());
        says(view(older), "n2 became leader.");
    }

    /** Whatever goes wrong in a run, and wherever the view begins, time only advances, and every message is shown once. */
    @Test void filmsOfRandomRunsAreWhole() throws IOException {
        for (int seed = 1; seed <= Depth.of(8, 30); seed++) {
            var random = new Random(seed);
            int nodes = 2 + random.nextInt(13), from = random.nextInt(200);
            Run<?> run = (seed % 2 == 0 ? cluster(nodes, Raft::new) : cluster(nodes, TwoPhase::new)).seed(seed).loss(random.nextDouble(0.3))
                    .crash(random.nextInt(nodes), ms(random.nextInt(300)), ms(400)).partition(ms(from), ms(450), 0).run(ms(600));
            JsonNode film = new ObjectMapper().readTree(new View(run.trace(), Description.NONE).film());
            for (int column : List.of(0, 1)) film.get("steps").get(column).forEach(step -> assertTrue(step.asLong() >= 0));
            long sent = run.trace().ofKind(Kind.SEND).stream().filter(e -> !e.from().equals(e.to())).count();
            assertEquals(sent, film.get("flights").path(0).size(), "seed " + seed);
            assertFalse(run.view().between(ms(from), ms(500)).html().isEmpty());
        }
    }
}
