package distsys.see.view;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.sketch;
import static distsys.Lab.uniform;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Sketch;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.DecodedHtml;
import distsys.see.canvas.Labels.Box;
import distsys.see.html.Sizes;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The architecture diagram")
class DiagramLayoutTest {

    private static final Sketch CART = sketch("A cart", "before", "phone laptop", "after")
            .holds("before", "book").holds("after", "book, lamp")
            .arrow("before", "phone", "remove book", "Ann removes the book.")
            .arrow("laptop", "after", "merge", "The carts are merged.");

    static final class Relay extends Node<Relay.Pass> {
        record Pass(int left) {}

        int timesThatTheMessageCameBy;

        @Override protected void start() {
            if (id().index() == 0) broadcast(new Pass(2));
        }

        @Override protected void receive(NodeId from, Pass pass) {
            timesThatTheMessageCameBy++;
            NodeId next = members().get(random().nextInt(members().size()));
            if (pass.left() > 0) send(next, new Pass(pass.left() - 1));
        }
    }

    private static String drawn(Sketch sketch) {
        return DecodedHtml.of(sketch.html()).stills();
    }

    private static Trace troubled(int seed) {
        var random = new Random(seed);
        int count = 2 + seed % 8;
        String[] names = IntStream.range(0, count)
                .mapToObj(i -> (random.nextBoolean() ? "n" : "replicaInTheFarSouth") + i)
                .toArray(String[]::new);
        return cluster(count, Relay::new).names(names).latency(uniform(ms(1), ms(9))).seed(seed)
                .crash(random.nextInt(count), ms(3 + random.nextInt(9)), ms(40)).run().trace();
    }

    @Test @DisplayName("keeps 2 to 9 nodes with long names apart, and inside the picture")
    void nodesHaveRoom() {
        for (int seed = 1; seed <= 24; seed++) {
            Trace trace = troubled(seed);
            var run = new Playback(trace, Description.NONE, Extras.NONE, 0, trace.events().size());
            var faces = new LinkedHashMap<NodeId, Face>();
            run.members.all.forEach(node -> faces.put(node, run.first.get(node)));
            for (Step step : run.steps) {
                if (step.after != null) faces.put(step.node(), step.after);
            }
            for (int width : List.of(Sizes.WIDE, Boxes.LEAST_WIDE, Sizes.NARROW)) {
                assertEquals(List.of(), clashes(new Boxes(run, new Request(run), faces, width)),
                        "seed " + seed + " at " + width + " px");
            }
        }
    }

    private static List<String> clashes(Boxes boxes) {
        var taken = new ArrayList<Box>();
        var clashes = new ArrayList<String>();
        boxes.seats.forEach((node, seat) -> {
            for (Box box : List.of(seat.disc(), seat.words())) {
                if (taken.stream().anyMatch(box::overlaps)) clashes.add(node + " overlaps");
                if (box.x() < boxes.left || box.x() + box.width() > boxes.left + boxes.width) {
                    clashes.add(node + " is cut off");
                }
                taken.add(box);
            }
        });
        return clashes;
    }

    @Test @DisplayName("of a sketch has colour, a tear and red only where its hints ask for them")
    void hints() {
        for (String look : List.of("class=\"m id1\"", "class=\"tear\"", "harm")) {
            assertFalse(drawn(CART).contains(look), look);
        }
        assertTrue(drawn(CART.follow("book")).contains("class=\"m id1\""));
        assertTrue(drawn(CART.partition("phone", "laptop")).contains("class=\"tear\""));
        assertTrue(drawn(CART.mark("merge", "Not in order")).contains(">Not in order<"));
        assertTrue(drawn(CART.data("merge")).contains("class=\"bulk\""));
    }

    @Test @DisplayName("of a sketch frames the wrong thing, even if it is not followed")
    void wrongThing() {
        assertFalse(drawn(CART.violation("after", "It is back")).contains("<g class=\"harm\""));
        String framed = drawn(CART.violation("after", "book", "It is back"));
        assertTrue(framed.contains(">It is back<"));
        assertTrue(framed.contains("<g class=\"harm\""), "a frame");
    }

    @Test @DisplayName("of a sketch refuses a hint about something that it lacks")
    void refusals() {
        assertEquals("no arrow is labelled \"marge\"; the labels are [remove book, merge]",
                assertThrows(IllegalArgumentException.class, () -> CART.data("marge"))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> CART.icon("befor", "cart"));
        assertThrows(IllegalArgumentException.class, () -> CART.partition("phone", "tablet"));
    }
}
