package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.spacetime.Warp;
import distsys.trace.Kind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A space-time diagram, unless it is asked for more,")
class TeachingDefaultTest {

    private static final String NOTICE = "time not to scale";

    /** n0 calls n1 at 100, 300 and 700 ms, and n1 responds. */
    static final class Caller extends Node<Caller.Msg> {
        sealed interface Msg {}
        record Tick() implements Msg {}
        record Call(int number) implements Msg {}
        record Done(int number) implements Msg {}

        int calls;

        @Override protected void start() {
            if (id().index() == 0) after(ms(100), new Tick());
        }

        @Override protected void receive(NodeId from, Msg msg) {
            switch (msg) {
                case Tick() -> {
                    send(peers().getFirst(), new Call(++calls));
                    if (calls < 3) after(ms(100L << calls), new Tick());
                }
                case Call(int number) -> send(from, new Done(number));
                case Done _ -> { }
            }
        }
    }

    private static Cluster<Caller> calls(int latency) {
        return cluster(2, Caller::new).latency(constant(ms(latency)));
    }

    private static final SpaceTime QUICK = calls(1).run().spaceTime(), FIRST = calls(1).run(ms(200)).spaceTime();

    private static int narrowest(SpaceTime picture) throws Exception {
        return new Measured(picture.svg()).arrows.stream()
                .mapToInt(a -> (int) (a.pieces().getLast().getX2() - a.pieces().getFirst().getX1())).min().orElseThrow();
    }

    private static List<String> words(SpaceTime picture, String look) throws Exception {
        return new Measured(picture.svg()).words(look);
    }

    @Test @DisplayName("gives squeezed messages room to slant, and says that time is not to scale")
    void squeezed() throws Exception {
        assertTrue(narrowest(QUICK.toScale()) <= 2 && narrowest(QUICK) >= 40, narrowest(QUICK) + " pixels");
        assertTrue(QUICK.svg().contains(NOTICE) && QUICK.text().contains("Time is not to scale."));
        assertFalse(QUICK.toScale().svg().contains("not to scale"));
    }

    @Test @DisplayName("keeps the order of instants and the ends of the axis, and draws the longer silence wider")
    void order() {
        Warp warp = QUICK.content().warp();
        long from = QUICK.content().drawn().from(), to = QUICK.content().drawn().to();
        assertEquals(from, warp.at(from));
        assertEquals(to, warp.at(to));
        for (long t = from; t < to; t += 250_000) assertTrue(warp.at(t) < warp.at(t + 250_000), "at " + t);
        assertTrue(warp.at(300_000_000) - warp.at(102_000_000) < warp.at(700_000_000) - warp.at(302_000_000));
    }

    @Test @DisplayName("stays to scale if messages have room or take no time, or if durations seem to matter")
    void toScale() {
        Stream.of(calls(50).run().spaceTime(), calls(0).run().spaceTime().byStep(), QUICK.between(ms(0), ms(800)),
                QUICK.mark(e -> e.kind() == Kind.FIRE, "timeout"), calls(1).skew(ms(5)).run().spaceTime(),
                calls(1).fault(new Fault.Pause(ms(150), ms(250), 1)).run().spaceTime())
                .forEach(picture -> assertFalse(picture.svg().contains(NOTICE), picture.text()));
        assertTrue(QUICK.between(ms(0), ms(800)).byStep().svg().contains(NOTICE));
    }

    @Test @DisplayName("shows arguments only where they tell messages apart, and keeps the author's own words whole")
    void names() throws Exception {
        assertEquals(List.of("Call", "Done"), words(FIRST, "lb").stream().distinct().sorted().toList());
        assertTrue(words(FIRST.withArguments(), "lb").contains("Call(1)"));
        assertTrue(words(QUICK, "lb").contains("Call(2)"));
        assertTrue(words(QUICK.saying(text -> "ring(twice)"), "lb").contains("ring(twice)"));
    }

    @Test @DisplayName("numbers only the events that are pointed at without words")
    void numbers() throws Exception {
        long done = QUICK.trace().ofKind(Kind.DELIVER).get(1).seq();
        assertEquals(List.of(), words(QUICK, "num"));
        assertEquals(List.of(), words(QUICK.mark(done, "done"), "num"));
        for (SpaceTime picture : List.of(QUICK.select(done), QUICK.cut(done))) {
            assertEquals(List.of("#" + done), words(picture, "num"));
        }
        assertTrue(words(QUICK.numbered(), "num").size() >= 9);
    }

    @Test @DisplayName("shows fields only after a click")
    void fields() {
        assertFalse(QUICK.svg().contains("calls=3") || QUICK.html().contains(" open><summary"));
        assertTrue(QUICK.html().contains("calls=3"), "a click needs no script");
        for (SpaceTime picture : List.of(QUICK.withFields(), QUICK.fields("calls"), calls(1).run().why("n0", "calls"))) {
            assertTrue(picture.svg().contains("calls=3") && picture.html().contains(" open><summary"));
        }
    }

    @Test @DisplayName("has a text of its own for each choice, by which a page tells its diagrams apart")
    void hashes() {
        assertNotEquals(FIRST.text(), FIRST.withArguments().text());
        Stream.of(QUICK.numbered(), QUICK.withFields(), QUICK.toScale())
                .forEach(picture -> assertNotEquals(QUICK.text(), picture.text()));
    }
}
