package distsys.see.view;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.uniform;

import distsys.ClusterView;
import distsys.Run;
import distsys.Views;
import distsys.algo.commit.Party;
import distsys.algo.commit.TwoPhase;
import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Server;
import distsys.algo.gfs.Chunkserver;
import distsys.algo.gfs.Data;
import distsys.algo.gfs.FileClient;
import distsys.algo.gfs.Master;
import distsys.algo.paxos.Decree;
import distsys.algo.raft.Raft;
import distsys.algo.raft.RaftClient;
import distsys.algo.raft.Role;
import distsys.algo.swim.Swim;
import distsys.model.Node;
import distsys.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** The runs whose views are tested, and the pages that tools/browser/widgets/view.spec.mjs looks at. */
public final class ViewPages {

    static final String HOSTILE = "<img src=x onerror=\"window.hacked=1\"></script><script>window.hacked=2</script>\n"
            + "|\u202Eשלום 👩‍👩‍👧 ~\"`${window.hacked=3}]]>";

    /** Gossips a counter for ever; each round makes four events. */
    static final class Chatter extends Node<Object> {
        record Tick() {}
        record Count(int seen) {}

        int count;

        @Override protected void start() {
            after(ms(10 + random().nextInt(20)), new Tick());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Count(int seen)) {
                count = Math.max(count, seen) + 1;
            } else {
                send(anyPeer(), new Count(count));
                after(ms(20), new Tick());
            }
        }
    }

    /** Puts markup wherever a node can. */
    static final class Vandal extends Node<String> {
        String said = "";

        @Override protected void start() {
            if (id().index() == 0) send(anyPeer(), HOSTILE);
        }

        @Override protected void receive(NodeId from, String text) {
            said = text;
            disk().write(HOSTILE, text);
            log(text);
        }
    }

    /** n0 proposes at once, n1 while that is under way, and n2 never. */
    static final class Rival extends Decree {
        @Override protected Duration pause() {
            return id().index() == 0 && now().isZero() ? ms(1) : id().index() == 1 && now().isZero() ? ms(8) : seconds(1);
        }
    }

    static final class Appender extends FileClient {
        Appender() {
            super(16);
        }

        @Override protected void next() {
            if (megabytes() == 0) append("log", new Data("r1", 1));
        }
    }

    static final class Hopeful extends TwoPhase {
        @Override protected void late() {
            if (isPrepared()) finish(true);
            else super.late();
        }
    }

    private ViewPages() {}

    static Run<?> raft() {
        return cluster(5, Raft::new).seed(1).client("Ann", c -> {
            c.pause(ms(300));
            var store = new RaftClient(c, 5);
            store.put("x", 1);
            c.pause(ms(600));
            store.put("x", 2);
        }).crash(node -> node instanceof Raft server && server.role() == Role.LEADER, ms(500), ms(1200)).run(ms(1500));
    }

    static Run<TwoPhase> sale() {
        return cluster(3, TwoPhase::new).names("shop", "bankA", "bankB").latency(constant(ms(5))).run(ms(300));
    }

    static Run<Chatter> chatter(int nodes, int events) {
        return cluster(nodes, Chatter::new).run(ms(5L * events / nodes));
    }

    static ClusterView explored() {
        return explore(3, Hopeful::new).names("shop", "bankA", "bankB").timersInOrder().crashes(1).restarts(1)
                .always("all or nothing", s -> s.nodes().stream().map(Party::finished).filter(Objects::nonNull).distinct().count() < 2)
                .view("all or nothing");
    }

    static ClusterView hostile() {
        return cluster(2, Vandal::new).names("A", "B").run().view().title(HOSTILE).subtitle(HOSTILE).region(HOSTILE, "B")
                .role("B", HOSTILE).row(HOSTILE, "said").mark(e -> e.isMessage(), HOSTILE);
    }

    /** By the name of the page. */
    public static Map<String, ClusterView> all() {
        var all = new LinkedHashMap<String, ClusterView>();
        all.put("raft", raft().view(Views.RAFT));
        all.put("raft-write", raft().view(Views.RAFT).request("ClientRequest", -1).until("ClientReply"));
        all.put("raft-guessed", raft().view());
        all.put("paxos", cluster(3, Rival::new).names("A", "B", "C").latency(constant(ms(5))).run(ms(60)).view(Views.PAXOS));
        all.put("commit", sale().view(Views.TWO_PHASE));
        all.put("commit-crash", sale().crashing("shop", ms(18), ms(200)).view(Views.TWO_PHASE));
        all.put("gfs", cluster(1, Master::new).with(3, () -> new Chunkserver(Map.of())).with(1, Appender::new)
                .names("master", "cs1", "cs2", "cs3", "app").latency(constant(ms(2))).run(seconds(1)).view(Views.GFS).clients("app")
                .region("Chunkservers", "Chunkserver").request("Find").diagram());
        NodeId home = Server.ring("cart", IntStream.range(0, 5).mapToObj(NodeId::of).toList()).getFirst();
        all.put("dynamo", cluster(5, () -> new Server(3, 2, 2)).latency(uniform(ms(1), ms(9))).client("Ann", c -> c.call(
                home, new Server.Put(1, "cart", "book", Seen.NONE), ms(100)))
                .run(ms(100)).view(Views.DYNAMO));
        all.put("swim", cluster(4, Swim::new).seed(1).crash(3, ms(100)).run(seconds(8)).view(Views.SWIM));
        all.put("explored", explored());
        all.put("hostile", hostile());
        all.put("long", chatter(9, 10_000).view());
        all.put("dots", chatter(100, 2_000).view());
        return all;
    }

    /** Writes the pages into a folder. */
    public static void write(Path folder) throws IOException {
        for (var view : all().entrySet()) Files.writeString(folder.resolve("view-" + view.getKey() + ".html"), view.getValue().page());
    }
}
