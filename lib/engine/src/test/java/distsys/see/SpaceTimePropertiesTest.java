package distsys.see;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.model.NodeId;
import distsys.trace.Causality;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.w3c.dom.Element;

@Label("Any space-time diagram")
class SpaceTimePropertiesTest {

    @Property(tries = 60, seed = "1")
    @Label("has no label on another, on a dot or on an arrow")
    void labels(@ForAll @LongRange(min = 0, max = 1_000_000) long seed) throws Exception {
        String svg = SpaceTime.of(Traces.random(seed, 2 + (int) (seed % 7), 20 + (int) (seed % 150))).svg();
        assertEquals(List.of(), new Measured(svg).illegible(), "seed " + seed);
    }

    @Property(tries = 60, seed = "1")
    @Label("of a short run has no arrow through a third node's dot")
    void dots(@ForAll @LongRange(min = 0, max = 1_000_000) long seed) throws Exception {
        String svg = SpaceTime.of(Traces.random(seed, 3 + (int) (seed % 3), 40)).svg();
        assertEquals(List.of(), new Measured(svg).throughDots(), "seed " + seed);
    }

    @Property(tries = 20, seed = "1")
    @Label("shades exactly what happened before, what after, and what neither")
    void shading(@ForAll @LongRange(min = 0, max = 1_000_000) long seed) throws Exception {
        Trace trace = Traces.random(seed, 4, 60);
        Event selected = trace.events().get((int) (seed % 60));
        Causality causality = Causality.of(trace);
        for (Element mark : SpaceTimeTest.elements(SpaceTime.of(trace).select(selected.seq()).svg(), "g", "e")) {
            Event e = trace.event(Long.parseLong(mark.getAttribute("data-seq")));
            String expected = !selected.kind().atNode() ? " shown" : e.equals(selected) ? " s"
                    : causality.before(e, selected) ? " p" : causality.before(selected, e) ? " f" : " x";
            assertEquals("e" + expected, mark.getAttribute("class"), e + " seen from " + selected);
        }
    }

    @Property(tries = 200, seed = "1")
    @Label("is well-formed whatever learners write")
    void any(@ForAll String words) throws Exception {
        var a = NodeId.of(0);
        var trace = new Trace(Map.of(), List.of(a), List.of(new Event(0, 0, a, Kind.LOG, -1, null, null, words)), Map.of(), 0, 1);
        SpaceTimeTest.parse(SpaceTime.of(trace).title("x" + words).svg());
    }
}
