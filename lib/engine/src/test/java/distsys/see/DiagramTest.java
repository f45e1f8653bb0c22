package distsys.see;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Lab;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.spacetime.States;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A space-time diagram shows what it is about:")
class DiagramTest {

    private static SpaceTime of(String nodes, String events) {
        return SpaceTime.of(Trace.parse("# distsys trace 1\n# nodes: " + nodes + "\n" + events));
    }

    private static Measured measured(SpaceTime picture) throws Exception {
        return new Measured(picture.svg());
    }

    /** The straight line from A to C meets B's only event. */
    private static final String PAST_B = """
            0 0 A send - A>C Hello(n=1)
            1 5 B log - - "here"
            2 10 C deliver 0 A>C Hello(n=1)
            """;

    @Test @DisplayName("an arrow bends around a third node's dot, and only then")
    void bends() throws Exception {
        assertEquals(List.of(), measured(of("A B C", PAST_B)).throughDots());
        assertTrue(measured(of("A B C", PAST_B)).arrows.getFirst().pieces().size() > 1);
        assertEquals(1, measured(of("A B C", PAST_B.replace("1 5 B", "1 9 B"))).arrows.getFirst().pieces().size());
    }

    @Test @DisplayName("the words of a violation are whole, however crowded its place is")
    void violation() throws Exception {
        String words = "two owners: this sentence is too long to fit between any two arrows";
        Trace trace = Traces.random(5, 4, 200);
        long seq = trace.ofKind(Kind.DELIVER).get(20).seq();
        Measured picture = measured(SpaceTime.of(trace).violation(seq, words));
        assertEquals(List.of(words), picture.labels("callout harm"));
        assertEquals(List.of(), picture.illegible());
    }

    @Test @DisplayName("a lost message can be marked, by a test instead of a number, and a mark can get other words")
    void marks() {
        SpaceTime picture = SpaceTime.of(Traces.lostUpdate());
        String svg = picture.mark(e -> e.kind() == Kind.DROP, "gone").relabel("never arrives").svg();
        assertTrue(svg.contains(">never arrives<") && !svg.contains("gone"));
        assertThrows(IllegalArgumentException.class, () -> picture.violation(_ -> false, "nothing"));
        assertThrows(IllegalStateException.class, () -> picture.relabel("nothing"));
    }

    @Test @DisplayName("one partition is one tear, between its sides")
    void oneTear() throws Exception {
        SpaceTime picture = of("r0 r1 Ann Bob", "# client nodes: Ann Bob\n0 0 - cut - - r0 Ann / r1 Bob\n1 9 r0 log - - \"alone\"\n");
        Measured drawn = measured(picture);
        assertEquals(List.of("Ann", "r0", "r1", "Bob"), drawn.labels("head"));
        assertEquals(1, drawn.tears.size());
        assertTrue(drawn.lanes().get(1) < drawn.tears.getFirst().getMinY() && drawn.tears.getFirst().getMaxY() < drawn.lanes().get(2));
        assertEquals(List.of("partition"), drawn.labels("words fault"));
    }

    @Test @DisplayName("a partition in one direction says which")
    void oneWay() {
        assertTrue(of("A B", "0 0 - cut - - A /> B\n1 9 A log - - \"alone\"\n").svg().contains("partition: A to B (one way)"));
    }

    @Test @DisplayName("a node that crashed before the part that is shown is drawn as down")
    void down() throws Exception {
        String svg = of("A B", "0 1 A crash - -\n1 9 B log - - \"alone\"\n").between(5_000_000, 9_000_000).svg();
        assertEquals(1, SpaceTimeTest.elements(svg, "path", "down").size());
        assertEquals(List.of("crashed"), new Measured(svg).labels("words fault"));
    }

    @Test @DisplayName("the time axis leaves out silence at its ends, and says so, unless a time was chosen or something there is marked")
    void silence() {
        SpaceTime picture = of("A B", """
                0 0 A start - -
                1 100 A send - A>B Hello
                2 120 B deliver 1 A>B Hello
                3 500 A fire - - Tick
                """);
        assertEquals(List.of(99_000_000L, 121_000_000L), List.of(picture.content().drawn().from(), picture.content().drawn().to()));
        assertTrue(picture.text().contains("nothing happens before 100 ms or after 120 ms"), picture.text());
        assertEquals(500_000_000, picture.between(Duration.ZERO, Duration.ofSeconds(1)).content().drawn().to());
        assertEquals(500_000_000, picture.mark(3, "too late").content().drawn().to());
        assertTrue(picture.steps().text().contains("Tick"), "the list of events stays whole");
    }

    @Test @DisplayName("states begin with what has changed, and leave out what is empty or the same everywhere")
    void states() {
        SpaceTime picture = of("A B", """
                0 0 A start - - | limit=3 | queue=[] | name=a | score=0
                1 0 B start - - | limit=3 | queue=[] | name=b | score=0
                2 5 A fire - - Goal | score=2
                """);
        assertEquals("{A={score=2, name=a}, B={score=0, name=b}}", States.of(picture.diagram()).toString());
        assertEquals("{A={limit=3}, B={limit=3}}", States.of(picture.fields("limit").diagram()).toString());
        assertThrows(IllegalArgumentException.class, () -> picture.fields("scroe"));
    }

    @Test @DisplayName("a cut tells the messages that cross it from those on one side")
    void cut() throws Exception {
        SpaceTime run = of("A B", """
                0 0 A send - A>B Early
                1 2 B deliver 0 A>B Early
                2 3 A send - A>B Crossing
                3 5 A log - - "recorded"
                4 6 B log - - "recorded"
                5 8 B deliver 2 A>B Crossing
                """), picture = run.cut(3, 4);
        assertEquals(List.of("m rest faint", "m rest hot"),
                SpaceTimeTest.elements(picture.svg(), "g", "m").stream().map(g -> g.getAttribute("class")).toList());
        assertTrue(picture.svg().contains(">Crossing<") && !picture.svg().contains(">Early<"));
        assertTrue(picture.text().contains("A cut runs through #3, #4."), picture.text());
        assertEquals("a cut runs through one event per node, but two are at A",
                assertThrows(IllegalArgumentException.class, () -> run.cut(2, 3)).getMessage());
    }

    static final class Unwritten extends Node<String> {
        @Override protected void start() {
            throw new UnsupportedOperationException("not written yet");
        }

        @Override protected void receive(NodeId from, String message) { }
    }

    @Test @DisplayName("a node that fails as it starts gets a sentence, not a diagram")
    void blank() {
        SpaceTime picture = Lab.cluster(2, Unwritten::new).run().spaceTime();
        assertTrue(picture.html().contains("needs code that is not written yet"), picture.html());
        assertFalse(picture.html().contains("<img"));
        assertNull(picture.png());
    }

    static final class Greeter extends Node<String> {
        boolean greeted;

        @Override protected void start() {
            broadcast("hello");
        }

        @Override protected void receive(NodeId from, String message) {
            greeted = true;
        }
    }

    @Test @DisplayName("a run that the explorer found has the claim at its last step, whether it holds or fails")
    void explored() {
        var all = Lab.explore(2, Greeter::new).sometimes("n0 is greeted", s -> s.node(0).greeted)
                .always("n1 is not", s -> !s.node(1).greeted);
        assertTrue(all.spaceTime("n0 is greeted").text().matches("space-time diagram: Found after 1 step: n0 is greeted.*Marked at #.*"));
        assertTrue(all.spaceTime("n1 is not").text().matches("space-time diagram: “n1 is not” fails after 1 step.*Violation at #.*"));
    }
}
