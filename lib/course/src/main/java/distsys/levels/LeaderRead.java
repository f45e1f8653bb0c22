package distsys.levels;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.GameLevel;
import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import java.util.function.Supplier;

/** A read that skips Raft's log, while the leader is being replaced (Ongaro's thesis, 2014, section 6.4). */
final class LeaderRead {

    enum Role { FOLLOWER, CANDIDATE, LEADER }
    record Tick() {}
    record Beat(int term, int round) {}
    record Ack(int term, int round) {}
    record Timeout() {}
    record RequestVote(int term) {}
    record Vote() {}
    record Append(int term, String order) {}
    record Appended() {}
    record Done() {}
    record Get() {}
    record Value(String order) {}

    private static final int FIRST_LEADER = 0, RIVAL = 2, ANN = 3;
    private static final String OLD = "tea", NEW = "coffee";

    static class Server extends Node<Object> {
        Role role = Role.FOLLOWER;
        int term = 1, round;
        String order = OLD;
        NodeId reader;
        boolean isCommitted;

        @Override protected void start() {
            if (id().index() == RIVAL) after(ms(150), new Timeout());
            if (id().index() != FIRST_LEADER) return;
            role = Role.LEADER;
            after(ms(50), new Tick());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Tick m) on(m);
            if (message instanceof Get m) on(from, m);
            if (message instanceof Beat m) on(from, m);
            if (message instanceof Ack m) on(m);
            if (message instanceof Timeout m) on(m);
            if (message instanceof RequestVote m) on(from, m);
            if (message instanceof Vote m) on(m);
            if (message instanceof Append m) on(from, m);
            if (message instanceof Appended m) on(m);
        }

        void on(Tick m) {
            toOthers(new Beat(term, ++round));
        }

        void on(NodeId from, Get m) {
            if (role != Role.LEADER) return;
            reader = from;
            cancel(new Tick());
            toOthers(new Beat(term, ++round));
        }

        void on(NodeId from, Beat m) {
            send(from, new Ack(term, m.round()));
        }

        void on(Ack m) {
            if (m.term() > term) follow(m.term());
            if (role != Role.LEADER) return;
            if (reader == null) return;
            if (m.round() != round) return;
            send(reader, new Value(order));
            reader = null;
        }

        void on(Timeout m) {
            role = Role.CANDIDATE;
            toOthers(new RequestVote(++term));
        }

        void on(NodeId from, RequestVote m) {
            follow(m.term());
            send(from, new Vote());
        }

        void on(Vote m) {
            if (role != Role.CANDIDATE) return;
            role = Role.LEADER; // with its own vote
            order = NEW; // Ann's waiting request
            toOthers(new Append(term, order));
        }

        void on(NodeId from, Append m) {
            follow(m.term());
            order = m.order();
            send(from, new Appended());
        }

        void on(Appended m) {
            if (isCommitted) return;
            isCommitted = true;
            send(members().get(ANN), new Done());
        }

        void follow(int later) {
            role = Role.FOLLOWER;
            term = later;
            reader = null;
            cancel(new Tick());
        }

        void toOthers(Object message) {
            for (NodeId server : group()) if (!server.equals(id())) send(server, message);
        }
    }

    static final class AnyRound extends Server {
        @Override void on(Ack m) {
            if (m.term() > term) follow(m.term());
            if (role != Role.LEADER) return;
            if (reader == null) return;
            send(reader, new Value(order));
            reader = null;
        }
    }

    static final class Customer extends Node<Object> implements ClientNode {
        String confirmed = OLD, read;

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Done m) on(m);
            if (message instanceof Value m) on(m);
        }

        void on(Done m) {
            confirmed = NEW;
            NodeId n0 = members().get(FIRST_LEADER);
            send(n0, new Get());
        }

        void on(Value m) {
            read = m.order();
        }
    }

    private LeaderRead() {}

    static GameLevel<?> anyRound() {
        return model(AnyRound::new).play().original(model(Server::new)).actions(Tick.class)
                .story("If n2 is elected, it changes Ann's order from tea to coffee. She then reads it at n0. Before a leader answers, it "
                        + "sends a round of heartbeats, and waits for one server to confirm that it still leads. Someone stops checking "
                        + "the reply's round.")
                .goal("Can Ann read tea after her coffee is confirmed?")
                .nudge("A reply arrives after Ann's read. What does that tell n0 about when it was sent?")
                .smallPrint("Terms number the elections. Only n2 can time out, n0 has one routine heartbeat, and logs are left out.")
                .reasons("By then, two servers are in the later term.", "Only a reply that arrives after the read counts.",
                        "A reply from a later term makes n0 step down.")
                .moral("The reply was true when it was sent, but that was before n2 was elected. Only a heartbeat sent after the read "
                        + "arrived can prove that the leader had not been replaced by then.")
                .code("on").cards(LeaderRead::describe)
                .label(Tick.class, "gray", _ -> "Heartbeat")
                .label(Timeout.class, "gray", _ -> "Time out")
                .label(Beat.class, "violet", m -> "do I lead? | round " + m.round())
                .label(Ack.class, "green", m -> m.term() == 1 ? "you lead | round " + m.round() : null)
                .label(Ack.class, "gray", m -> "no, term " + m.term() + " | round " + m.round())
                .label(RequestVote.class, "orange", m -> "vote for me? | term " + m.term())
                .label(Vote.class, "orange", _ -> "my vote")
                .label(Append.class, "blue", m -> "store " + m.order() + " | term " + m.term())
                .label(Appended.class, "blue", _ -> "stored")
                .label(Done.class, "green", _ -> "coffee is confirmed")
                .label(Get.class, "violet", _ -> "my order?")
                .label(Value.class, "violet", m -> "it is " + m.order());
    }

    private static Exploration<Node<?>> model(Supplier<Server> server) {
        return explore(3, server).with(1, Customer::new).names("n0", "n1", "n2", "Ann").timeouts(1)
                .always("no stale read", s -> !OLD.equals(((Customer) s.nodes().get(ANN)).read));
    }

    private static void describe(Node<?> node, NodeCard card) {
        if (node instanceof Customer ann) card.status("client", "gray").row("confirmed", ann.confirmed).row("has read", ann.read);
        if (node instanceof Server server) {
            switch (server.role) {
                case FOLLOWER -> card.status("follower", "gray");
                case CANDIDATE -> card.status("candidate", "orange");
                case LEADER -> card.status("leader", "blue");
            }
            card.row("term", server.term).row("order", server.order);
            if (card.name().equals("n0")) card.row("round", server.round).row("reader", server.reader);
        }
    }
}
