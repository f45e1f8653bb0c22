package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.uniform;

import distsys.Run;
import distsys.model.Client;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.spacetime.Page;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs whose stories are told in tests, and the pages that tools/browser/widgets/story.spec.mjs looks at. */
public final class StoryPages {

    static final String HOSTILE = "<img src=x onerror=\"window.hacked=1\"></script><script>window.hacked=2</script>\n"
            + "|‮שלום 👩‍👩‍👧 ~\"`${window.hacked=3}]]>";

    /** Asks the others whether it may go on, and goes on when all have said yes; two that ask at once both may. */
    static final class Asker extends Node<String> {
        enum Mood { RESTING, ASKING, WORKING }

        Mood mood = Mood.RESTING;
        int yes;

        @Override protected void start() {
            after(ms(1), "ask");
        }

        @Override protected void receive(NodeId from, String msg) {
            switch (msg) {
                case "ask" -> {
                    mood = Mood.ASKING;
                    for (NodeId p : peers()) send(p, "may I");
                }
                case "may I" -> send(from, mood == Mood.WORKING ? "no" : "yes");
                case "yes" -> {
                    yes++;
                    if (yes == peers().size()) mood = Mood.WORKING;
                }
                default -> { }
            }
        }
    }

    private StoryPages() {}

    /** Two seconds of Raft with five servers; the first leader crashes at 900 ms. */
    static Run<?> crash() {
        return cluster(5, () -> new LearnersRaft(5)).names("S1", "S2", "S3", "S4", "S5").seed(7).latency(uniform(ms(1), ms(10)))
                .client("client", c -> write(c, 0, 5, 260)).crash(1, ms(900), ms(1500)).run(seconds(2));
    }

    /** The same servers; the first leader is parted from the majority and goes on taking writes. */
    static Run<?> partition() {
        return cluster(5, () -> new LearnersRaft(5)).names("S1", "S2", "S3", "S4", "S5").seed(7).latency(uniform(ms(1), ms(10)))
                .client("ann", c -> write(c, 1, 5, 200)).client("bob", c -> {
                    c.pause(ms(700));
                    write(c, 3, 3, 150);
                }).partition(ms(600), ms(1500), 0, 1, 5).run(seconds(2));
    }

    /** Writes, each sent to one server after the other until one has done it. */
    private static void write(Client c, int first, int writes, int pause) {
        c.pause(ms(300));
        int server = first;
        for (int i = 1; i <= writes; i++) {
            for (int tries = 0; tries < 12 && !isDone(c, server, i); tries++) server = (server + 1) % 5;
            c.pause(ms(pause));
        }
    }

    private static boolean isDone(Client c, int server, int value) {
        try {
            return c.call(c.node(server), new LearnersRaft.Put("x", value), ms(100)) instanceof LearnersRaft.PutOk;
        } catch (Client.TimedOut late) {
            return false;
        }
    }

    /** A run that the explorer found, in which two work at once. */
    static SpaceTime explored() {
        return explore(2, Asker::new)
                .always("one works at a time", s -> s.nodes().stream().filter(a -> a.mood == Asker.Mood.WORKING).count() < 2)
                .spaceTime("one works at a time");
    }

    /** What learners write, wherever it can stand. */
    static Trace hostile() {
        NodeId a = new NodeId(0, "A"), b = new NodeId(1, "<i>B</i>");
        return new Trace(Map.of("seed", HOSTILE), List.of(a, b), List.of(new Event(0, 0, a, Kind.START, -1, null, null, ""),
                new Event(1, 0, a, Kind.SEND, -1, a, b, HOSTILE), new Event(2, 5_000_000, b, Kind.DELIVER, 1, a, b, HOSTILE),
                new Event(3, 6_000_000, b, Kind.LOG, -1, null, null, HOSTILE),
                new Event(4, 7_000_000, b, Kind.FAIL, 2, null, null, HOSTILE)),
                Map.of(0L, Map.of("role", "X(" + HOSTILE + ")", "log", "[]"),
                        2L, Map.of("role", HOSTILE, "log", "[E(term=1, command=" + HOSTILE + ")]")), 0, 5);
    }

    /** Writes the pages into a folder. */
    public static void write(Path folder) throws IOException {
        page(folder, "story", crash().story());
        page(folder, "story-partition", partition().story());
        page(folder, "story-explored", explored().story());
        page(folder, "story-hostile", SpaceTime.of(hostile()).title(HOSTILE).story().mark(2, HOSTILE));
    }

    private static void page(Path folder, String name, RunStory story) throws IOException {
        String css = "body{margin:8px;background:#f3f4f6;color:#1f2430}h1{font-size:12px;margin:0}\n"
                + ":root{color-scheme:light dark}@media (prefers-color-scheme:dark){body{background:#15181e;color:#e5e7eb}}\n";
        Files.writeString(folder.resolve(name + ".html"), Page.document("an output", css, "<h1>An output</h1>" + story.html()));
    }
}
