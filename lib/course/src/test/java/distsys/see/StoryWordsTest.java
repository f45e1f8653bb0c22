package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.see.StoryTest.rows;
import static distsys.see.StoryTest.words;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Run;
import distsys.algo.raft.Raft;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.canvas.Palette;
import distsys.see.html.HtmlCard;
import distsys.see.html.Sizes;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The words and signs of a story")
class StoryWordsTest {

    /** The first server is active, and sends two long entries to the others, who say that they have them. */
    static final class Copier extends Node<Object> {
        enum Role { STANDBY, ACTIVE }

        record Entry(int term, String command) {}

        record Write(String text) {}

        Role role = Role.STANDBY;
        final List<Entry> log = new ArrayList<>();
        int heard;

        @Override protected void start() {
            if (id().index() > 0) return;
            role = Role.ACTIVE;
            after(ms(5), new Write("the first of two long entries"));
            after(ms(25), new Write("the second of two long entries"));
        }

        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Write(String text)) {
                log.add(new Entry(1, text));
                for (NodeId peer : peers()) send(peer, log.getLast());
            } else if (msg instanceof Entry entry) {
                log.add(entry);
                heard++;
                log("has stored " + entry.command() + ", and takes a great many words to say so");
            }
        }
    }

    /** The second entry does not reach n1. */
    static final Run<Copier> RUN = cluster(3, Copier::new).latency(constant(ms(10))).partition(ms(20), ms(40), 1).run(ms(45));

    private final RunStory story = RUN.story();

    private static List<String> faults(RunStory story) throws Exception {
        return LessonStoriesTest.faults(story.html());
    }

    @Test @DisplayName("give the colour of leaders to an active node, and to no value that does not lead")
    void colours() {
        assertEquals(List.of(1, 0), List.of(story.story().bands().palette.look("ACTIVE"), story.story().bands().palette.look("STANDBY")));
        Palette counted = story.colour("heard").story().bands().palette;
        assertTrue(counted.values().stream().noneMatch(value -> counted.look(value) == 1));
    }

    @Test @DisplayName("wrap a long quote, and reword it or leave it out as the author says")
    void quotes() throws Exception {
        assertEquals(List.of(), faults(story));
        Measured picture = Stills.of(story, Sizes.WIDE);
        assertEquals(3, picture.labels("speech").stream().filter(quote -> quote.matches("has stored .* to say so")).count());
        assertTrue(picture.words("lb").stream().noneMatch(line -> line.matches("has stored .* to say so")), "on one line");
        RunStory reworded = story.quotes(quote -> quote.contains("first") ? "stored" : "");
        assertEquals(List.of("stored", "stored"), Stills.of(reworded, Sizes.WIDE).labels("speech"));
        assertNotEquals(story.text(), reworded.text());
    }

    @Test @DisplayName("write the entries of a short log in full, or in the author's words")
    void entries() throws Exception {
        assertTrue(rows(story).get(1).endsWith("1|\"the second of two long entries\""), rows(story).get(1));
        assertEquals("active|1|first|1|second", rows(story.entries(entry -> entry.split(" ")[1])).getFirst());
    }

    @Test @DisplayName("name values and choose fields as the author says")
    void naming() throws Exception {
        RunStory named = story.naming("standby", "waits its turn");
        assertEquals("waits its turn", rows(named.fields()).getLast());
        assertEquals("waits its turn|heard 2", rows(named.fields("heard")).getLast());
        assertEquals("no line is coloured as idle; the values are [standby, active]",
                assertThrows(IllegalArgumentException.class, () -> story.naming("idle", "resting")).getMessage());
        assertThrows(IllegalArgumentException.class, () -> story.fields("seen"));
    }

    @Test @DisplayName("end a lost message in the one tear of its partition, where it can be marked")
    void lost() throws Exception {
        RunStory marked = story.mark(e -> e.kind() == Kind.DROP, "n1 misses it");
        Measured picture = Stills.of(marked, Sizes.WIDE);
        Event drop = RUN.trace().ofKind(Kind.DROP).getFirst();
        assertEquals(1, picture.tears.size());
        assertTrue(picture.tears.getFirst().contains(picture.crosses.getFirst()));
        assertTrue(words(marked).contains("n1 misses it") && words(marked).stream().anyMatch(line -> line.startsWith("partition")));
        assertEquals(List.of(), faults(marked));
        assertTrue(story.select(drop.seq()).story().chosen().seq() < drop.seq(),
                "the page opens at the step before the loss, not at the end");
    }

    @Test @DisplayName("give a violation other words")
    void relabel() throws Exception {
        List<String> words = words(StoryPages.explored().story().relabel("both work"));
        assertTrue(words.contains("both work") && words.stream().noneMatch(line -> line.startsWith("fails")), words.toString());
        RunStory failed = cluster(3, Copier::new).always("empty", all -> all.stream().allMatch(n -> n.log.isEmpty())).run(ms(45)).story();
        assertTrue(words(failed).contains("fails: empty"));
        assertTrue(words(failed.relabel("an entry")).contains("an entry") && !words(failed.relabel("an entry")).contains("fails: empty"));
        assertThrows(IllegalStateException.class, () -> story.relabel("nothing"));
    }

    @Test @DisplayName("leave out logs that are empty throughout, and a quote that only repeats its band")
    void election() throws Exception {
        RunStory election = cluster(3, Raft::new).seed(1).run(ms(400)).story();
        List<String> words = words(election);
        assertTrue(words.contains("leader, term 1"), words.toString());
        for (String absent : List.of("empty log", "next", "dashed: not committed", "leader of term 1")) {
            assertFalse(words.contains(absent), absent);
        }
    }

    @Test @DisplayName("are one sentence if a node fails as it starts")
    void blank() {
        class Failing extends Node<String> {
            @Override protected void start() {
                throw new IllegalStateException("no configuration");
            }

            @Override protected void receive(NodeId from, String msg) {}
        }
        Run<?> run = cluster(3, Failing::new).run(ms(10));
        for (Shown shown : List.of(run.story().title("n0 leads"), run.beliefs())) {
            assertEquals(HtmlCard.sentence(shown.text()), shown.html());
            assertTrue(shown.text().startsWith("n0 at 0 ms, in start()"), shown.text());
            assertNull(shown.png());
        }
    }
}
