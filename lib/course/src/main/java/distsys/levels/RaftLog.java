package distsys.levels;

import static distsys.Lab.explore;

import distsys.Exploration;
import distsys.GameLevel;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.play.NodeCard;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Raft's log (Ongaro and Ousterhout, 2014, sections 5.3 and 5.4). An entry is only its term, and a request carries the whole log, as if
 * prevLogIndex were 0. As in lesson 45, a server votes only when it first hears of a term. Messages are never duplicated.
 */
final class RaftLog {

    enum Role { FOLLOWER, CANDIDATE, LEADER }
    record Timeout() {}
    record Write() {}
    record RequestVote(int term, List<Integer> log) {}
    record Vote(int term) {}
    record AppendEntries(int term, List<Integer> log) {}
    record Stored(int term) {}

    private static final String VOTERS = "Voters refuse a candidate whose log ends in an earlier term than theirs";
    private static final List<String> THREE = List.of("S1", "S2", "S3");
    private static final List<List<Integer>> FIGURE_8B = List.of(List.of(1, 2), List.of(1, 2), List.of(1), List.of(1), List.of(1, 3));

    /** Elects leaders and copies their logs. */
    abstract static class Server extends Node<Object> {
        Role role = Role.FOLLOWER;
        int term, votes;
        List<Integer> log = List.of();

        abstract void setTimers();

        @Override protected void start() {
            setTimers();
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Timeout m) on(m);
            if (message instanceof RequestVote m) on(from, m);
            if (message instanceof Vote m) on(from, m);
            if (message instanceof AppendEntries m) on(from, m);
            setTimers();
        }

        void on(Timeout m) {
            adopt(term + 1);
            role = Role.CANDIDATE;
            votes = 1; // its own
            broadcast(new RequestVote(term, log));
        }

        void on(NodeId from, RequestVote m) {
            if (m.term() <= term) return;
            adopt(m.term()); // and step down
            if (isBehind(m.log(), log)) return;
            send(from, new Vote(term));
        }

        void on(NodeId from, Vote m) {
            if (m.term() != term) return;
            if (role != Role.CANDIDATE) return;
            votes++;
            if (votes <= size() / 2) return;
            role = Role.LEADER;
            broadcast(new AppendEntries(term, log));
        }

        void on(NodeId from, AppendEntries m) {
            if (m.term() < term) return;
            adopt(m.term()); // and step down
            if (!startsWith(log, m.log())) {
                log = m.log();
            }
            send(from, new Stored(term));
        }

        void adopt(int latest) {
            role = Role.FOLLOWER;
            term = latest;
            votes = 0;
        }

        void offer(Object timer, boolean isPossible) {
            if (isPossible) after(ms(150), timer);
            else cancel(timer);
        }
    }

    /** Starts with an empty log, and takes one write in each term that it leads. */
    static final class Writing extends Server {
        @Override void setTimers() {
            offer(new Timeout(), role != Role.LEADER);
            offer(new Write(), role == Role.LEADER && lastTerm(log) < term);
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Write m) on(m);
            super.receive(from, message);
        }

        void on(Write m) {
            log = append(log, term);
            broadcast(new AppendEntries(term, log));
        }
    }

    /** Starts after (b) of figure 8. It takes no writes, so each reply confirms the leader's whole log. */
    static class Committing extends Server {
        int acks = 1, commitIndex = 1;

        @Override protected void start() {
            term = 3;
            log = FIGURE_8B.get(id().index());
            super.start();
        }

        @Override void setTimers() {
            boolean hasLed = id().index() == 0 || id().index() == size() - 1;
            offer(new Timeout(), hasLed && role != Role.LEADER);
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Stored m) on(from, m);
            super.receive(from, message);
        }

        void on(NodeId from, Stored m) {
            if (m.term() != term) return;
            acks++; // its own is the first
            if (acks <= size() / 2) return;
            if (lastTerm(log) != term) return;
            commitIndex = log.size();
        }

        @Override void adopt(int latest) {
            super.adopt(latest);
            acks = 1;
        }
    }

    static final class Counting extends Committing {
        @Override void on(NodeId from, Stored m) {
            if (m.term() != term) return;
            acks++; // its own is the first
            if (acks <= size() / 2) return;
            commitIndex = log.size();
        }
    }

    private RaftLog() {}

    static GameLevel<?> figure8() {
        return level(fiveServers(Counting::new)).original(fiveServers(Committing::new))
                .story("Each box is a log entry, numbered with the term (election) that produced it. " + VOTERS + ". A leader commits "
                        + "(fills) an entry from its own term once three servers have it. Someone extends this to earlier terms.")
                .goal("Can a new leader lack a committed entry?")
                .smallPrint("A server votes once per term, and sends no refusal. Only S1 and S5 time out. There are no new writes.")
                .cards((server, card) -> describe(server, card).row("acks", server.role == Role.LEADER ? server.acks : null)
                        .log("log", server.log, server.commitIndex))
                .nudge("Suppose that three servers had S1's log, or that three had S5's. Which candidate would they refuse?")
                .reasons("Every majority has a voter that holds the entry.", "A leader never deletes entries from its own log.",
                        "Voters refuse a log that ends in an earlier term.")
                .moral("A majority had the entry from term 2, but S5's log ends in term 3, so no voter could refuse it. S5 can now "
                        + "overwrite that entry. This is figure 8 of the Raft paper, and the reason why a leader counts copies only of "
                        + "entries from its own term. Once a majority has one of those, S5 cannot win. Until then, the old entry may "
                        + "still be overwritten, but nobody has been promised it.");
    }

    static GameLevel<?> oddOneOut() {
        return wanted(List.of(List.of(1, 3), List.of(2), List.of(1)))
                .reasons("A majority has 1, so term 2's leader needs it too.", "Two logs never hold different entries in one place.",
                        "Term 3's leader must have the entry from term 2.")
                .moral("The entry from term 1 reached a majority only in term 3: a copy keeps its original term. So logs don't show when "
                        + "an entry was copied, and an entry on a majority need not be safe yet.");
    }

    static GameLevel<?> oneEach() {
        return wanted(List.of(List.of(1), List.of(2), List.of(3)))
                .reasons("Term 2's leader must have the entry from term 1.", "Term 3's leader needs an earlier writer's vote.",
                        "Two logs never hold different entries in one place.")
                .impossible(2, "Each entry was written into an empty log, and a log never becomes empty again, so there are three "
                        + "different writers. The writer of 3 had an empty log, and needed a vote from one of the other two. A server "
                        + "that had already written would refuse. One that had not would move to term 3 by voting, too late to write.");
    }

    private static GameLevel<Writing> wanted(List<List<Integer>> logs) {
        return level(explore(3, Writing::new).names(THREE.toArray(String[]::new)).timeouts(3)
                .sometimes("the wanted logs", s -> s.nodes().stream().map(server -> server.log).toList().equals(logs)))
                .story("Raft numbers its elections with terms, and two votes win. The leader logs each write as a box with its term, and "
                        + "sends out its log. " + VOTERS + ", or in the same term but is shorter.")
                .goal("Can all three servers have their wanted logs at once?")
                .smallPrint("A server votes once per term, and a leader takes one write. An empty log ends in term 0. "
                        + "Commits and crashes are left out.")
                .nudge("Work backwards. Which server wrote each entry, what was in its log then, and which could have voted for it?")
                .actions(Write.class).label(Write.class, "gray", _ -> "Write")
                .cards((server, card) -> describe(server, card).log("log", server.log, 0)
                        .log("wanted", logs.get(THREE.indexOf(card.name())), 0));
    }

    private static Exploration<Committing> fiveServers(Supplier<Committing> server) {
        return explore(5, server).names("S1", "S2", "S3", "S4", "S5").timeouts(3)
                .always("leader completeness", s -> s.nodes().stream().noneMatch(one -> leadsWithoutCommitted(one, s.nodes())));
    }

    private static boolean leadsWithoutCommitted(Server server, List<Committing> all) {
        return server.role == Role.LEADER && all.stream()
                .anyMatch(other -> other.term <= server.term && !startsWith(server.log, other.log.subList(0, other.commitIndex)));
    }

    private static <S extends Server> GameLevel<S> level(Exploration<S> model) {
        return model.play().rounds().code("on")
                .label(Timeout.class, "gray", _ -> "Time out")
                .label(RequestVote.class, "orange", m -> "vote? | term " + m.term())
                .label(Vote.class, "green", m -> "yes | term " + m.term())
                .label(AppendEntries.class, "blue", m -> inWords(m) + " | term " + m.term())
                .label(Stored.class, "violet", m -> "ok | term " + m.term());
    }

    private static String inWords(AppendEntries request) {
        return request.log().isEmpty() ? "I lead" : "copy " + request.log().stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static NodeCard describe(Server server, NodeCard card) {
        switch (server.role) {
            case FOLLOWER -> card.status("follower", "gray");
            case CANDIDATE -> card.status("candidate", "orange");
            case LEADER -> card.status("leader", "blue");
        }
        return card.row("term", server.term).row("votes", server.role == Role.FOLLOWER ? null : server.votes);
    }

    private static int lastTerm(List<Integer> log) {
        return log.isEmpty() ? 0 : log.getLast();
    }

    private static boolean isBehind(List<Integer> log, List<Integer> other) {
        return lastTerm(log) == lastTerm(other) ? log.size() < other.size() : lastTerm(log) < lastTerm(other);
    }

    private static boolean startsWith(List<Integer> log, List<Integer> prefix) {
        return Collections.indexOfSubList(log, prefix) == 0;
    }

    private static List<Integer> append(List<Integer> log, int term) {
        var longer = new ArrayList<>(log);
        longer.add(term);
        return List.copyOf(longer);
    }
}
