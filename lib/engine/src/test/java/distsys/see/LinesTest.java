package distsys.see;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.NodeId;
import distsys.see.text.Lines;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A line in a picture")
class LinesTest {

    private static final List<NodeId> NODES = List.of(new NodeId(0, "n0"), new NodeId(1, "n1"), new NodeId(2, "lin-kv"),
            new NodeId(3, "seq-kv"), new NodeId(4, "c1"));

    /** A client asks n0, and n0 asks this store; everybody starts, and n1 does nothing else. */
    private static Trace asking(NodeId store) {
        var events = new ArrayList<Event>();
        for (NodeId n : NODES) events.add(new Event(events.size(), 0, n, Kind.START, Event.NONE, null, null, ""));
        events.add(new Event(5, 10, NODES.getLast(), Kind.SEND, Event.NONE, NODES.getLast(), NODES.getFirst(), "Read()"));
        events.add(new Event(6, 20, NODES.getFirst(), Kind.DELIVER, 5, NODES.getLast(), NODES.getFirst(), "Read()"));
        if (store != null) events.add(new Event(7, 20, NODES.getFirst(), Kind.SEND, Event.NONE, NODES.getFirst(), store, "Get()"));
        return new Trace(Map.of(), NODES, events, Map.of(), 0, events.size());
    }

    @Test @DisplayName("is drawn for every node, and for those services that somebody asks")
    void shown() {
        assertEquals("[n0, n1, c1]", Lines.of(asking(null)).shown().toString());
        assertEquals("[n0, n1, seq-kv, c1]", Lines.of(asking(NODES.get(3))).shown().toString());
    }

    @Test @DisplayName("stands close below the one before, in the picture and in the page that is live")
    void drawn() throws Exception {
        SpaceTime picture = SpaceTime.of(asking(null));
        List<Double> lanes = new Measured(picture.svg()).lanes();
        assertEquals(3, lanes.size());
        assertEquals(lanes.get(1) - lanes.get(0), lanes.get(2) - lanes.get(1));
        assertFalse(picture.svg().contains("lin-kv"), "a service that nobody asks");
        assertTrue(picture.text().startsWith("space-time diagram: 3 nodes, 1 message."), picture.text());
        assertTrue(picture.html().contains("\"lines\":[0,1,4]"));
        assertEquals(5, Trace.parse(picture.page()).nodes().size(), "the run itself stays whole");
    }

    @Test void aStoryLeavesOutTheSameServices() {
        assertFalse(DecodedHtml.of(SpaceTime.of(asking(null)).story().html()).stills().contains(">lin-kv<"));
    }
}
