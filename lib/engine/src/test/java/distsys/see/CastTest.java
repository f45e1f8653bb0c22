package distsys.see;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.see.cast.NamedValues;
import distsys.see.cast.Replies;
import distsys.see.html.Sizes;
import distsys.trace.Event;
import distsys.trace.Trace;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.w3c.dom.Element;

@DisplayName("In a picture of lanes,")
class CastTest {

    /** A stores Ann's book and copies it to B, which sends it back. Only then does Ann hear. */
    private static final SpaceTime SHOP = of("A Ann B", """
            0 0 Ann send - Ann>A Put(item="book")
            1 10 A deliver 0 Ann>A Put(item="book")
            2 10 A send - A>B Copy(item="book")
            3 20 B deliver 2 A>B Copy(item="book")
            4 20 B send - B>A Copied(item="book")
            5 30 A deliver 4 B>A Copied(item="book")
            6 40 A send - A>Ann PutOk
            7 50 Ann deliver 6 A>Ann PutOk
            """);

    private static SpaceTime of(String nodes, String events) {
        return SpaceTime.of(Trace.parse("# distsys trace 1\n# client nodes: Ann Bob\n# nodes: "
                + nodes + "\n" + events));
    }

    private static Measured wide(SpaceTime picture) throws Exception {
        return Stills.of(picture, Sizes.WIDE);
    }

    private static String refusal(Executable call) {
        return assertThrows(IllegalArgumentException.class, call).getMessage();
    }

    /** The numbers of the sends whose arrows have this tone. */
    private static List<String> sends(SpaceTime picture, String tone) throws Exception {
        return wide(picture).arrows.stream().filter(arrow -> Measured.has(arrow.group(), tone))
                .map(Measured.Arrow::send).toList();
    }

    @Test @DisplayName("a client without a name is drawn like any other")
    void nameless() {
        var read = new Timeline.Bar("", "read", 0, 1, "0", "1", false);
        assertTrue(Timeline.of("A read", "", List.of(read)).svg().contains(">read<"));
    }

    @Test @DisplayName("another icon makes another picture, also for the page's script")
    void iconsCount() {
        assertFalse(SHOP.text().equals(SHOP.icon("A", "disk").text()));
    }

    @Test @DisplayName("the first faults are drawn if there are too many")
    void manyFaults() {
        var events = new StringBuilder("0 1 A crash - -\n");
        for (int i = 1; i <= 240; i++) {
            events.append("%d %d B %s - -\n".formatted(i, 1 + i, i % 2 == 1 ? "pause" : "resume"));
        }
        String svg = of("A B", events.toString()).svg();
        assertTrue(svg.contains("too many faults"));
        assertTrue(svg.contains(">crashed<"));
    }

    @Nested @DisplayName("a followed value")
    class Following {

        private static boolean isColoured(String message, String value) throws Exception {
            String events = "0 0 A send - A>B %1$s\n1 9 B deliver 0 A>B %1$s\n".formatted(message);
            return !sends(of("A B", events).follow(value), "id1").isEmpty();
        }

        /** The lanes that have a badge, once for each. */
        private static List<String> receivers(SpaceTime picture) throws Exception {
            Measured drawn = wide(picture);
            return drawn.dots.stream().filter(dot -> dot.radius() > 10)
                    .map(dot -> drawn.lanes().indexOf(dot.middle().getY()))
                    .map(drawn.labels("head")::get).toList();
        }

        @Test @DisplayName("is taken from a verdict, if a message carries it")
        void named() {
            Trace trace = Trace.parse("""
                    # distsys trace 1
                    # nodes: n0 n1
                    0 0 n0 send - n0>n1 Put(note="a", id="r2", by="n0", op="get")
                    """);
            String verdict = "n0 lost r2 and r3: a get found “b”, not “a”.";
            assertEquals(List.of("r2", "a"), List.of(NamedValues.in(verdict, trace)));
            assertEquals(List.of(), List.of(NamedValues.in("n0 lost a get.", trace)));
        }

        @Test @DisplayName("colours the messages that carry it, instead of a person's")
        void colours() throws Exception {
            assertEquals(List.of("0", "2", "4"), sends(SHOP.follow("book"), "id1"));
            assertEquals(List.of("0", "2", "4"), sends(SHOP.follow("lamp", "book"), "id2"));
            assertEquals(List.of("6"), sends(SHOP.follow("book"), "rest"));
        }

        @Test @DisplayName("is matched as a whole word, and not as the name of a field")
        void wholeWords() throws Exception {
            assertTrue(isColoured("Put(items=[\"lamp\", \"book\"])", "book"));
            assertTrue(isColoured("Put(x=7)", "7"));
            for (String other : List.of("Put(item=\"notebook\")", "Put(item=\"books\")",
                    "Put(item=\"book_2\")", "Put(book=1)", "Put(n=1, book=1)")) {
                assertFalse(isColoured(other, "book"), other);
            }
            for (String other : List.of("Put(x=17)", "Put(x=7.5)", "Put(x=1.7)")) {
                assertFalse(isColoured(other, "7"), other);
            }
        }

        @Test @DisplayName("is matched before messages are reworded or left out")
        void original() throws Exception {
            for (SpaceTime picture : List.of(SHOP.follow("book").saying(_ -> "it"),
                    SHOP.saying(_ -> "it").follow("book"))) {
                assertEquals(List.of("0", "2", "4"), sends(picture, "id1"));
                assertEquals(List.of("A", "B"), receivers(picture));
            }
            SpaceTime part = SHOP.saying(_ -> "it").without(e -> e.seq() < 2).follow("book");
            assertEquals(List.of("2", "4"), sends(part, "id1"));
        }

        @Test @DisplayName("is marked where a node first receives it, and tints its lane")
        void firstReceipt() throws Exception {
            SpaceTime picture = SHOP.follow("book");
            assertEquals(List.of("A", "B"), receivers(picture));
            assertEquals(2, SpaceTimeTest.elements(picture.svg(), "g", "bar").size());
            assertEquals(List.of("got the book"), wide(picture).labels("words id1"));
        }

        @Test @DisplayName("is not marked as new where its first receipt is merely left out")
        void hiddenReceipt() throws Exception {
            SpaceTime part = SHOP.follow("book").without(e -> e.seq() < 4);
            assertEquals(List.of(), receivers(part));
            assertEquals(2, SpaceTimeTest.elements(part.svg(), "g", "bar").size());
            assertEquals(List.of("B"), receivers(SHOP.follow("book").rows("B", "A")));
        }

        @Test @DisplayName("is one of at most three, and is not blank")
        void refused() {
            assertEquals("a picture can follow up to three values, not 4",
                    refusal(() -> SHOP.follow("a", "b", "c", "d")));
            for (String blank : new String[] {"", " ", null}) {
                assertEquals("follow(…) needs a word, such as \"book\"",
                        refusal(() -> SHOP.follow("book", blank)));
            }
            refusal(() -> SHOP.story().follow(" "));
            refusal(() -> StateTimeline.of(SHOP.trace(), List.of()).follow("a", "b", "c", "d"));
            refusal(() -> Timeline.of("x", "", List.of()).follow(""));
        }
    }

    @Nested @DisplayName("an icon")
    class Icons {

        @Test @DisplayName("can be given to nodes and to followed values")
        void given() {
            assertFalse(SHOP.svg().contains("#ds-cart"));
            assertTrue(SHOP.icon("A B", "cart").svg().contains("#ds-cart"));
            assertFalse(SHOP.icon("A B", "cart").svg().contains("#ds-server"));
            assertTrue(SHOP.follow("book").icon("book", "lamp").svg().contains("#ds-lamp"));
        }

        @Test @DisplayName("with a wrong name is refused, with the names there are")
        void refused() {
            assertTrue(refusal(() -> SHOP.icon("A", "trolley"))
                    .matches("there is no icon \"trolley\"; choose from server, .*cart.*"));
            assertEquals("no node is named C; the nodes are [A, Ann, B]",
                    refusal(() -> SHOP.icon("A C", "cart")));
            refusal(() -> SHOP.icon("A", "crown"));
            refusal(() -> SHOP.icon("A", null));
            refusal(() -> SHOP.icon(" ", "cart"));
            refusal(() -> SHOP.story().icon("C", "cart"));
            refusal(() -> StateTimeline.of(SHOP.trace(), List.of()).icon("A", "trolley"));
        }
    }

    @Nested @DisplayName("a reply")
    class Replying {

        private static List<String> hollow(SpaceTime picture) throws Exception {
            return SpaceTimeTest.elements(picture.svg(), "path", "reply").stream()
                    .map(head -> ((Element) head.getParentNode()).getAttribute("data-s")).toList();
        }

        @Test @DisplayName("has a hollow head, even if it is sent long after its request arrived")
        void late() throws Exception {
            assertEquals(Set.of("Copied", "PutOk"), Replies.typesIn(SHOP.trace()));
            assertEquals(List.of("4", "6"), hollow(SHOP));
        }

        @Test @DisplayName("remains one if its request is hidden")
        void hidden() throws Exception {
            assertEquals(List.of("4", "6"), hollow(SHOP.without(e -> e.type().equals("Put"))));
        }

        @Test @DisplayName("is never of the type that it would answer")
        void gossip() {
            assertEquals(Set.of(), Replies.typesIn(of("A B", """
                    0 0 A send - A>B Gossip
                    1 5 B deliver 0 A>B Gossip
                    2 5 B send - B>A Gossip
                    """).trace()));
        }
    }

    @Test @DisplayName("people are outermost, unless the author has chosen the rows")
    void people() throws Exception {
        SpaceTime two = of("A Ann Bob B", "0 0 A log - - \"here\"\n");
        SpaceTime ordered = two.rows("A", "Ann", "Bob", "B");
        for (int width : Stills.WIDTHS) {
            assertEquals(List.of("Ann", "A", "B", "Bob"), Stills.of(two, width).labels("head"));
            assertEquals(List.of("A", "Ann", "Bob", "B"), Stills.of(ordered, width).labels("head"));
        }
        assertEquals(List.of("Ann", "A", "B", "Bob"),
                Stills.of(two.story(), Sizes.WIDE).labels("head"));
        assertEquals(List.of("A", "Ann", "Bob", "B"),
                Stills.of(ordered.story(), Sizes.WIDE).labels("head"));

        var timeline = StateTimeline.of(SHOP.trace(), List.of()).messages(Event::type);
        assertEquals(List.of("A", "B", "Ann"), Stills.of(timeline, Sizes.WIDE).labels("head"));
        assertEquals(List.of("A", "Ann", "B"),
                Stills.of(timeline.rows("A", "Ann", "B"), Sizes.WIDE).labels("head"));
    }

    @Test @DisplayName("the lane of a node with a single changing field is a bar")
    void bar() throws Exception {
        SpaceTime picture = of("A B", """
                0 0 A start - - | stock=1 | limit=3
                1 0 B start - - | sold=0 | seen=0
                2 10 A send - A>B Sell
                3 20 B deliver 2 A>B Sell | sold=1 | seen=1
                4 20 B send - B>A Sold
                5 30 A deliver 4 B>A Sold | stock=0
                6 60 B log - - "done"
                """);
        for (int width : Stills.WIDTHS) {
            assertEquals(List.of("stock 1", "stock 0"), Stills.of(picture, width).labels("words"));
        }
    }

    @Test @DisplayName("there is exactly one callout: the last violation, or else the last mark")
    void callout() throws Exception {
        SpaceTime marked = SHOP.mark(1, "stored").mark(3, "copied");
        SpaceTime wrong = SHOP.violation(1, "early").violation(3, "twice").mark(7, "told");
        StateTimeline timeline = StateTimeline.of(SHOP.trace(), List.of()).messages(Event::type)
                .violation(e -> e.seq() == 1, "early").violation(e -> e.seq() == 3, "twice")
                .mark(e -> e.seq() == 7, "told");
        for (int width : Stills.WIDTHS) {
            assertEquals(List.of(), Stills.of(SHOP, width).labels("callout"));
            assertBubbles(Stills.of(marked, width), "ink", "copied", "stored");
            assertBubbles(Stills.of(marked.story(), width), "ink", "copied", "stored");
            assertBubbles(Stills.of(wrong, width), "harm", "twice", "told", "early");
            assertBubbles(Stills.of(wrong.story(), width), "harm", "twice", "told", "early");
            assertBubbles(Stills.of(timeline, width), "harm", "twice", "told", "early");
        }
    }

    private static void assertBubbles(Measured picture, String tone, String callout,
                                      String... others) {
        assertEquals(List.of(callout), picture.labels("callout"));
        assertEquals(List.of(callout), picture.labels("callout " + tone));
        assertEquals(List.of(others), picture.labels("speech"));
    }
}
