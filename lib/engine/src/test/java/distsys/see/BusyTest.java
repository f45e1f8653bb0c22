package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.model.Machine;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import distsys.run.Fault;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.xml.sax.InputSource;

@DisplayName("The picture of who was busy with what")
class BusyTest {

    /** Reads a chunk of a second, then computes on it in two steps; then again. */
    static final class Worker extends Node<Object> {
        record Loaded(int chunk) {}
        record Mapped(int chunk) {}
        record Sorted(int chunk) {}

        final int chunks;

        Worker(int chunks) {
            this.chunks = chunks;
        }

        @Override protected void start() {
            for (int chunk = 0; chunk < chunks; chunk++) after(Work.stream(100_000_000 / chunks), new Loaded(chunk));
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Loaded(int chunk)) after(Work.compute(seconds(1).dividedBy(chunks)), new Mapped(chunk));
            if (msg instanceof Mapped(int chunk)) after(Work.compute(seconds(1).dividedBy(chunks)), new Sorted(chunk));
        }
    }

    private static Busy two() {
        return cluster(1, () -> new Worker(2)).run().busy();
    }

    @Test @DisplayName("as task rows, marks a straggler only if there is one, and does not count a dead machine as waiting")
    void straggler() {
        var four = cluster(4, () -> new Worker(1));
        assertFalse(four.run().busy().markSlowest().text().contains("straggler"));
        var slow = four.fault(new Fault.Straggler(ms(0), null, 2, 5));
        String text = slow.run().busy().markSlowest().text();
        assertTrue(text.startsWith("After 3 s, 3 machines wait another") && text.contains("The straggler is n2"), text);
        text = slow.crash(0, ms(500)).run().busy().markSlowest().text();
        assertTrue(text.contains("2 machines wait") && text.contains("Crashed so far: 1."), text);
        DecodedHtml.of(two().markSlowest().between(seconds(8), seconds(9)).title("<b>").html()).assertNowhere("<b>");
    }

    @Test @Tag("slow") @DisplayName("as task rows, samples 600 machines and keeps the slowest")
    void manyRows() {
        Busy rows = cluster(600, () -> new Worker(4)).fault(new Fault.Straggler(ms(0), null, 77, 5)).run().busy().markSlowest();
        assertTrue(rows.text().contains("shown: 75 of 600 machines") && rows.text().contains("The straggler is n77"), rows.text());
        assertTrue(rows.html().length() + rows.png().length * 4 / 3 < 200_000);
    }

    @Test @DisplayName("says in words who was busy for how long, and who had to wait")
    void words() {
        // The disk: 0–0.5–1 s. The processor: 0.5–1–1.5–2–2.5 s; what is asked for at 1 s waits behind one other, or none.
        String text = two().text();
        assertTrue(text.startsWith("who was busy with what: Work waited up to 500 ms for the processor of n0, busy 80% of the time. "),
                text);
        assertTrue(text.contains("n0, processor: busy 80% with 4 jobs, at most 1 waiting, for up to 500 ms. "), text);
        assertTrue(text.contains("n0, disk: busy 40% with 2 jobs, at most 1 waiting, for up to 500 ms. "), text);
        assertTrue(text.matches("(?s).* data [0-9a-f]{8}"), text);
    }

    @Test @DisplayName("says if nothing had to wait")
    void idle() {
        assertEquals("No work had to wait; busiest was the processor of n0, 67% of the time", cluster(1, () -> new Worker(1)).run().busy()
                .content().title());
    }

    @Test @DisplayName("is to scale, also for a part of the run")
    void scale() {
        Busy half = two().between(seconds(1), ms(1_500));
        assertEquals(1, half.content().loads().getFirst().busy());
        assertEquals(0, half.content().loads().getLast().busy(), "the disk was done");
        assertThrows(IllegalArgumentException.class, () -> two().between(seconds(2), seconds(1)));
    }

    @Test @DisplayName("draws each kind of work with its own name and its own white lines, and waiting below")
    void kinds() {
        String svg = two().svg();
        for (String name : List.of("Loaded", "Mapped", "Sorted", "jobs waiting (at most 1)")) {
            assertTrue(svg.contains(">" + name + "<"), name);
        }
        for (String look : List.of("k0", "k1", "k2", "in", "wait")) assertTrue(svg.contains("class=\"" + look + "\""), look);
    }

    @Test @DisplayName("calls kinds of work by the author's words, and kinds with the same words become one")
    void naming() {
        Busy named = two().naming("Loaded", "read").naming("Mapped", "compute").naming("Sorted", "compute");
        String svg = named.svg();
        assertTrue(svg.contains(">read<") && svg.contains(">compute<") && !svg.contains("Sorted") && !svg.contains("class=\"k2\""));
        assertNotEquals(two().text(), named.text());
        assertEquals("no work ends with Done; the kinds are [Loaded, Mapped, Sorted]",
                assertThrows(IllegalArgumentException.class, () -> two().naming("Done", "work")).getMessage());
    }

    @Test @DisplayName("draws a crash and a straggler, and has no column and no sign for what does not occur")
    void faults() {
        Busy busy = cluster(2, () -> new Worker(2)).crash(0, ms(700), ms(900)).fault(new Fault.Straggler(ms(200), ms(800), 1, 2)).run()
                .busy();
        assertTrue(busy.text().contains("n0 crashes at 700 ms. n1 is slowed down at 200 ms."), busy.text());
        String calm = cluster(1, () -> new Worker(1)).run().busy().svg();
        for (String part : List.of(">crash, then down<", "class=\"crash\"", ">slowed down<", "class=\"slow\"", ">longest wait<")) {
            assertTrue(busy.svg().contains(part), part);
            assertFalse(calm.contains(part), part);
        }
    }

    @Tag("slow")
    @ParameterizedTest(name = "{0} nodes with {1} cores, {2} jobs each: one by one {3}")
    @DisplayName("fits into an output, however much it shows, and is well-formed")
    @MethodSource
    void small(int nodes, int cores, int each, boolean oneByOne) throws Exception {
        Busy busy = cluster(nodes, () -> new Worker(each)).machine(Machine.cores(cores)).run().busy();
        DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(busy.svg())));
        int bytes = busy.html().getBytes(StandardCharsets.UTF_8).length + busy.png().length * 4 / 3 + busy.text().length();
        assertTrue(bytes < 190_000, bytes + " bytes");
        assertEquals(oneByOne, !busy.svg().contains("share of the time"));
        assertEquals(nodes == 100, busy.svg().contains("the 80 busiest of 200"));
    }

    static Stream<Arguments> small() {
        return Stream.of(Arguments.of(3, 1, 4, true),
                Arguments.of(30, 1, 5, true),
                Arguments.of(15, 4, 8, true),
                Arguments.of(60, 1, Depth.of(60, 300), false),
                Arguments.of(1, 1, Depth.of(4_000, 20_000), false),
                Arguments.of(100, 1, 3, true));
    }

    @Test @DisplayName("has the same bytes each time")
    void deterministic() {
        assertEquals(two().html() + two().text(), two().html() + two().text());
        assertArrayEquals(two().png(), two().png());
    }

    @Test @DisplayName("cannot be had of a run that asked nothing of its machines, and says how to ask")
    void nothing() {
        class Idle extends Node<String> {
            @Override protected void receive(NodeId from, String msg) {}
        }
        var run = cluster(1, Idle::new).run();
        var fails = assertThrows(IllegalArgumentException.class, run::busy);
        assertTrue(fails.getMessage().contains("after(Work.compute(ms(5)), message)"));
    }

    @Test @DisplayName("takes learners' words as text")
    void hostile() {
        String html = two().title("<b>&\"'</script>").subtitle("<i>").naming("Sorted", "<b>").html();
        assertFalse(html.substring(0, html.lastIndexOf("<script>")).matches("(?s).*(<b>|</script>|<i>).*"));
    }
}
