package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Run;
import distsys.algo.swim.Swim;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.beliefs.Opinions;
import distsys.see.beliefs.Opinions.Change;
import distsys.see.beliefs.Opinions.Status;
import distsys.see.beliefs.Rumour;
import distsys.see.beliefs.Standing;
import distsys.see.text.Fields;
import distsys.see.text.Value;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

@DisplayName("Who believes what about whom")
class BeliefsTest {

    private static String svg(Beliefs beliefs) {
        return LessonStoriesTest.svg(beliefs.html());
    }

    /** How often the matrix says this word. */
    private static long said(Beliefs beliefs, String word) throws Exception {
        return SpaceTimeTest.elements(svg(beliefs), "text", "is" + word).size();
    }

    private static int bytes(Beliefs beliefs) {
        return beliefs.html().getBytes(StandardCharsets.UTF_8).length + beliefs.png().length * 4 / 3 + beliefs.text().length();
    }

    @Nested @DisplayName("after a cut that nobody gets over")
    class OfCut {

        private final Run<BeliefsPages.Neighbour> run = BeliefsPages.cut(10);
        private final Beliefs beliefs = run.beliefs();

        @Test @DisplayName("says in title and text who is considered dead in the end")
        void title() {
            assertEquals("At the end, 10 running members are considered dead", beliefs.content().title());
            assertTrue(beliefs.text().contains("From 10 s to 70 s the network cuts n0 n1 n2 n3 n4 from n5 n6 n7 n8 n9. "), beliefs.text());
            assertTrue(beliefs.text().contains("are considered dead by 5 of 9 others."), beliefs.text());
        }

        @Test @DisplayName("shows the beliefs of the end, or those after the event that is selected")
        void matrix() throws Exception {
            assertEquals(50, said(beliefs, "dead"));
            assertEquals(0, said(beliefs.at(seconds(5)), "dead") + said(beliefs.at(seconds(5)), "suspect"));
            assertTrue(said(beliefs.at(seconds(12)), "suspect") > 0);
            Event cut = run.trace().ofKind(Kind.CUT).getFirst();
            List<Element> words = SpaceTimeTest.elements(svg(beliefs.select(cut.seq())), "text", "said");
            assertEquals("10 s: the network cuts n0 n1 n2 n3 n4 from n5 n6 n7 n8 n9", words.getFirst().getTextContent());
        }

        @Test @DisplayName("finds what the nodes really held")
        void agrees() {
            var held = new ArrayList<String>();
            for (NodeId node : run.trace().nodes()) {
                run.node(node.index()).beliefs.forEach((who, what) -> {
                    if (what.state() == BeliefsPages.Neighbour.State.DEAD) held.add(node + " " + who);
                });
            }
            var last = new TreeMap<String, Status>();
            for (Change c : new Opinions(run.trace(), "beliefs").changes) last.put(c.who() + " " + c.about(), c.now());
            last.values().removeIf(s -> s != Status.DEAD);
            assertEquals(held, List.copyOf(last.keySet()));
        }

        @Test @DisplayName("follows each accusation back to the one who made it first, message by message")
        void origins() {
            for (Change c : new Opinions(run.trace(), "beliefs").changes) {
                Change first = c.origin();
                assertEquals(Kind.FIRE, first.event().kind(), "an accusation begins with a time-out: " + c);
                assertEquals(c.about(), first.about());
                for (Change at = c; at.reason() != null; at = at.reason()) {
                    if (at.isHeard()) assertEquals(at.event().from(), at.reason().who());
                    assertTrue(at.reason().event().seq() < at.event().seq());
                }
            }
        }

        @Test @DisplayName("says what a belief rests on")
        void sentence() {
            var rumour = new Rumour(run.trace());
            Change heard = new Opinions(run.trace(), "beliefs").changes.stream().filter(c -> c.isHeard() && c.reason().isHeard())
                    .findFirst().orElseThrow();
            String form = "n. has considered n. suspect since [\\d.]+ s\\. n. accused it first, at [\\d.]+ s; the news went n. → n. → "
                    + "n.\\.";
            assertTrue(rumour.whole(heard).matches(form), rumour.whole(heard));
        }

        @Test @Tag("slow") @DisplayName("has the same bytes each time, few enough for an output; so with thirty members")
        void bytes() {
            assertEquals(beliefs.html(), BeliefsPages.cut(10).beliefs("beliefs").html());
            assertTrue(BeliefsTest.bytes(beliefs) < 200_000, BeliefsTest.bytes(beliefs) + " bytes");
            int crowd = BeliefsTest.bytes(BeliefsPages.cut(30).beliefs());
            assertTrue(crowd < 200_000, crowd + " bytes");
        }

        @Test @DisplayName("shows a part of the run if it is told to")
        void between() throws Exception {
            Beliefs later = beliefs.between(seconds(20), seconds(60));
            assertTrue(later.content().steps().isEmpty());
            assertEquals(50, said(later, "dead"), "what was believed before is believed still");
            assertEquals(beliefs.content().steps().size(), beliefs.between(seconds(9), seconds(90)).content().steps().size());
            assertThrows(IllegalArgumentException.class, () -> beliefs.between(seconds(2), seconds(1)));
        }
    }

    @Test @DisplayName("tells a member that is really down from one that is only considered dead")
    void crash() throws Exception {
        Run<?> run = BeliefsPages.crash();
        Beliefs beliefs = run.beliefs();
        assertEquals("4 members were considered dead while running; at the end, none is", beliefs.content().title());
        assertEquals(1, beliefs.content().standing(run.trace().nodes().get(4)).downs().size());
        assertTrue(SpaceTimeTest.elements(svg(beliefs.at(seconds(10))), "text", "offname").getFirst().getTextContent()
                .startsWith("✗ down"));
        assertTrue(SpaceTimeTest.elements(svg(beliefs), "text", "offname").isEmpty());
    }

    private static List<String> legend(Beliefs beliefs) throws Exception {
        return SpaceTimeTest.elements(svg(beliefs), "text", "key").stream().map(Element::getTextContent).toList();
    }

    @Test @DisplayName("tells a pause from a crash, marks a refutation, and explains only the signs that it draws")
    void signs() throws Exception {
        Beliefs paused = cluster(4, Swim::new).seed(1).fault(new Fault.Pause(seconds(2), seconds(5), 3)).run(ms(6_500)).beliefs();
        List<String> signs = legend(paused);
        assertTrue(signs.containsAll(List.of("suspected", "the member refutes it", "paused")), signs.toString());
        assertFalse(signs.contains("really down"));
        assertEquals(2, SpaceTimeTest.elements(svg(paused), "path", "refutes").size(), "one refutation, and the legend's");
        assertTrue(paused.html().contains(": n3 refutes the accusation</li>"));
        List<String> crashed = legend(BeliefsPages.crash().beliefs());
        assertTrue(crashed.contains("really down") && !crashed.contains("paused"), crashed.toString());
        Beliefs quiet = cluster(3, BeliefsPages.Neighbour::new).run(seconds(3)).beliefs();
        assertEquals(List.of(), legend(quiet));
        assertTrue(svg(quiet).contains(": every member is considered alive<"));
    }

    @Test @DisplayName("gives room to what begins with the last event, and counts the steps of an explored run")
    void lastEvent() throws Exception {
        NodeId a = new NodeId(0, "a"), b = new NodeId(1, "b");
        var events = List.of(new Event(0, 0, a, Kind.START, -1, null, null, ""),
                new Event(1, 3 * Trace.STEP, a, Kind.FIRE, -1, null, null, "late"));
        Beliefs beliefs = SpaceTime.of(new Trace(Map.of(Trace.EXPLORED, "all"), List.of(a, b), events,
                Map.of(0L, Map.of("held", "{}"), 1L, Map.of("held", "{b: DEAD}")), 0, 2)).beliefs();
        assertTrue(SpaceTimeTest.elements(svg(beliefs), "path", "dead").getFirst().getAttribute("d").contains("l60 0"));
        assertTrue(svg(beliefs).contains(">step 2<") && svg(beliefs).contains(">At the end, step 3<"));
    }

    @Test @DisplayName("of more than 32 members shows those involved in the most changes, and says so")
    void crowd() {
        Beliefs beliefs = cluster(40, BeliefsPages.Neighbour::new).partition(seconds(2), seconds(8), 7).run(seconds(10)).beliefs();
        assertEquals(32, beliefs.content().members().size());
        assertTrue(beliefs.content().members().stream().anyMatch(m -> m.index() == 7));
        String subtitle = beliefs.content().subtitle();
        assertTrue(subtitle.endsWith("shown: the 32 of 40 members involved in the most changes of belief"), subtitle);
    }

    @Test @DisplayName("of a run in which nobody accuses anybody is still a picture")
    void quiet() {
        Beliefs beliefs = cluster(3, BeliefsPages.Neighbour::new).run(seconds(3)).beliefs();
        assertEquals("No running member was considered dead", beliefs.content().title());
        assertTrue(beliefs.png().length > 0 && beliefs.html().contains("<img alt="));
    }

    @Test @DisplayName("reads a status however it is written: an enum, a record around one, a record’s name")
    void status() {
        var read = Map.of("SUSPECT", Status.SUSPECT, "Belief(status=DEAD, incarnation=3, by=n1)", Status.DEAD, "Left()", Status.LEFT,
                "Failed(since=12)", Status.DEAD);
        read.forEach((text, status) -> assertEquals(status, Status.of(Value.of(text)), text));
        assertEquals(null, Status.of(Value.of("Entry(term=1)")));
    }

    @Test @DisplayName("names the fields there are if none holds beliefs")
    void noSuchField() {
        Run<?> run = BeliefsPages.cut(2);
        String absent = assertThrows(IllegalArgumentException.class, () -> run.beliefs("members")).getMessage();
        assertEquals("no node has a field \"members\"; its nodes have beliefs", absent);
        String none = assertThrows(IllegalArgumentException.class, () -> StoryPages.crash().beliefs()).getMessage();
        assertTrue(none.startsWith("no node has a field that maps nodes to a status, such as SUSPECT or DEAD; its nodes have term"), none);
        assertThrows(IllegalArgumentException.class, () -> StoryPages.crash().beliefs("term"));
        assertThrows(IllegalArgumentException.class, () -> cluster(1, BeliefsPages.Neighbour::new).run(ms(1)).beliefs().at(ms(-1)));
    }

    @Test @DisplayName("shows as text what learners write")
    void hostile() throws Exception {
        Beliefs beliefs = Beliefs.of(SpaceTime.of(BeliefsPages.hostile()), null).title(StoryPages.HOSTILE);
        assertFalse(beliefs.html().replaceAll("(?s)<script>.*", "").contains("<img src=x"));
        assertEquals(0, SpaceTimeTest.elements(svg(beliefs), "script", null).size() + SpaceTimeTest.elements(svg(beliefs), "i", null)
                .size());
    }

    @Test @DisplayName("forgets what a node believed when it crashes")
    void forgets() {
        NodeId a = new NodeId(0, "a"), b = new NodeId(1, "b");
        var trace = new Trace(Map.of(), List.of(a, b), List.of(new Event(0, 0, a, Kind.START, -1, null, null, ""),
                new Event(1, 5, a, Kind.FIRE, -1, null, null, "late"),
                new Event(2, 7, a, Kind.CRASH, -1, null, null, ""), new Event(3, 9, a, Kind.RESTART, -1, null, null, "")),
                Map.of(0L, Map.of("held", "{}"), 1L, Map.of("held", "{b: DEAD}"), 3L, Map.of("held", "{}")), 0, 4);
        var opinions = new Opinions(trace, Opinions.field(trace, new Fields(trace)));
        assertEquals(1, opinions.changes.size());
        assertNotEquals(0, Standing.of(trace, opinions).size());
    }

    @Test @DisplayName("does not explain that somebody is alive again by what was said before the accusation")
    void older() {
        NodeId a = new NodeId(0, "a"), b = new NodeId(1, "b"), c = new NodeId(2, "c");
        var events = List.of(new Event(0, 1, b, Kind.FIRE, -1, null, null, "late"), new Event(1, 2, b, Kind.FIRE, -1, null, null, "answer"),
                new Event(2, 3, c, Kind.FIRE, -1, null, null, "late"), new Event(3, 4, b, Kind.SEND, -1, b, c, "news"),
                new Event(4, 5, c, Kind.DELIVER, 3, b, c, "news"));
        var held = Map.of(0L, Map.of("held", "{a: SUSPECT}"), 1L, Map.of("held", "{a: ALIVE}"), 2L, Map.of("held", "{a: SUSPECT}"),
                4L, Map.of("held", "{a: ALIVE}"));
        var trace = new Trace(Map.of(), List.of(a, b, c), events, held, 0, 5);
        Change last = new Opinions(trace, "held").changes.getLast();
        assertEquals("c has considered a alive since 5 ns.", new Rumour(trace).whole(last));
    }
}
