package distsys.exercise.replica;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The {@link Rulebook}'s rules 1 to 4, on terms, votes and roles. It is given a run's turns in order. */
final class ElectionRules {

    private record Ballot(NodeId server, int term) {}

    private final Seen run;
    private final Consumer<Breach> report;
    /** The first request that each voter granted. */
    private final Map<Ballot, Event> granted = new HashMap<>();
    /** The others whose votes have reached each candidate. */
    private final Map<Ballot, Set<NodeId>> voters = new HashMap<>();
    /** Whether ElectionTimeout has turned out to be a tick, on which a candidate may repeat its request. */
    private boolean ticks;

    /** @param ticks whether other runs have shown that already */
    ElectionRules(Seen run, boolean ticks, Consumer<Breach> report) {
        this.ticks = ticks;
        this.run = run;
        this.report = report;
    }

    void check(Turn turn) {
        Rpc message = turn.received();
        if (message.term() > turn.before().term()) laterTerm(turn, message);
        else if (message.term() > 0 && message.term() < turn.before().term()) earlierTerm(turn, message);
        if (turn.trigger().type().equals("ElectionTimeout") && turn.sent("RequestVote") != Rpc.OTHER) campaign(turn);
        ticks |= isTick(turn);
        if (message.is("RequestVote") && turn.sent("Vote").agrees()) vote(turn, message);
        if (message.is("Vote")) count(turn, message);
        roles(turn, message);
    }

    /** An ordinary Raft may ignore a timeout too, as a leader or if it is outdated. But only a tick keeps a follower waiting. */
    static boolean isTick(Turn turn) {
        return turn.trigger().type().equals("ElectionTimeout") && turn.sent("RequestVote") == Rpc.OTHER && !turn.before().leads()
                && turn.after().term() == turn.before().term() && turn.has(Kind.SET);
    }

    private void laterTerm(Turn turn, Rpc message) {
        Fields after = turn.after();
        Rpc reply = turn.sent("Vote");
        if (after.term() < message.term()) {
            // The paper's §6 lets a server that has a leader ignore candidates.
            if (message.is("RequestVote")) return;
            report.accept(turn.breaks(1, "saw term %d, but stayed in term %d", message.term(), after.term()));
        } else if (reply != Rpc.OTHER && reply.term() < message.term()) {
            report.accept(turn.breaks(1, "replied with term %d to a request of term %d", reply.term(), message.term()));
        } else if (after.leads()) {
            report.accept(turn.breaks(1, "saw a later term, but remained the leader"));
        } else if (after.term() == message.term() && !after.vote().isEmpty() && !after.vote().equals(turn.trigger().from().name())) {
            report.accept(turn.breaks(1, "entered term %d, but kept its vote for %s", after.term(), after.vote()));
        }
    }

    private void earlierTerm(Turn turn, Rpc message) {
        boolean counts = Stream.of("votes", "matchIndex").anyMatch(name -> !turn.before().text(name).equals(turn.after().text(name)));
        boolean yields = message.isFromLeader() && (turn.installs() || turn.before().leads() && !turn.after().leads());
        if (counts || yields || turn.sent("Vote").agrees() || turn.sent("Appended").agrees()) {
            report.accept(turn.breaks(1, "was in term %d, but accepted a message of term %d", turn.before().term(), message.term()));
        }
    }

    private void campaign(Turn turn) {
        Fields after = turn.after();
        boolean mayRepeat = ticks && !turn.before().text("role").equals("FOLLOWER");
        if (!mayRepeat && after.term() == turn.before().term() && turn.sent("RequestVote").term() == after.term()) {
            report.accept(turn.breaks(2, "began an election, but stayed in term %d", after.term()));
        }
        if (after.term() == turn.before().term()) return;
        if (after.text("votedFor").equals("null")) {
            report.accept(turn.breaks(2, "began an election without recording its own vote in votedFor"));
        }
        if (after.text("role").equals("FOLLOWER")) report.accept(turn.breaks(2, "began an election, but remained a follower"));
        String votes = after.text("votes");
        if (votes.matches("[\\[{][n\\d, ]+[]}]") && run.others(turn.server()).stream().anyMatch(other -> votes.contains(other.name()))) {
            report.accept(turn.breaks(2, "began a new election, but kept the earlier votes %s", votes));
        }
    }

    private void vote(Turn turn, Rpc request) {
        Event first = granted.putIfAbsent(new Ballot(turn.server(), request.term()), turn.trigger());
        if (first == null || first.from().equals(turn.trigger().from())) return;
        report.accept(turn.breaks(3, "voted for a second candidate in term %d", request.term())
                .after(first, turn.server() + " voted for " + first.from() + "."));
    }

    private void count(Turn turn, Rpc vote) {
        if (vote.agrees()) voters.computeIfAbsent(new Ballot(turn.server(), vote.term()), _ -> new HashSet<>()).add(turn.trigger().from());
        if (turn.wonTerm() == 0) return;
        int votes = 1 + voters.getOrDefault(new Ballot(turn.server(), turn.after().term()), Set.of()).size();
        if (turn.before().leads()) {
            report.accept(turn.breaks(3, "counted a vote although it was no longer a candidate"));
        } else if (votes <= run.size() / 2) {
            report.accept(turn.breaks(3, "won with the votes of %d of the %d servers, itself included", votes, run.size()));
        }
    }

    private void roles(Turn turn, Rpc message) {
        Fields before = turn.before(), after = turn.after();
        if (before.term() == after.term() && !before.vote().isEmpty() && after.text("votedFor").equals("null")) {
            report.accept(turn.breaks(4, "cleared votedFor without entering a new term"));
        }
        if (message.isFromLeader() && message.term() == after.term() && after.text("role").equals("CANDIDATE")) {
            report.accept(turn.breaks(4, "heard from the leader of its term, but remained a candidate"));
        }
        if (!before.leads() && after.text("role").equals("FOLLOWER") && turn.sent("AppendEntries") != Rpc.OTHER) {
            report.accept(turn.breaks(4, "sent AppendEntries as a follower"));
        }
    }
}
