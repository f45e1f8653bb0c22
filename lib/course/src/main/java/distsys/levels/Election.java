package distsys.levels;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.GameLevel;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import java.util.List;
import java.util.function.Supplier;

/** Raft's election among three servers, without logs or heartbeats (Ongaro and Ousterhout, 2014, section 5.2). */
final class Election {

    enum Role { FOLLOWER, CANDIDATE, LEADER }
    record Timeout() {}
    record RequestVote(int term) {}
    record Vote(int term) {}
    record Saved(int term, NodeId votedFor) {}

    private static final String STORY = "Raft numbers its elections with terms. A server votes once per term, and two of three votes win. ";
    private static final String COMPARE = "Compare a voter's memory with its disk. What does it know after a crash?";

    static class Server extends Node<Object> {
        Role role = Role.FOLLOWER;
        int term;
        NodeId votedFor;

        @Override protected void start() {
            Saved saved = disk().read("state", new Saved(0, null));
            term = saved.term();
            votedFor = saved.votedFor();
            after(ms(150), new Timeout());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Timeout m) on(m);
            if (message instanceof RequestVote m) on(from, m);
            if (message instanceof Vote m) on(from, m);
            if (role == Role.LEADER) cancel(new Timeout());
            else after(ms(150), new Timeout());
        }

        void on(Timeout m) {
            role = Role.CANDIDATE;
            term++;
            votedFor = id();
            save();
            broadcast(new RequestVote(term));
        }

        void on(NodeId from, RequestVote m) {
            if (m.term() < term) return;
            if (m.term() > term) adopt(m.term());
            if (votedFor != null) return;
            votedFor = from;
            save();
            send(from, new Vote(term));
        }

        void on(NodeId from, Vote m) {
            if (m.term() != term) return;
            if (role != Role.CANDIDATE) return;
            role = Role.LEADER; // with its own vote
        }

        void adopt(int later) {
            role = Role.FOLLOWER;
            term = later;
            votedFor = null;
            save();
        }

        void save() {
            disk().write("state", new Saved(term, votedFor));
            disk().sync();
        }
    }

    static final class UnsavedVote extends Server {
        @Override void on(NodeId from, RequestVote m) {
            if (m.term() < term) return;
            if (m.term() > term) adopt(m.term());
            if (votedFor != null) return;
            votedFor = from;
            send(from, new Vote(term));
        }
    }

    static final class UnsavedTerm extends Server {
        @Override void adopt(int later) {
            role = Role.FOLLOWER;
            term = later;
            votedFor = null;
        }
    }

    static final class OldTerms extends Server {
        @Override void on(NodeId from, Vote m) {
            if (role != Role.CANDIDATE) return;
            role = Role.LEADER; // with its own vote
        }
    }

    private Election() {}

    static GameLevel<?> unsavedVote() {
        return level(UnsavedVote::new, 2, 1)
                .story(STORY + "Disks are slow, so someone stops saving when a server grants its vote.")
                .nudge(COMPARE)
                .reasons("Any two majorities share a server.", "The term is still saved, and terms only grow.",
                        "A server restarts as a follower.")
                .moral("The two majorities did share a server, but it had forgotten its vote. Save first, then reply.");
    }

    static GameLevel<?> unsavedTerm() {
        return level(UnsavedTerm::new, 2, 1)
                .story(STORY + "Disks are slow, so someone stops saving when a server hears of a later term.")
                .nudge(COMPARE)
                .reasons("Two servers are never candidates in the same term.", "Each vote is saved with its term before it is sent.",
                        "A server always restarts as a follower.")
                .impossible(2, "A crash takes a server back only to its latest vote, and it then votes only in later terms. So it never "
                        + "votes twice in a term, and any two majorities share a server. (With a log, Raft does need this line, to keep "
                        + "rejecting old leaders.)");
    }

    static GameLevel<?> oldTerms() {
        return level(OldTerms::new, 3, 0)
                .story(STORY + "A vote is a vote, says someone, and stops checking its term.")
                .nudge("You can hold a message back for as long as you like. Would one be worth more later?")
                .reasons("Each server still votes once per term.", "Only a candidate can win.", "Without a crash, nothing is forgotten.")
                .moral("A vote from term 1 was counted in term 2, where the voter was free to vote again. A vote counts only in the "
                        + "term in which it was cast.");
    }

    private static GameLevel<Server> level(Supplier<Server> changed, int timeouts, int crashes) {
        return model(changed, timeouts, crashes).play().original(model(Server::new, timeouts, crashes))
                .goal("Can two servers lead the same term?").smallPrint("Logs and heartbeats are left out.")
                .code("on", "adopt").cards(Election::describe)
                .label(Timeout.class, "gray", _ -> "Time out")
                .label(RequestVote.class, "orange", m -> "vote for me? | term " + m.term())
                .label(Vote.class, "green", m -> "yes | term " + m.term());
    }

    private static Exploration<Server> model(Supplier<Server> server, int timeouts, int crashes) {
        return explore(3, server).timeouts(timeouts).crashes(crashes).restarts(crashes).crashesBetween()
                .always("one leader per term", s -> {
                    List<Integer> terms = s.nodes().stream().filter(node -> node.role == Role.LEADER).map(node -> node.term).toList();
                    return terms.stream().distinct().count() == terms.size();
                });
    }

    private static void describe(Server server, NodeCard card) {
        switch (server.role) {
            case FOLLOWER -> card.status("follower", "gray");
            case CANDIDATE -> card.status("candidate", "orange");
            case LEADER -> card.status("leader", "blue");
        }
        String disk = card.saved("state") instanceof Saved(int term, NodeId vote)
                ? "term " + term + ", " + (vote == null ? "no vote" : vote) : "empty";
        card.row("voted for", server.votedFor).row("term", server.term).row("disk", disk);
    }
}
