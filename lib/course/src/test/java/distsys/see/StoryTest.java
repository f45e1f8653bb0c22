package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Run;
import distsys.algo.raft.Options;
import distsys.algo.raft.Raft;
import distsys.see.html.Sizes;
import distsys.see.scene.PlayerTrack;
import distsys.see.scene.Scene;
import distsys.see.story.Scenes;
import distsys.see.text.Log;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

@DisplayName("The story of a run")
class StoryTest {

    private static String svg(RunStory story) {
        return LessonStoriesTest.svg(story.html());
    }

    /** The words of each server's state, separated by bars. Rows below the lanes have a heading, and begin with a name. */
    static List<String> rows(RunStory story) throws Exception {
        var rows = new ArrayList<String>();
        for (Element row : SpaceTimeTest.elements(svg(story), "g", "row")) {
            NodeList texts = row.getElementsByTagName("text");
            rows.add(IntStream.range(0, texts.getLength()).mapToObj(i -> texts.item(i).getTextContent()).collect(joining("|")));
        }
        return rows;
    }

    static List<String> words(RunStory story) throws Exception {
        return SpaceTimeTest.elements(svg(story), "text", null).stream().map(Element::getTextContent).toList();
    }

    @Nested @DisplayName("of Raft")
    class OfRaft {

        private final Run<?> run = StoryPages.crash();
        private final RunStory story = run.story();

        @Test @DisplayName("says who leads when, in title, text and picture")
        void leaders() throws Exception {
            assertEquals("S2 is leader from 181 ms, S5 from 1.067 s", story.story().title());
            assertTrue(story.text().contains("S2: leader, term 1, from 181 ms to 900 ms."), story.text());
            assertTrue(story.text().contains("S1’s log: 5 entries, the last of term 2, 5 committed."), story.text());
            List<String> words = words(story);
            assertTrue(words.containsAll(List.of("leader, term 1", "leader, term 2", "crashed", "restarts")), words.toString());
        }

        @Test @DisplayName("leaves out what changed nothing, and counts it")
        void routine() {
            long drawn = story.story().scenes().ways.size(), left = story.story().scenes().hidden.values().stream().mapToInt(n -> n).sum();
            assertEquals(run.delivered() + run.lost(), drawn + left);
            assertTrue(story.story().left().startsWith("not drawn: " + left + " messages that changed nothing but match and next ("),
                    story.story().left());
            assertTrue(drawn < left);
        }

        @Test @DisplayName("draws what led to something, though it changed nothing itself")
        void leadsToSomething() {
            for (Scenes.Way w : story.story().scenes().ways) {
                if (!w.send().type().equals("NotLeader")) continue;
                Scenes.Scene refusal = story.story().scenes().of(w.send().seq());
                assertTrue(story.story().scenes().ways.stream().anyMatch(put -> put.end().seq() == refusal.seq()),
                        "a refusal without its request");
            }
        }

        @Test @DisplayName("draws entries by their terms alone if it is told to, so that twelve fit")
        void terms() throws Exception {
            var given = Options.PAPER.withLogs("1 1 1 4 4 5 5 6 6 6 7 7", "1 1 1 2");
            RunStory logs = cluster(2, () -> new Raft(given)).run(ms(1)).logs("log");
            assertTrue(rows(logs).get(1).startsWith("n0|follower, term 7|1–6|5|Put(x, 7)|"), rows(logs)::toString);
            assertEquals("n0|follower, term 7|1|1|1|4|4|5|5|6|6|6|7|7", rows(logs.terms()).get(1));
        }

        @Test @DisplayName("hides and shows types of messages as it is told")
        void types() {
            assertTrue(story.hide("Appended").story().scenes().ways.stream().noneMatch(w -> w.send().type().equals("Appended")));
            long votes = run.events().stream().filter(e -> e.type().equals("Vote") && e.kind() != Kind.SEND).count();
            assertEquals(votes, story.show("Vote").story().scenes().ways.stream().filter(w -> w.send().type().equals("Vote")).count());
        }

        @Test @DisplayName("shows each log after the chosen step: entries, what is committed, the leader's marks")
        void logs() throws Exception {
            Event third = run.events().stream().filter(e -> e.kind() == Kind.DELIVER && e.node().name().equals("S2")
                    && e.type().equals("Put") && e.payload().contains("value=3")).findFirst().orElseThrow();
            List<String> rows = rows(story.select(third.seq()));
            Scene scene = story.select(third.seq()).story().flipbook().scene();
            assertEquals("S2 receives Put(x, 3) from client.", scene.words(scene.keyFrame()));
            assertEquals("logs at 876 ms|1|2|3", rows.get(0));
            assertEquals("S2|leader, term 1|1|Put(x, 1)|1|Put(x, 2)|1|Put(x, 3)", rows.get(2));
            assertEquals("S3|follower, term 1|1|Put(x, 1)|1|Put(x, 2)|match|next", rows.get(3));
            assertEquals("S2|crashed", rows(story.select(run.trace().ofKind(Kind.CRASH).getFirst().seq())).get(2));
        }

        @Test @DisplayName("colours by another field, and writes a number where it changes")
        void colour() throws Exception {
            List<String> words = words(story.colour("term"));
            assertTrue(words.contains("term 1") && words.contains("term 2"), words.toString());
        }

        @Test @DisplayName("folds idle time, and says so")
        void folds() throws Exception {
            List<PlayerTrack.Step> steps = story.story().flipbook().scene().track(Sizes.WIDE, 0).steps();
            List<Scenes.Way> ways = story.story().scenes().ways;
            long slowest = ways.stream().mapToLong(w -> w.end().time() - w.send().time()).max().orElseThrow();
            double widest = new Measured(svg(story)).arrows.stream()
                    .mapToDouble(a -> a.pieces().getLast().getX2() - a.pieces().getFirst().getX1()).max().orElseThrow();
            double toScale = (double) Sizes.WIDE * slowest / run.trace().end();
            assertTrue(widest > 2 * toScale, widest + " pixels, and " + toScale + " to scale");
            for (int i = 1; i < steps.size(); i++) assertTrue(steps.get(i - 1).x() <= steps.get(i).x(), "step " + i);
            assertTrue(words(story).contains("idle time skipped"));
        }

        @Test @Tag("slow") @DisplayName("has the same bytes each time, few enough for an output")
        void bytes() {
            String html = story.html();
            assertEquals(html, StoryPages.crash().story().html());
            int size = html.getBytes(StandardCharsets.UTF_8).length + story.png().length * 4 / 3 + story.text().length();
            assertTrue(size < 200_000, size + " bytes");
        }
    }

    @Test @DisplayName("marks entries that are not as the leader has them")
    void overwritten() throws Exception {
        Run<?> run = StoryPages.partition();
        long healed = run.trace().ofKind(Kind.HEAL).getFirst().seq();
        List<String> rows = rows(run.story().select(run.events().stream().filter(e -> e.seq() > healed && e.kind() == Kind.DELIVER
                && e.type().equals("Append") && e.node().name().equals("S1")).findFirst().orElseThrow().seq()));
        assertEquals(2, rows.get(2).chars().filter(c -> c == '≠').count(), rows.get(2));
        assertEquals(0, rows.get(1).chars().filter(c -> c == '≠').count(), rows.get(1));
    }

    @Test @DisplayName("tells what the explorer found in steps, and shows the states where it goes wrong")
    void explored() throws Exception {
        RunStory story = StoryPages.explored().story();
        assertTrue(story.story().title().startsWith("“one works at a time” fails after 6 steps"), story.story().title());
        assertFalse(story.text().matches("(?s).*\\d ms.*"), story.text());
        assertEquals(List.of("working|yes 1", "working|yes 1"), rows(story));
        assertTrue(words(story).contains("at step 6"), "when the nodes were in these states");
    }

    @Test @DisplayName("can point at a partition, which happens at no node")
    void partition() throws Exception {
        RunStory story = SpaceTime.of(Traces.lostUpdate()).story().violation(e -> e.kind() == Kind.CUT, "n3 is alone");
        assertEquals(List.of("n3 is alone"), new Measured(svg(story)).labels("callout harm"));
    }

    @Test @Tag("slow") @DisplayName("of a long run is a part, with the end of its logs, and fits into an output")
    void longRun() throws Exception {
        Run<?> run = cluster(9, () -> new LearnersRaft(9)).seed(3).client("client", c -> {
            for (int i = 0; i < 300; i++) {
                c.pause(ms(10));
                for (int n = 0; n < 9; n++) c.tell(c.node(n), new LearnersRaft.Put("key", i));
            }
        }).run(seconds(3));
        RunStory story = run.story().select(run.events().getLast().seq());
        assertTrue(story.story().subtitle().contains("shown: 50 of "), story.story().subtitle());
        assertTrue(rows(story).get(1).matches("n0\\|[^|]+\\|1–\\d+\\|.*"), rows(story).get(1));
        int size = story.html().length() + story.png().length * 4 / 3 + story.text().length();
        assertTrue(size < 200_000, size + " bytes");
    }

    @Test @DisplayName("of a node without fields, messages or anything is still a picture")
    void nothing() {
        assertTrue(SpaceTime.of(cluster(1, StoryPages.Asker::new).run(ms(0)).trace()).story().png().length > 0);
        RunStory lost = SpaceTime.of(Traces.lostUpdate()).story();
        assertTrue(lost.text().startsWith("story of a run: 3 nodes, 7 messages, 1 lost, 1 crash."), lost.text());
    }

    @Test @DisplayName("shows as text what learners write")
    void hostile() throws Exception {
        RunStory story = SpaceTime.of(StoryPages.hostile()).title(StoryPages.HOSTILE).story();
        assertFalse(story.html().replaceAll("(?s)<script>.*", "").contains("<img src=x"));
        assertFalse(svg(story).contains("<img"));
        assertEquals(0, SpaceTimeTest.elements(svg(story), "script", null).size());
    }

    @Test @Tag("slow") @DisplayName("keeps the rules for pictures")
    void rules() throws Exception {
        for (RunStory story : List.of(StoryPages.crash().story(), StoryPages.partition().story(), StoryPages.explored().story())) {
            assertEquals(List.of(), LessonStoriesTest.faults(story.html()));
            for (Scenes.Way w : story.story().scenes().ways) {
                String name = w.send().type().replace("\"", "");
                assertTrue(words(story).stream().anyMatch(text -> text.contains(name)), name + " has no label");
            }
        }
    }

    @Test @DisplayName("names the fields there are if one is asked for that is not there or is no list")
    void noSuchField() {
        Run<?> run = StoryPages.crash();
        String absent = assertThrows(IllegalArgumentException.class, () -> run.logs("entries")).getMessage();
        assertTrue(absent.startsWith("no node has a field \"entries\"; its nodes have term, votedFor, log, role"), absent);
        String number = assertThrows(IllegalArgumentException.class, () -> run.logs("term")).getMessage();
        assertTrue(number.startsWith("\"term\" is not a list"), number);
        String type = assertThrows(IllegalArgumentException.class, () -> run.story().hide("Apend")).getMessage();
        assertTrue(type.contains("there is Append, Appended"), type);
    }

    @Test @DisplayName("reads a log from a list or from an object with a snapshot before it")
    void reading() {
        assertEquals(new Log(0, List.of(new Log.Entry(1, "Put(x, 1)"), new Log.Entry(2, "\"a, (b\""))),
                Log.of("[Entry(term=1, command=Put(key=\"x\", value=1), client=c), Entry(term=Term(value=2), command=\"a, (b\")]"));
        assertEquals(new Log(40, List.of(new Log.Entry(3, "Get(x)"))),
                Log.of("Log(snapshotIndex=40, snapshotTerm=2, entries=[Entry(term=3, command="
                        + "Numbered(client=c, number=7, operation=Get(key=\"x\")))], unsaved=0)"));
        assertEquals(0, Log.of("[Entry(term=0, command=null)]").last(), "an entry of term 0 only holds the place");
        assertFalse(Log.isIn("[1, 2]"));
    }
}
