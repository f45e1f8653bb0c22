package distsys.see.touch;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.explore;
import static distsys.Lab.grade;
import static distsys.Lab.knob;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static distsys.Lab.predict;
import static distsys.Lab.reveal;
import static distsys.Lab.seconds;
import static distsys.see.touch.Asked.change;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import distsys.Exploration;
import distsys.Run;
import distsys.algo.clock.LogicalClock;
import distsys.algo.commit.Party;
import distsys.algo.commit.TwoPhase;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Digest;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Outputs that ask their engine")
class TouchTest {

    /** A bank that aborts when it hears nothing. */
    public static class Fearful extends TwoPhase {
        @Override protected void late() {
            if (isPrepared()) finish(false);
            else super.late();
        }
    }

    /** A coordinator that announces its decision before it writes it down. */
    public static class TellsFirst extends TwoPhase {
        @Override protected void decide(boolean commit) {
            tell(new Decision(commit));
            finish(commit);
        }
    }

    /** Node 0 asks until it is answered, which takes a draw. */
    public static class Nagger extends Node<String> {
        int drawn;

        @Override protected void start() {
            if (id().index() == 0) receive(id(), "again");
        }

        @Override protected void receive(NodeId from, String message) {
            switch (message) {
                case "again" -> {
                    send(members().get(1), "ask");
                    after(ms(50), "again");
                }
                case "ask" -> {
                    drawn = 1 + random().nextInt(3);
                    send(from, "answer");
                }
                default -> cancel("again");
            }
        }
    }

    /** Ignores the stamps of messages. */
    public static class Deaf implements LogicalClock {
        long time;

        @Override public long tick() {
            return ++time;
        }

        @Override public long receive(long stamp) {
            return ++time;
        }
    }

    private static final String LOSE_DECISION = change("lose", "Decision", 0, 2, null);

    private static boolean isAtomic(List<? extends Party> nodes) {
        return nodes.stream().map(Party::finished).filter(Objects::nonNull).distinct().count() < 2;
    }

    private static Run<Fearful> sale() {
        return cluster(3, Fearful::new).names("shop", "bankA", "bankB").latency(constant(ms(5))).run(ms(300));
    }

    private static String digest(JsonNode answer) {
        return answer.get("trace").asText().lines().filter(line -> line.startsWith("# digest: ")).findFirst().orElseThrow().substring(10);
    }

    @Test void labelsFollowAChangeAndKeepTheRealTypes() {
        var plain = cluster(3, TwoPhase::new).run(ms(300)).touch();
        var touch = plain.label("Decision", "all {commit?commit:abort}").label("Decision", "unused");
        assertTrue(plain.svg().contains(">Decision(true)<") && touch.svg().contains(">all commit<"));
        assertFalse(touch.hide("Decision").svg().contains("all commit"));
        var changed = Asked.of(touch).after(Asked.change("lose", "Vote", 1, 0, null));
        assertTrue(changed.path("labels").toString().contains("[\"Decision(commit=false)\",\"all abort\"]"), changed.toString());
        assertThrows(IllegalArgumentException.class, () -> plain.label("Decision", "{comit}"));
    }

    @Test @DisplayName("a lost decision breaks the check, and the answer says what differs")
    void lost() {
        Asked asked = Asked.of(sale().touch().check("atomic", r -> isAtomic(r.nodes())).measure("lost", Run::lost));
        assertEquals("[[\"atomic\",true]]", asked.hello().at("/run/claims").toString());
        assertTrue(asked.hello().at("/run/fates").asText().matches("s+"));
        JsonNode lost = asked.after(LOSE_DECISION);
        assertEquals("[[\"atomic\",false]]", lost.get("claims").toString());
        assertEquals("[[\"lost\",\"0\",\"1\",true],[\"bankB: finished\",\"true\",\"false\",true]]", lost.get("rows").toString());
    }

    @Test @DisplayName("a changed run keeps its faults, wherever the events of the earlier run lie between")
    void faults() {
        var touch = cluster(3, Fearful::new).latency(constant(ms(5))).crash(2, ms(250)).run(ms(300)).touch();
        for (String type : new String[] {"Prepare", "Decision"}) {
            String faults = Asked.of(touch).after(change("lose", type, 0, 1, null)).get("faults").asText();
            assertTrue(faults.matches("\\[\\[\\[\\d+,-1,\"crashed\".*n2 crashes.*"), faults);
        }
    }

    @Test @DisplayName("the line of Java makes the run that is shown")
    void java() {
        JsonNode shown = Asked.of(sale().touch()).after(change("duplicate", "Prepare", 0, 1, 2L), change("delay", "Vote", 2, 0, 7L),
                change("crashAfter", "Decision", 0, 1, 30L), "{'kind': 'pause', 'node': 1, 'at': 1500000, 'lasts': 1000000}");
        assertEquals(".duplicating(8, ms(2)).delaying(18, ms(7)).crashingAfter(29, ms(30)).pausing(\"bankA\", micros(1500), micros(2500))"
                + ".touch()", shown.get("java").asText());
        assertEquals(sale().duplicating(8, ms(2)).delaying(18, ms(7)).crashingAfter(29, ms(30)).pausing("bankA", micros(1500), micros(2500))
                .digest(), digest(shown));
    }

    @Test @DisplayName("the output is the ordinary diagram with no further script, and the same each time")
    void still() {
        String html = sale().touch().html();
        assertEquals(sale().spaceTime().withArguments().html(), html.replaceAll("</?distsys-live[^>]*>", ""));
        assertEquals(html, sale().touch().html());
        assertTrue(new Asked("touch-of-yesterday").hello().get("unknown").asBoolean());
    }

    @Test @DisplayName("a check that throws is not judged, and a message that is never sent changes nothing")
    void odd() {
        Asked asked = Asked.of(sale().touch().check("commits", r -> r.node(2).finished()));
        JsonNode down = asked.after("{'kind': 'crash', 'node': 2, 'at': 1}");
        assertEquals("[[\"commits\",null]]", down.get("claims").toString());
        assertTrue(down.get("rows").toString().contains("[\"bankB\",\"up\",\"down\",true]"), down.get("rows").toString());
        JsonNode idle = asked.after(change("lose", "Question", 1, 0, null));
        assertTrue(idle.get("isIdle").asBoolean());
        assertEquals(sale().digest(), digest(idle));
        assertThrows(IllegalArgumentException.class, () -> asked.after("{'kind': 'melt'}"));
        assertThrows(IllegalArgumentException.class, () -> asked.after(change("delay", "Vote", 1, 0, null)));
    }

    @Test @DisplayName("a change after which the run never ends is stopped early")
    void endless() {
        JsonNode answer = Asked.of(cluster(2, Nagger::new).run().touch()).after("{'kind': 'crash', 'node': 1, 'at': 1}");
        assertTrue(answer.get("isCutShort").asBoolean());
        assertTrue(answer.get("fates").asText().length() < 2_000);
    }

    @Test @DisplayName("a client script can crash in its own send")
    void client() {
        var run = cluster(1, TwoPhase::new).client("c", c -> c.log("once")).client("d", c -> c.tell(c.node(1), "hello")).run(ms(5));
        Event hello = run.trace().ofKind(Kind.SEND).getFirst();
        Trace crashed = run.crashingBefore(hello.seq(), null).trace();
        assertEquals(List.of("d"), crashed.ofKind(Kind.CRASH).stream().map(e -> e.node().name()).toList());
        assertEquals(List.of(), crashed.ofKind(Kind.SEND));
    }

    @Test @DisplayName("two classes whose runs look the same do not answer for each other")
    void twins() {
        Asked fearful = Asked.of(sale().touch());
        Asked.of(cluster(3, TwoPhase::new).names("shop", "bankA", "bankB").latency(constant(ms(5))).run(ms(300)).touch());
        assertEquals(sale().losing(25).digest(), digest(fearful.after(LOSE_DECISION)));
    }

    @Test @DisplayName("a run that is too long, or was not simulated, is refused")
    void refused() {
        var endless = cluster(2, Nagger::new).crash(1, ms(0)).run(seconds(1_000));
        assertTrue(assertThrows(IllegalArgumentException.class, endless::touch).getMessage().contains("at most 20,000 events"));
        var replayed = cluster(3, Fearful::new).names("shop", "bankA", "bankB").replay(sale().trace());
        assertThrows(IllegalStateException.class, replayed::touch);
    }

    @Test @DisplayName("the simulator follows the explorer's run, with its crash inside a handler; one loss saves it")
    void counterexample() {
        Exploration<TellsFirst> early = explore(3, TellsFirst::new).crashes(1).restarts(1).always("atomic", s -> isAtomic(s.nodes()));
        Trace found = early.trace("atomic"), followed = early.replay("atomic").with().trace();
        assertEquals(handled(found), handled(followed));
        Asked asked = Asked.of(early.touch("atomic"));
        assertEquals("[[\"atomic\",false]]", asked.hello().at("/run/claims").toString());
        JsonNode saved = asked.after(change("lose", "Decision", 0, 1, null));
        assertEquals("[[\"atomic\",true]]", saved.get("claims").toString());
        long number = Long.parseLong(saved.get("java").asText().replaceAll("\\.replay\\(\"atomic\"\\)\\.losing\\((\\d+)\\).*", "$1"));
        assertEquals(early.replay("atomic").losing(number).digest(), digest(saved));
    }

    @Test @DisplayName("it makes the explorer's draws, and a claim can see the messages in flight")
    void draws() {
        var three = explore(2, Nagger::new).timeouts(0).always("not three", s -> s.node(1).drawn != 3 || !s.messages().isEmpty());
        Asked asked = Asked.of(three.touch("not three"));
        assertEquals("[[\"not three\",false]]", asked.hello().at("/run/claims").toString());
        assertTrue(asked.hello().at("/run/trace").asText().contains("deliver"));
        assertEquals(3, three.replay("not three").with().node(1).drawn);
    }

    private static List<String> handled(Trace trace) {
        return trace.events().stream().filter(e -> e.kind().runsHandler() || e.kind() == Kind.CRASH)
                .map(e -> e.time() + " " + e.node() + " " + e.kind() + " " + e.payload()).toList();
    }

    @Test @DisplayName("a failing grade is judged again: losing the message that was stamped wrongly saves the run")
    void graded() {
        var report = grade("15-lamport-clock", Deaf.class);
        Asked asked = Asked.of(report);
        JsonNode first = asked.hello().get("run");
        assertEquals(Digest.text(report.trace().digest(), 16), digest(first));
        assertFalse(first.at("/claims/0/1").asBoolean());
        Event sent = report.trace().ofKind(Kind.SEND).getFirst();
        JsonNode saved = asked.after(change("lose", sent.type(), sent.from().index(), sent.to().index(), null));
        assertTrue(saved.at("/claims/0/1").asBoolean(), saved.get("failure").asText());
        assertEquals("", saved.get("java").asText());
    }

    @Test @DisplayName("a knob shows its first value without a kernel, and any other when asked; text stays text")
    void knobs() {
        var square = knob("side <m>", 2, 9, n -> "<" + n * n + ">").at(3);
        assertEquals("<9>\nside <m>: 3", square.text());
        assertFalse(square.html().contains("<9>") || square.html().contains("<m>"));
        assertEquals(1, Asked.of(square).hello().get("start").asInt());
        assertTrue(Asked.of(square).ask("'index': 7").get("html").asText().contains("&lt;81&gt;"));
        assertEquals("[\"5 ms\",\"2 s\"]", Asked.of(knob("t", List.of(ms(5), seconds(2)), t -> t)).hello().get("values").toString());
        assertThrows(IllegalArgumentException.class, () -> square.at(10));
        assertThrows(IllegalArgumentException.class, () -> knob("n", 5, 1, n -> n));
        assertThrows(IllegalArgumentException.class, () -> knob("n", Integer.MIN_VALUE, Integer.MAX_VALUE, n -> n));
    }

    @Test @DisplayName("the first click on a prediction counts")
    void guess() {
        String question = "Which click counts?";
        Asked asked = Asked.of(predict(question, "", "first", "second"));
        assertEquals(-1, asked.hello().get("locked").asInt());
        assertEquals(1, asked.ask("'index': 1").get("locked").asInt());
        assertEquals(1, asked.ask("'index': 0").get("locked").asInt());
        assertEquals("You said second. The answer: first.", reveal(question, "first"));
    }
}
