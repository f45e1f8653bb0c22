package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.algo.raft.Role;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Lesson 44's election, without logs (Ongaro and Ousterhout, 2014, section 5.2). */
final class TermElection {

    sealed interface Message {
        int term();
    }

    record RequestVote(int term) implements Message {}
    record Vote(int term) implements Message {}
    record Timeout() {}
    record Saved(int term, NodeId votedFor) {}

    /** Only the claim uses it. It is on disk because a win still counts after a crash. */
    private static final String TERMS_WON = "terms won";

    private static final Baseline ELECTION = new Baseline(
            "Three Raft servers, S1, S2 and S3, elect leaders. Logs play no part here.",
            List.of("Every message carries its sender’s term. A server ignores messages from "
                            + "earlier terms. On seeing a later term, it first adopts that term, "
                            + "clears its vote and becomes a follower.",
                    "A follower or candidate that times out becomes a candidate in the next "
                            + "term, votes for itself, and asks the others for their votes.",
                    "A server that is asked grants its vote, unless it has a vote for a different "
                            + "server on record for this term.",
                    "A candidate becomes the leader once it has two votes in its term, counting "
                            + "its own. Followers and leaders ignore votes that they receive.",
                    "A server saves its term and its vote, in one write, before it sends anything "
                            + "that depends on them. It restarts as a follower, with the saved "
                            + "term and vote."),
            "Messages may be delayed, reordered, duplicated or lost, and timeouts may come at any "
                    + "time. Any server may crash, and restart with what it has saved.",
            "No two servers ever win the same term, even at different times.");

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
            if (message instanceof Message m) {
                if (m.term() < term) return;
                if (m.term() > term) adopt(m.term());
            }
            switch (message) {
                case Timeout _ -> campaign();
                case RequestVote _ -> onRequest(from);
                case Vote _ when role == Role.CANDIDATE -> win();
                default -> {}
            }
        }

        private void adopt(int later) {
            follow();
            term = later;
            votedFor = null;
        }

        private void campaign() {
            role = Role.CANDIDATE;
            term++;
            votedFor = id();
            save();
            broadcast(new RequestVote(term));
            after(ms(150), new Timeout());
        }

        void onRequest(NodeId candidate) {
            if (votedFor == null || votedFor.equals(candidate)) grant(candidate);
        }

        final void grant(NodeId candidate) {
            votedFor = candidate;
            save();
            send(candidate, new Vote(term));
        }

        final void follow() {
            if (role == Role.LEADER) after(ms(150), new Timeout());
            role = Role.FOLLOWER;
        }

        private void win() {
            role = Role.LEADER;
            cancel(new Timeout());
            List<Integer> won = new ArrayList<>(disk().read(TERMS_WON, List.<Integer>of()));
            won.add(term);
            disk().write(TERMS_WON, List.copyOf(won));
            disk().sync();
        }

        private void save() {
            disk().write("state", new Saved(term, votedFor));
            disk().sync();
        }
    }

    static class Yielding extends Server {
        @Override void onRequest(NodeId candidate) {
            if (mayYield() && candidate.compareTo(id()) < 0) {
                follow();
                grant(candidate);
            } else {
                super.onRequest(candidate);
            }
        }

        boolean mayYield() {
            return role == Role.CANDIDATE;
        }
    }

    static final class YieldingAfterWinning extends Yielding {
        @Override boolean mayYield() {
            return role != Role.FOLLOWER;
        }
    }

    static final class FreedByRestart extends Server {
        @Override protected void start() {
            super.start();
            if (id().equals(votedFor)) votedFor = null;
        }
    }

    private TermElection() {}

    static Variant yieldingCandidate() {
        return Variant.safe("candidate-yields", ELECTION,
                "A split vote wastes a whole timeout. A colleague adds a tie-break. If a candidate "
                        + "is asked for its vote by a lower-numbered server in the same term, it "
                        + "becomes a follower, replaces its vote for itself with a vote for that "
                        + "server, saves this, and sends the vote. Followers and leaders behave as "
                        + "before.",
                "A server can now vote twice in a term, but only for itself and then for one "
                        + "rival, since the second vote is saved and a follower never changes its "
                        + "vote within a term. Only the server itself can count the first vote. It "
                        + "yields as a candidate, so it has not won that term. Afterwards it is a "
                        + "follower, and it can become a candidate again only in a later term, "
                        + "even after a restart, so it never wins that term. Hence each server’s "
                        + "vote helps at most one winner per term. Two winners would need two "
                        + "votes each from three servers, which is impossible.",
                List.of("The only vote that is ever replaced is a candidate’s vote for itself, "
                                + "which no other server counts.",
                        "A server that yields has not won that term, and never will: it ignores "
                                + "late votes, and is next a candidate in a later term.",
                        "So each server helps at most one winner per term, and any two "
                                + "majorities share a server."),
                search(Yielding::new), search(YieldingAfterWinning::new));
    }

    static Variant ownVoteAfterRestart() {
        return Variant.unsafe("own-vote-after-restart", ELECTION,
                "A server that crashes during its campaign restarts as a follower, so its vote "
                        + "for itself is wasted, and may be the one that another candidate needs. "
                        + "A colleague changes rule 5: if a restarting server finds that its "
                        + "saved vote is for itself, it clears that vote. It keeps its term, and "
                        + "it keeps a vote for any other server.",
                "S1 and S3 have both won term 1.",
                "A restarted server will never count its own vote again, but it may have counted "
                        + "it already. Its term and vote look the same whether it crashed as a "
                        + "candidate or as the leader. So a former leader can give the vote with "
                        + "which it won to a second candidate of the same term.",
                List.of("Two servers become candidates in the same term, and one wins with its "
                                + "own vote and the third server’s.",
                        "The winner crashes after winning, restarts in that term, and clears its "
                                + "vote.",
                        "It then grants the other candidate’s request, so that one wins the same "
                                + "term."),
                search(FreedByRestart::new), search(Server::new));
    }

    private static VariantSearch search(Supplier<Server> server) {
        return VariantSearch.explored(() -> explore(3, server).names("S1", "S2", "S3")
                .timeouts(3).duplicating().crashes(1).restarts(1)
                .always("one winner per term", s -> {
                    List<?> won = IntStream.range(0, s.size())
                            .mapToObj(node -> (List<?>) s.onDisk(node, TERMS_WON))
                            .filter(Objects::nonNull).flatMap(List::stream).toList();
                    return won.stream().distinct().count() == won.size();
                }));
    }
}
