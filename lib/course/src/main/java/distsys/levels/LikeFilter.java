package distsys.levels;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.GameLevel;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Lesson 13's likes: a duplicate filter that is saved atomically with its effect (Lee et al., "Implementing Linearizability at Large
 * Scale and Low Latency", 2015, section 3). Each client makes one request, so its name serves as the key.
 */
final class LikeFilter {

    record Like() {}
    record Counted() {}
    record Retry() {}
    record Saved(List<NodeId> seen, int likes) {}

    private static final int SERVER = 1;
    private static final Saved EMPTY = new Saved(List.of(), 0);

    static class Server extends Node<Like> {
        final Set<NodeId> seen = new TreeSet<>();
        int likes;

        @Override protected void start() {
            Saved saved = disk().read("state", EMPTY);
            seen.addAll(saved.seen());
            likes = saved.likes();
        }

        @Override protected void receive(NodeId from, Like message) {
            on(from, message);
        }

        void on(NodeId client, Like m) {
            if (!seen.contains(client)) {
                seen.add(client);
                likes++;
                save();
            }
            send(client, new Counted());
        }

        void save() {
            disk().write("state", new Saved(List.copyOf(seen), likes));
            disk().sync();
        }
    }

    static final class TwoWrites extends Server {
        @Override void on(NodeId client, Like m) {
            if (!seen.contains(client)) {
                seen.add(client);
                save();
                likes++;
                save();
            }
            send(client, new Counted());
        }
    }

    static final class Fan extends Node<Object> implements ClientNode {
        boolean isDone;

        @Override protected void start() {
            sendLike();
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Retry m) on(m);
            if (message instanceof Counted m) on(from, m);
        }

        void on(Retry m) {
            sendLike();
        }

        void on(NodeId server, Counted m) {
            isDone = true;
            cancel(new Retry());
        }

        void sendLike() {
            send(members().get(SERVER), new Like());
            after(ms(50), new Retry());
        }
    }

    private LikeFilter() {}

    static GameLevel<?> twoWrites() {
        return model(TwoWrites::new).play().original(model(Server::new)).crashing("server")
                .story("Ann and Bob each like a post, and retry until they hear “counted”. The server remembers their names, so that no "
                        + "like counts twice. It used to save the name and the count in one disk write. To be extra safe, someone "
                        + "saves the name first.")
                .goal("Can both hear “counted” while the count is still 0?")
                .smallPrint("Only the server can crash, even halfway through a step. Each client likes once, so there are no request ids.")
                .nudge("The server can crash halfway through a step. What is on its disk then, and how will it treat a retry?")
                .reasons("The saved count never goes down.", "The server responds only after both writes.",
                        "A retry makes up for any lost like.")
                .moral("Each crash kept the name but lost the like, so the retry looked like a duplicate. Saving the count first is no "
                        + "better: the retry would count again. Save both in one atomic write.")
                .code("on").cards(LikeFilter::describe)
                .label(Retry.class, "gray", _ -> "Retry")
                .label(Like.class, "orange", _ -> "like")
                .label(Counted.class, "green", _ -> "counted");
    }

    private static Exploration<Node<?>> model(Supplier<Server> server) {
        return explore(1, Fan::new).with(1, server).with(1, Fan::new).names("Ann", "server", "Bob").timeouts(2).crashes(2).restarts(2)
                .sometimes("miscounted", s -> s.nodes().stream()
                        .allMatch(node -> node instanceof Fan fan ? fan.isDone : ((Server) node).likes == 0));
    }

    private static void describe(Node<?> node, NodeCard card) {
        if (node instanceof Fan fan) {
            card.status(fan.isDone ? "done" : "waiting", fan.isDone ? "green" : "gray").row("heard", fan.isDone ? "counted" : null);
        }
        if (node instanceof Server server) {
            Saved saved = card.saved("state") instanceof Saved state ? state : EMPTY;
            card.status("running", "blue").row("count", server.likes).row("seen", server.seen)
                    .row("disk", saved.likes() + (saved.seen().isEmpty() ? "" : " " + saved.seen()));
        }
    }
}
