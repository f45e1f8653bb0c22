package distsys.see;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.see.text.Note;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A diagram of part of a run")
class AbridgedTest {

    private final SpaceTime whole = SpaceTime.of(Traces.lostUpdate());

    @Test @DisplayName("leaves out events with their marks, but not what they changed")
    void without() {
        SpaceTime part = whole.mark(3, "writes").mark(6, "stores").without(e -> e.kind() == Kind.FIRE);
        assertFalse(part.trace().has(3));
        assertEquals(Map.of("x", "1", "synced", "false"), part.trace().changes().get(4L));
        assertEquals(List.of(new Note(6, "stores", false)), part.notes());
    }

    @Test @DisplayName("has the chosen rows in the chosen order, and is read back equal from its page")
    void rows() {
        SpaceTime part = whole.rows("n2", "n1");
        assertEquals("[n2, n1]", part.diagram().nodes().toString());
        assertTrue(part.trace().has(6) && !part.trace().has(5), "the message to n3 is gone");
        assertEquals("n1 → n2", part.trace().event(6).from() + " → " + part.trace().event(6).to());
        assertEquals(onPage(part, whole.trace()), Trace.parse(part.html()));
    }

    /** A page counts the events of the whole run, even if the last ones are left out. */
    private static Trace onPage(SpaceTime part, Trace run) {
        Trace drawn = part.trace();
        return new Trace(drawn.settings(), drawn.nodes(), drawn.events(), drawn.changes(), drawn.clocks(), drawn.digest(), run.total());
    }

    @Test @DisplayName("refuses rows that it cannot draw")
    void refused() {
        assertEquals("no node is named Ann; the nodes are [n1, n2, n3]",
                assertThrows(IllegalArgumentException.class, () -> whole.rows("Ann")).getMessage());
        assertThrows(IllegalArgumentException.class, () -> whole.rows("n1", "n1"));
        assertThrows(IllegalArgumentException.class, whole::rows);
    }

    @Test @DisplayName("can come from a trace whose nodes are listed out of order")
    void byHand() {
        Trace run = whole.trace();
        var reversed = new Trace(run.settings(), run.nodes().reversed(), run.events(), run.changes(), run.digest(), run.total());
        assertEquals(whole.rows("n3", "n2", "n1").trace(), SpaceTime.of(reversed).trace());
    }

    @Test @DisplayName("stays true and can be drawn, whatever is left out")
    void anyPart() {
        for (int seed = 0; seed < 30; seed++) {
            Trace run = Traces.random(seed, 4, 60);
            int every = 2 + seed % 5;
            SpaceTime part = SpaceTime.of(run).without(e -> e.seq() % every == 0 && e.kind() != Kind.CRASH)
                    .rows(run.nodes().get(2).name(), run.nodes().get(0).name());
            assertEquals(onPage(part, run), Trace.parse(part.html()), "seed " + seed);
            for (Event e : part.trace().events()) {
                if (e.node() != null) assertEquals(run.state(run.event(e.seq()).node(), e.seq()), part.trace().state(e.node(), e.seq()));
            }
        }
    }

    @Test @DisplayName("shows all that is left of a long run, if that fits")
    void longRun() {
        SpaceTime part = SpaceTime.of(Traces.random(3, 4, 2_000)).without(e -> e.kind() != Kind.START && e.seq() < 1_900);
        assertEquals(part.trace().events(), part.content().window().events());
    }

    @Test @DisplayName("does not bring back what a crash has wiped out")
    void crash() {
        Trace part = whole.without(e -> e.kind() != Kind.CRASH).trace();
        assertEquals(Map.of(), part.state(part.event(16).node(), 16));
    }

    @Test @DisplayName("can do without states")
    void withoutFields() {
        assertTrue(whole.html().contains("synced"));
        assertFalse(whole.fields("synced").withoutFields().html().contains("synced"));
    }
}
