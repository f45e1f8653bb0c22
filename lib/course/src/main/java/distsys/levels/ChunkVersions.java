package distsys.levels;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.GameLevel;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * How GFS recognizes a stale replica (Ghemawat, Gobioff and Leung, 2003, section 4.5), with two replicas and one lease. The paper does not
 * spell out the exchange that raises the version, so those details are ours.
 */
final class ChunkVersions {

    record NewVersion(int version) {}
    record Saved() {}
    record GiveUp() {}
    record Lease(int version, boolean alone) {}
    record Apply() {}
    record Applied() {}
    record Tick() {}
    record Heartbeat(int version) {}

    private static final List<String> NAMES = List.of("cs1", "master", "cs2");
    private static final int MASTER = 1;

    static class Master extends Node<Object> {
        int version = 2;
        boolean granted;
        final SortedSet<NodeId> current = new TreeSet<>();

        @Override protected void start() {
            broadcast(new NewVersion(version));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Saved m) on(from, m);
            if (message instanceof GiveUp m) on(m);
            if (message instanceof Heartbeat m) on(from, m);
        }

        void on(NodeId from, Saved m) {
            if (granted) return;
            current.add(from);
            if (current.size() == 2) grantLease();
            else after(ms(1_000), new GiveUp());
        }

        void on(GiveUp m) {
            version++;
            grantLease();
        }

        void on(NodeId from, Heartbeat m) {
            if (!granted) return;
            if (m.version() < version) return;
            current.add(from);
        }

        void grantLease() {
            granted = true;
            cancel(new GiveUp());
            send(current.first(), new Lease(version, current.size() == 1));
        }
    }

    static final class RaisesOnce extends Master {
        @Override void on(GiveUp m) {
            grantLease();
        }
    }

    static final class Chunkserver extends Node<Object> {
        int version = 1;
        boolean primary, hasRecord, done;

        @Override protected void start() {
            after(ms(1_000), new Tick());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof NewVersion m) on(from, m);
            if (message instanceof Lease m) on(m);
            if (message instanceof Apply m) on(from, m);
            if (message instanceof Applied m) on(m);
            if (message instanceof Tick m) on(m);
        }

        void on(NodeId master, NewVersion m) {
            version = m.version();
            send(master, new Saved());
        }

        void on(Lease m) {
            version = m.version();
            primary = true;
            hasRecord = true;
            if (m.alone()) done = true;
            else send(otherReplica(), new Apply());
        }

        void on(NodeId from, Apply m) {
            hasRecord = true;
            send(from, new Applied());
        }

        void on(Applied m) {
            done = true;
        }

        void on(Tick m) {
            send(master(), new Heartbeat(version));
            after(ms(1_000), new Tick());
        }

        NodeId master() {
            return members().get(MASTER);
        }

        NodeId otherReplica() {
            return id().index() == 0 ? members().getLast() : members().getFirst();
        }
    }

    private ChunkVersions() {}

    static GameLevel<?> raisedOnce() {
        return model(RaisesOnce::new).play().original(model(Master::new))
                .story("Two servers hold copies of a file. Before a record is written, the master announces a new version number; servers "
                        + "that report it count as current. If one stays silent, the master raises the number again and continues "
                        + "without it. Someone drops this second increase.")
                .goal("Can a server count as current without the record, once the write is done?")
                .smallPrint("A lease is the permission to write. The paper on the Google File System leaves some of these details open.")
                .nudge("When a server stays silent, what does the master know about its version?")
                .reasons("A server that is left out keeps its old version.", "The write waits for every server that answered.",
                        "The master ignores a “saved” that comes late.")
                .moral("The silent server got version 2 but not the record, so its stale copy passed for current. Silence does not mean "
                        + "that a message was lost. To leave a server out, use a number that was never sent to it.")
                .code("on").cards(ChunkVersions::describe)
                .label(GiveUp.class, "gray", _ -> "Stop waiting")
                .label(Tick.class, "gray", _ -> "Report version")
                .label(NewVersion.class, "orange", m -> "new number | version " + m.version())
                .label(Saved.class, "green", _ -> "saved")
                .label(Lease.class, "blue", m -> (m.alone() ? "write alone" : "write to both") + " | version " + m.version())
                .label(Apply.class, "blue", _ -> "the record")
                .label(Applied.class, "green", _ -> "written")
                .label(Heartbeat.class, "violet", m -> "report | version " + m.version());
    }

    private static Exploration<Node<?>> model(Supplier<Master> master) {
        return explore(1, Chunkserver::new).with(1, master).with(1, Chunkserver::new).names(NAMES.toArray(String[]::new)).timeouts(3)
                .always("current replicas have the record", s -> {
                    boolean done = s.nodes().stream().anyMatch(node -> node instanceof Chunkserver server && server.done);
                    return !done || ((Master) s.node(MASTER)).current.stream().allMatch(id -> ((Chunkserver) s.node(id.index())).hasRecord);
                });
    }

    private static void describe(Node<?> node, NodeCard card) {
        if (node instanceof Master master) {
            card.status(master.granted ? "decided" : "waiting", master.granted ? "violet" : "gray").row("version", master.version)
                    .row("current", master.current.stream().map(id -> NAMES.get(id.index())).toList());
        }
        if (node instanceof Chunkserver server) {
            if (server.done) card.status("write done", "green");
            else if (server.primary) card.status("writing", "blue");
            else card.status("server", "gray");
            card.row("version", server.version).row("has record", server.hasRecord ? "yes" : "no");
        }
    }
}
