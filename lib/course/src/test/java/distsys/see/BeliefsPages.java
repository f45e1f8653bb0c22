package distsys.see;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;

import distsys.Run;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.spacetime.Page;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs in which members accuse each other, and the pages that tools/browser/widgets/beliefs.spec.mjs looks at. */
public final class BeliefsPages {

    /**
     * Pings one other a second, suspects who does not answer, gives up after three seconds, and tells whomever it speaks to all it
     * believes.
     */
    public static final class Neighbour extends Node<Object> {

        enum State { ALIVE, SUSPECT, DEAD }

        record Held(State state, int life) {}

        record Ping(Map<NodeId, Held> news) {}

        record Pong(Map<NodeId, Held> news) {}

        record Turn() {}

        record Late(NodeId who) {}

        record GiveUp(NodeId who) {}

        final SortedMap<NodeId, Held> beliefs = new TreeMap<>();

        @Override protected void start() {
            after(ms(100 * id().index()), new Turn());
        }

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case Turn _ -> {
                    var alive = new ArrayList<>(peers());
                    alive.removeIf(p -> beliefs.containsKey(p) && beliefs.get(p).state() == State.DEAD);
                    if (!alive.isEmpty()) {
                        NodeId one = alive.get(random().nextInt(alive.size()));
                        send(one, new Ping(Map.copyOf(beliefs)));
                        after(ms(300), new Late(one));
                    }
                    after(seconds(1), new Turn());
                }
                case Ping(var news) -> {
                    hear(news);
                    send(from, new Pong(Map.copyOf(beliefs)));
                }
                case Pong(var news) -> {
                    cancel(new Late(from));
                    hear(news);
                }
                case Late(var who) -> hear(Map.of(who, new Held(State.SUSPECT, life(who))));
                case GiveUp(var who) -> {
                    if (beliefs.get(who).state() == State.SUSPECT) beliefs.put(who, new Held(State.DEAD, life(who)));
                }
                default -> throw new IllegalArgumentException("" + msg);
            }
        }

        private int life(NodeId who) {
            return beliefs.containsKey(who) ? beliefs.get(who).life() : 0;
        }

        private void hear(Map<NodeId, Held> news) {
            new TreeMap<>(news).forEach((who, held) -> {
                Held mine = beliefs.getOrDefault(who, new Held(State.ALIVE, 0));
                boolean newer = held.life() > mine.life() || held.life() == mine.life() && held.state().compareTo(mine.state()) > 0;
                if (!newer) return;
                boolean slander = who.equals(id()) && held.state() != State.ALIVE;
                beliefs.put(who, slander ? new Held(State.ALIVE, held.life() + 1) : held);
                if (held.state() == State.SUSPECT && !slander) after(seconds(3), new GiveUp(who));
            });
        }
    }

    private BeliefsPages() {}

    /** A cable is cut for a minute, and each side holds the other for dead for ever. */
    static Run<Neighbour> cut(int nodes) {
        int[] side = new int[nodes / 2];
        for (int i = 0; i < side.length; i++) side[i] = i;
        return cluster(nodes, Neighbour::new).seed(1).partition(seconds(10), seconds(70), side).run(seconds(120));
    }

    /** One member crashes and comes back, and messages are lost. */
    static Run<Neighbour> crash() {
        return cluster(6, Neighbour::new).seed(3).loss(0.1).crash(4, seconds(8), seconds(25)).run(seconds(40));
    }

    /** Writes the pages into a folder. */
    public static void write(Path folder) throws IOException {
        page(folder, "beliefs", cut(10).beliefs());
        page(folder, "beliefs-crash", crash().beliefs());
        page(folder, "beliefs-crowd", cut(30).beliefs());
        page(folder, "beliefs-hostile", Beliefs.of(SpaceTime.of(hostile()).title(StoryPages.HOSTILE), null).title(StoryPages.HOSTILE));
    }

    /** Names that want to be more than names. */
    static Trace hostile() {
        NodeId a = new NodeId(0, "A"), b = new NodeId(1, "<i>B</i>");
        return new Trace(Map.of("seed", StoryPages.HOSTILE), List.of(a, b), List.of(new Event(0, 0, a, Kind.START, -1, null, null, ""),
                new Event(1, 5_000_000, a, Kind.FIRE, -1, null, null, StoryPages.HOSTILE)),
                Map.of(0L, Map.of("beliefs", "{}"), 1L, Map.of("beliefs", "{<i>B</i>: Belief(status=DEAD, by=A)}")), 0, 2);
    }

    private static void page(Path folder, String name, Beliefs beliefs) throws IOException {
        String css = "body{margin:8px;background:#f3f4f6;color:#1f2430}h1{font-size:12px;margin:0}\n"
                + ":root{color-scheme:light dark}@media (prefers-color-scheme:dark){body{background:#15181e;color:#e5e7eb}}\n";
        Files.writeString(folder.resolve(name + ".html"), Page.document("an output", css, "<h1>An output</h1>" + beliefs.html()));
    }

    /** Writes them into the folder that is given, without those of other tests. */
    public static void main(String[] folder) throws IOException {
        write(Path.of(folder[0]));
    }
}
