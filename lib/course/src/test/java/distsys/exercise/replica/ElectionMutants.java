package distsys.exercise.replica;

import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;

/** Wrong elections. Most are mistakes that somebody made in a Raft of their own and wrote down. */
@Mutants(value = "46-raft-election", mechanical = false, seeds = 100, shows = "two candidates that do not hear each other")
final class ElectionMutants {

    private static final String
            STEPPED_DOWN = "The servers that are left have all led before. Which timer runs at a server that has stepped down?",
            FOLLOWS_AGAIN = "A leader that steps down is a follower again: set its election timeout, whichever message has deposed it.";

    private ElectionMutants() {}

    // ------------------------------------------------------------------ two leaders in one term

    @Mutant(value = "forgets whom it has voted for: every candidate gets a vote", fails = "oneLeader", hints = {
            "Two candidates asked the same server in the same term. What did it answer to the second one?",
            "Store the candidate in votedFor when you grant a vote, and refuse every other candidate of that term."})
    static class VotesForAll extends Right {
        @Override boolean mayVoteFor(NodeId candidate) {
            return true;
        }
    }

    @Mutant(value = "takes half of the servers for a majority", fails = "oneLeader", hints = {
            "How many of the servers voted for this leader, and could the others have elected one, too?",
            "A majority is more than half: votes > servers().size() / 2."})
    static class HalfIsEnough extends Right {
        @Override boolean isMajority(int servers) {
            return servers >= servers().size() / 2;
        }
    }

    @Mutant(value = "rounds half of the servers up: right for three and five, not for four", fails = "oneLeader", hints = {
            "How many of the servers voted for this leader, and could the others have elected one, too?",
            "A majority is more than half: votes > servers().size() / 2."})
    static class RoundsUp extends Right {
        @Override boolean isMajority(int servers) {
            return servers >= (servers().size() + 1) / 2;
        }
    }

    @Mutant(value = "counts answers instead of voters: a vote that comes twice counts twice", fails = "oneLeader", hints = {
            "Look at the votes that this leader received. Are they from different servers?",
            "A message may arrive twice. Collect the voters in a set, and count its elements."})
    static class CountsAnswers extends Right {
        int answers;

        @Override void campaign() {
            answers = 1;
            super.campaign();
        }

        @Override void voted(NodeId from, Vote m) {
            if (role == Role.CANDIDATE && m.granted() && isCurrent(m) && isMajority(++answers)) lead();
        }
    }

    @Mutant(value = "counts votes that were given for an earlier term", fails = "oneLeader", hints = {
            "The last vote was on its way for a long time. For which election was it given?",
            "Each vote names its term. Ignore it unless that is your current term."})
    static class CountsOldVotes extends Right {
        @Override boolean isCurrent(Msg answer) {
            return true;
        }
    }

    @Mutant(value = "does not clear its list of voters for a new election", fails = "oneLeader", hints = {
            "This leader could never reach a majority at once. In which terms did it receive its votes?",
            "A new election begins with one vote, your own. Clear the set of voters first."})
    static class CollectsVotes extends Right {
        @Override void campaign() {
            List<NodeId> before = List.copyOf(votes);
            super.campaign();
            votes.addAll(before);
        }
    }

    @Mutant(value = "counts refusals as votes", fails = "oneLeader", hints = {
            "Read the answers that made this server the leader. Do they all say yes?",
            "A refusal is an answer, too. Count only those that grant the vote."})
    static class CountsRefusals extends Right {
        @Override void voted(NodeId from, Vote m) {
            super.voted(from, new Vote(m.term(), true));
        }
    }

    @Mutant(value = "wins once more with each vote that comes later", fails = "oneLeader", hints = {
            "The server already led this term. Why did it call leads(…) again?",
            "Count votes only while you are a candidate: the last votes arrive when you have won."})
    static class WinsAgain extends Right {
        @Override void voted(NodeId from, Vote m) {
            if (role == Role.LEADER) role = Role.CANDIDATE;
            super.voted(from, m);
            if (isMajority(votes.size())) role = Role.LEADER;
        }
    }

    @Mutant(value = "does not record its vote for itself, and votes for another candidate, too", fails = "oneLeader", hints = {
            "Whom did the first leader vote for in this term? Count all its votes.",
            "A candidate counts its own vote, so it is spent: set votedFor = id() when you begin an election."})
    static class VotesForARival extends Right {
        @Override void campaign() {
            super.campaign();
            votedFor = null;
        }
    }

    // ------------------------------------------------------------------ no leader

    @Mutant(value = "waits 150 ms, as all others do: they ask in the same instant, for ever", fails = "soon", hints = {
            "When does each server ask for votes? Compare the times.",
            "Servers that ask at the same moment all vote for themselves. Draw a new random timeout, from 150 to 300 ms, every time."})
    static class AllAlike extends Right {
        @Override Duration patience() {
            return ms(150);
        }
    }

    @Mutant(value = "stands for election once: a candidate whose time is up does nothing", fails = "soon", hints = {
            "The votes were split, or lost. What does a candidate do next, and when?",
            "A candidate sets an election timeout, too. When it fires, it begins another election in the next term."})
    static class AsksOnce extends Right {
        @Override void campaign() {
            if (role == Role.CANDIDATE) waitForLeader(); else super.campaign();
        }
    }

    @Mutant(value = "adopts a later term after it has answered: the vote is refused", fails = "again", hints = {
            "A server of an earlier term is asked for its vote, and refuses. Why?",
            "Adopt the later term first. Then handle the request, as a server of that term that has not voted yet."})
    static class AdoptsTooLate extends Right {
        @Override protected void hear(NodeId from, Msg msg) {
            handle(from, msg);
            if (msg.term() > currentTerm) adopt(msg.term());
        }
    }

    @Mutant(value = "keeps its old vote in a new term", fails = "soon", hints = {
            "All the servers have voted once. In how many terms can they vote?",
            "Set votedFor to null whenever you adopt a later term."})
    static class KeepsItsVote extends Right {
        @Override void adopt(int term) {
            NodeId before = votedFor;
            super.adopt(term);
            votedFor = before;
        }
    }

    @Mutant(value = "compares terms as objects: from 128 on none equals another", fails = "soon", hints = {
            "After a long isolation the terms are above 127, and no vote counts any more. What is different from there on?",
            "== compares two Integer objects by identity. Store terms as int, or compare them with equals."})
    static class ComparesObjects extends Right {
        @Override boolean isCurrent(Msg answer) {
            Integer theirs = answer.term(), mine = currentTerm;
            return theirs == mine;
        }
    }

    @Mutant(value = "needs the votes of all servers", fails = "again", hints = {
            "One server is gone, and all others vote for the candidate. What is it still waiting for?",
            "A majority of all servers is enough: more than half of them, yourself included."})
    static class NeedsAllVotes extends Right {
        @Override boolean isMajority(int servers) {
            return servers == servers().size();
        }
    }

    @Mutant(value = "draws its timeout once, and keeps it", fails = "again", hints = {
            "The two servers that are left ask for votes at nearly the same moment, again and again. What differs between two attempts?",
            "Draw a new random timeout every time you set the timer."})
    static class DrawsOnce extends Right {
        Duration mine;

        @Override Duration patience() {
            if (mine == null) mine = super.patience();
            return mine;
        }
    }

    @Mutant(value = "is put off by a leader of an earlier term, too", fails = "again", hints = {
            "One server still says that it leads. Of which term, and which term do the others know?",
            "Restart the election timeout only for a message whose term is not lower than yours."})
    static class ListensToOldLeaders extends Right {
        @Override void append(NodeId leader, AppendEntries m) {
            waitForLeader();
            super.append(leader, m);
        }
    }

    @Mutant(value = "waits for no leader any more once it has led", fails = "again", hints = {STEPPED_DOWN, FOLLOWS_AGAIN})
    static class NeverRunsAgain extends Right {
        @Override void waitForLeader() {
            if (nextIndex.isEmpty()) super.waitForLeader();
        }
    }

    @Mutant(value = "sets no election timeout when it steps down, only with the next heartbeat or vote", fails = "again",
            hints = {STEPPED_DOWN, FOLLOWS_AGAIN})
    static class StepsDownWithoutTimer extends Right {
        @Override void adopt(int term) {
            role = Role.FOLLOWER;
            super.adopt(term);
        }
    }

    // ------------------------------------------------------------------ elections for nothing, and too much talk

    @Mutant(value = "says that it leads when it has won, and then no more", fails = "stays", hints = {
            "What did the others hear from the leader after it had won, and how long do they wait?",
            "Send heartbeats about every 50 ms: when the timer fires, set it again."})
    static class NoHeartbeats extends Right {
        @Override void heartbeat() {
            super.heartbeat();
            cancel(new Heartbeat());
        }
    }

    @Mutant(value = "is not put off by heartbeats: it stands for election whenever its time is up", fails = "stays", hints = {
            "The leader's heartbeats arrive. Which timer should each of them restart?",
            "When a follower hears from the leader of its term, it sets its election timeout anew."})
    static class Impatient extends Right {
        @Override void append(NodeId leader, AppendEntries m) {
            role = Role.FOLLOWER;
            send(leader, new Appended(currentTerm, m.term() == currentTerm, 0));
        }
    }

    @Mutant(value = "gives its vote, and stands for election before the winner can say that it has won", fails = "stays", hints = {
            "A server voted, and soon afterwards asked for votes itself. How long does the winner need until it can send a heartbeat?",
            "Restart the election timeout when you grant a vote."})
    static class VotesAndStands extends Right {
        boolean isVoting;

        @Override void vote(NodeId candidate, RequestVote m) {
            isVoting = true;
            super.vote(candidate, m);
            isVoting = false;
        }

        @Override void waitForLeader() {
            if (!isVoting) super.waitForLeader();
        }
    }

    @Mutant(value = "as a candidate, does not listen to a leader of its own term", fails = "stays", hints = {
            "Two servers asked for votes in the same term, and one of them won. What did the other one do with the winner's heartbeats?",
            "A candidate that hears from a leader of its term has lost: it becomes a follower and restarts its election timeout."})
    static class KeepsCampaigning extends Right {
        @Override void append(NodeId leader, AppendEntries m) {
            if (role != Role.CANDIDATE || m.term() != currentTerm) super.append(leader, m);
        }
    }

    @Mutant(value = "stands for election as soon as it hears that it leads no more", fails = "stays", hints = {
            "The old leader was back, and heard of a later term. How long did it wait before it asked for votes?",
            "A leader that steps down waits like any follower: set a new election timeout of 150 to 300 ms."})
    static class StandsAtOnce extends Right {
        @Override void adopt(int term) {
            boolean isLeader = role == Role.LEADER;
            super.adopt(term);
            if (isLeader) after(ms(1), new ElectionTimeout());
        }
    }

    @Mutant(value = "speaks to a follower again as soon as it answers", fails = "few", hints = {
            "The leader sends the next message as soon as it has an answer. What should it wait for?",
            "While there is nothing new, only the heartbeat timer makes the leader send."})
    static class AnswersAnswers extends Right {
        @Override void appended(NodeId from, Appended m) {
            if (role == Role.LEADER && isCurrent(m)) replicate(from);
        }
    }

    @Mutant(value = "goes on with its heartbeats when another one leads", fails = "few", hints = {
            "How many servers send heartbeats? One of them led an earlier term.",
            "When the heartbeat timer fires, do nothing unless you still lead."})
    static class HeartbeatsGoOn extends Right {
        @Override void heartbeat() {
            for (NodeId other : nextIndex.keySet()) replicate(other);
            after(ms(50), new Heartbeat());
        }
    }

    @Mutant(value = "looks for a later term in requests only, not in answers", fails = "few", hints = {
            "The old leader is told of a later term again and again. In which messages?",
            "Every message between servers carries a term, answers included. Compare it before you look at the kind of message."})
    static class IgnoresTermsInAnswers extends Right {
        @Override protected void hear(NodeId from, Msg msg) {
            boolean isAnswer = msg instanceof Vote || msg instanceof Appended;
            if (!isAnswer && msg.term() > currentTerm) adopt(msg.term());
            handle(from, msg);
        }
    }

    @Mutant(value = "sends no more than a thousand heartbeats per term", fails = "stays", hints = {
            "The leader had led for a long time. What did it send last, and why did it stop?",
            "A term has no time limit. Set the heartbeat timer again for as long as this server leads."})
    static class Tires extends Right {
        private int beats;

        @Override void lead() {
            beats = 0;
            super.lead();
        }

        @Override void heartbeat() {
            if (++beats <= 1_000) super.heartbeat();
        }
    }

    @Mutant(value = "waits 20 ms longer after each election that it has lost, without a limit", fails = "soon", hints = {
            "The servers were isolated for minutes. How long is their election timeout by then?",
            "An outage can end at any moment, and then a leader is due within 2 s. Draw every timeout from the same range."})
    static class BacksOffWithoutLimit extends Right {
        private int lost;

        @Override void waitForLeader() {
            lost = role == Role.CANDIDATE ? lost + 1 : 0;
            after(patience().plusMillis(20L * lost), new ElectionTimeout());
        }
    }

    // ------------------------------------------------------------------ only for the rules of stages

    static class NeverStarts extends Right {
        @Override protected void begin() {
        }
    }

    static class KeepsItsTerm extends Right {
        @Override void campaign() {
            currentTerm--;
            super.campaign();
        }
    }

    static class WinsSilently extends Right {
        @Override void lead() {
            role = Role.LEADER;
        }
    }

    static class KeepsItsTimer extends Right {
        @Override void lead() {
            super.lead();
            waitForLeader();
        }
    }

    static class BeatsLater extends Right {
        @Override void lead() {
            role = Role.LEADER;
            leads(currentTerm);
            cancel(new ElectionTimeout());
            for (NodeId other : others()) nextIndex.put(other, 1);
            after(ms(50), new Heartbeat());
        }
    }

    static class ClearsItsVote extends Right {
        @Override void append(NodeId leader, AppendEntries m) {
            super.append(leader, m);
            if (m.term() == currentTerm) votedFor = null;
        }
    }

    /** Waits until the election is long over, so no rival gets the vote, and only the stage on heartbeats notices. */
    static class ClearsItsVoteLater extends Right {
        int heardTerm, heartbeats;

        @Override void append(NodeId leader, AppendEntries m) {
            super.append(leader, m);
            if (m.term() != currentTerm) return;
            heartbeats = heardTerm == currentTerm ? heartbeats + 1 : 1;
            heardTerm = currentTerm;
            if (heartbeats > 3) votedFor = null;
        }
    }

    static class IgnoresOldLeaders extends Right {
        @Override void append(NodeId leader, AppendEntries m) {
            if (m.term() == currentTerm) super.append(leader, m);
        }
    }
}
