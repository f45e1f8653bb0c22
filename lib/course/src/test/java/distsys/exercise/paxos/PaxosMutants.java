package distsys.exercise.paxos;

import distsys.algo.paxos.Ballot;
import distsys.algo.paxos.Vote;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 42-paxos. */
@Mutants(value = "42-paxos", shows = "two servers that know a choice", mechanical = false)
final class PaxosMutants {

    private static final String TIE = "Two ballots in this run have the same round. Which is the higher, and does your code agree?";
    private static final String WHOLE = "Compare whole ballots, with a.isBefore(b). If the rounds are equal, the server decides.";
    private static final String LONG_RUN = "This run is unusually long. What in your code depends on the time, or on the size of a round?";
    private static final String FOR_GOOD = "Promises and votes never expire, and a.isBefore(b) orders ballots of any size.";
    private static final String LIMIT = "This run has very many attempts or servers. Which limit in your code does it exceed?";
    private static final String NO_LIMIT = "Make a new attempt at each call of propose(…), and keep the servers that reply in a set.";

    private PaxosMutants() {}

    @Mutant(value = "sends Accept to itself only", fails = "works", hints = {
            "How many servers get your Accept? How many have to accept?",
            "Send Accept to all servers with tellAll(…), not only to one."})
    static final class AsksItself extends BaseMember {
        @Override void ask() {
            send(id(), new Accept(mine, asked));
        }
    }

    @Mutant(value = "asks for its own value, whatever was accepted before", fails = "one", hints = {
            "The later proposer had a vote in one of its promises. What does that vote tell it?",
            "A value that you hear of may already be chosen. Propose your own value only if no promise contains a vote."})
    static final class OwnValue extends BaseMember {
        @Override String pick(List<Vote> votes) {
            return wish;
        }
    }

    @Mutant(value = "asks for the value of the oldest vote that it hears of", fails = "one", hints = {
            "The promises contained two different votes. Which of the two values may already be chosen?",
            "Take the value of the vote with the highest ballot."})
    static final class OldestVote extends BaseMember {
        @Override String pick(List<Vote> votes) {
            return votes.stream().min((a, b) -> a.ballot().compareTo(b.ballot())).map(Vote::value).orElse(wish);
        }
    }

    @Mutant(value = "looks only at the last promise of the majority", fails = "one", hints = {
            "Which promises contained a vote, and which of them did your proposer look at?",
            "Keep the votes of all promises, and take the value of the one with the highest ballot."})
    static final class LastPromise extends BaseMember {
        private Vote last;

        @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
            this.last = last;
            super.promised(from, ballot, last);
        }

        @Override String pick(List<Vote> votes) {
            return last == null ? wish : last.value();
        }
    }

    @Mutant(value = "counts promises for its older ballots, too", fails = "one", hints = {
            "Look at the ballots in the promises that your proposer counted. Are all of them for its current attempt?",
            "In promised(…), return if ballot is not the one of your current attempt."})
    static final class OldPromises extends BaseMember {
        @Override boolean isCurrent(Ballot ballot) {
            return true;
        }
    }

    @Mutant(value = "does not forget its old promises when it tries again", fails = "one", hints = {
            "Your proposer counted promises from two attempts. What may have been accepted between them?",
            "Forget all promises at the beginning of each attempt: promises.clear()."})
    static final class KeepsPromises extends BaseMember {
        @Override protected void propose(String value) {
            var old = new TreeMap<>(promises);
            super.propose(value);
            promises.putAll(old);
        }
    }

    @Mutant(value = "accepts what is lower than its promise, too", fails = "one", hints = {
            "An acceptor promised a ballot, and then accepted in a lower one. What had it promised?",
            "In accept(…), return if ballot is lower than the promised one."})
    static final class Heedless extends BaseMember {
        @Override boolean heeds(Ballot ballot) {
            return true;
        }

        @Override void promise(Ballot ballot) {
            if (!ballot.isBefore(promised())) super.promise(ballot);
        }
    }

    @Mutant(value = "accepts a ballot without promising it: a lower one that comes late replaces its vote", fails = "one", hints = {
            "An acceptor accepted in a ballot that it had never promised. After that, an older Accept arrived. What became of its vote?",
            "To accept a ballot is also to promise it: save it as promised in accept(…), too."})
    static final class TakesItsLastVote extends BaseMember {
        @Override protected void accept(NodeId from, Ballot ballot, String value) {
            if (!heeds(ballot)) return;
            vote(new Vote(ballot, value));
            send(from, new Accepted(ballot));
        }
    }

    @Mutant(value = "keeps its vote in a field, and forgets it in a crash", fails = "one", hints = {
            "An acceptor crashed and came back. What does its next promise say about its vote?",
            "Save the vote with save(…) before you send Accepted, and read it with saved(…) for the next promise."})
    static final class ForgetsVote extends BaseMember {
        private Vote vote;

        @Override Vote vote() {
            return vote;
        }

        @Override void vote(Vote now) {
            vote = now;
        }
    }

    @Mutant(value = "keeps its promise in a field, and forgets it in a crash", fails = "one", hints = {
            "An acceptor crashed and came back. Does it still ignore the ballots that it had promised to ignore?",
            "Save the promised ballot with save(…) before you send Promise, and compare with saved(…)."})
    static final class ForgetsPromise extends BaseMember {
        private Ballot promised;

        @Override Ballot promised() {
            return promised;
        }

        @Override void promise(Ballot ballot) {
            promised = ballot;
        }
    }

    @Mutant(value = "promises and accepts first, and writes it down then", fails = "one", hints = {
            "An acceptor crashed in the middle of a method. What had it already sent, and what had it not yet saved?",
            "Call save(…) first and send(…) afterwards, in prepare(…) and in accept(…)."})
    static final class SaysFirst extends BaseMember {
        @Override protected void prepare(NodeId from, Ballot ballot) {
            if (ballot.isBefore(promised())) return;
            send(from, new Promise(ballot, vote()));
            promise(ballot);
        }

        @Override protected void accept(NodeId from, Ballot ballot, String value) {
            if (!heeds(ballot)) return;
            send(from, new Accepted(ballot));
            promise(ballot);
            vote(new Vote(ballot, value));
        }
    }

    @Mutant(value = "takes the round alone for a ballot: two servers may have the same", fails = "one", hints = {
            "Two servers made an attempt. Compare their ballots.",
            "Make each ballot with id(), the server's own name, so that no two servers can share one."})
    static final class SameBallot extends BaseMember {
        @Override Ballot next() {
            return new Ballot(super.next().round(), members().getFirst());
        }
    }

    @Mutant(value = "counts its ballots in a field, and begins at 1 again after a crash", fails = "one", hints = {
            "A proposer crashed and came back. Which ballot does it use now, and has it used that one before?",
            "Take the next ballot from what is on the disk, and save it before you send Prepare."})
    static final class CountsInAField extends BaseMember {
        @Override Ballot next() {
            return new Ballot(mine == null ? 1 : mine.round() + 1, id());
        }

        @Override void promise(Ballot ballot) {
            if (!ballot.isBefore(promised())) super.promise(ballot);
        }
    }

    @Mutant(value = "calls a value chosen when a majority has promised", fails = "backed", hints = {
            "Your server called the value chosen. How many servers had accepted it by then?",
            "A promise is no acceptance. Call chosen(…) when a majority has replied Accepted."})
    static final class TooEarly extends BaseMember {
        @Override void ask() {
            super.ask();
            chosen(asked);
        }
    }

    @Mutant(value = "counts an acceptance twice that comes twice", fails = "backed", hints = {
            "One Accepted arrived twice. How many servers have accepted?",
            "Count servers, not messages: keep their names in a set."})
    static final class CountsTwice extends BaseMember {
        private int messages;

        @Override protected void accepted(NodeId from, Ballot ballot) {
            if (!ballot.equals(mine)) return;
            if (accepts.isEmpty()) messages = 0;
            accepts.add(from);
            if (++messages == majority()) chosen(asked);
        }
    }

    @Mutant(value = "counts acceptances of its older ballots, too", fails = "backed", hints = {
            "Look at the ballots in the Accepted messages that your proposer counted. Are they all the same?",
            "In accepted(…), return if ballot is not the one of your current attempt."})
    static final class OldAcceptances extends BaseMember {
        @Override protected void accepted(NodeId from, Ballot ballot) {
            if (asked != null) super.accepted(from, mine);
        }
    }

    @Mutant(value = "does not forget its old acceptances when it tries again", fails = "backed", hints = {
            "Your proposer counted acceptances from two attempts. In how many ballots were they?",
            "Forget all acceptances at the beginning of each attempt: accepts.clear()."})
    static final class KeepsAcceptances extends BaseMember {
        @Override protected void propose(String value) {
            var old = new TreeSet<>(accepts);
            super.propose(value);
            accepts.addAll(old);
        }
    }

    @Mutant(value = "takes half of the servers for a majority", fails = "backed", hints = {
            "How many servers are there, and how many had accepted?",
            "Of four servers, two are no majority: two others may choose another value. Use majority()."})
    static final class HalfIsEnough extends BaseMember {
        @Override int enough() {
            return (members().size() + 1) / 2;
        }
    }

    @Mutant(value = "always proposes the first server's name", fails = "backed", hints = {
            "Where does the value come from that was chosen?",
            "If no promise contains a vote, send the value that propose(value) was called with."})
    static final class OwnInvention extends BaseMember {
        @Override protected void propose(String value) {
            super.propose(members().getFirst().name());
        }
    }

    @Mutant(value = "tries only once", fails = "recovers", hints = {
            "propose(…) is called again as long as no value is known to be chosen. What does your server do then?",
            "Make a new attempt at each call, with a higher ballot, and forget the promises and acceptances of the old one."})
    static final class TriesOnce extends BaseMember {
        @Override protected void propose(String value) {
            if (mine == null) super.propose(value);
        }
    }

    @Mutant(value = "makes each attempt in the same ballot", fails = "recovers", hints = {
            "Your proposer tries again and again. Why does no acceptor reply?",
            "Each attempt needs a ballot that is higher than all that this server has promised or used."})
    static final class SameBallotAgain extends BaseMember {
        @Override Ballot next() {
            return new Ballot(1, id());
        }

        @Override void promise(Ballot ballot) {
            if (!ballot.isBefore(promised())) super.promise(ballot);
        }
    }

    @Mutant(value = "waits until all servers have accepted", fails = "recovers", hints = {
            "Some servers never came back. How many acceptances is your proposer waiting for?",
            "A majority is enough: call chosen(…) as soon as majority() servers have accepted."})
    static final class WaitsForAll extends BaseMember {
        @Override int enough() {
            return members().size();
        }
    }

    @Mutant(value = "saves its ballot only when its own Prepare arrives", fails = "one", hints = {
            "A proposer crashed and came back. Which ballot does it use now, and has it used that one before?",
            "Take the next ballot from what is on the disk, and save it before you send Prepare."})
    static final class SavesOnArrival extends BaseMember {
        @Override protected void propose(String value) {
            wish = value;
            mine = new Ballot(Math.max(next().round(), mine == null ? 0 : mine.round() + 1), id());
            asked = null;
            promises.clear();
            accepts.clear();
            tellAll(new Prepare(mine));
        }
    }

    @Mutant(value = "picks a value anew for each promise that arrives after the majority", fails = "one", hints = {
            "Look at the Accept messages of one ballot. Do they all have the same value?",
            "Pick the value once per ballot, and ignore promises that arrive after you have sent Accept."})
    static final class AsksAgain extends BaseMember {
        @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
            if (isCurrent(ballot)) asked = null;
            super.promised(from, ballot, last);
        }
    }

    @Mutant(value = "counts a promise twice that comes twice", fails = "one", hints = {
            "Look at the promises that your proposer counted. From how many servers did they come?",
            "Count servers, not messages: keep the promises in a map, by sender."})
    static final class CountsPromisesTwice extends BaseMember {
        private int messages;

        @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
            if (!isCurrent(ballot) || asked != null) return;
            if (promises.isEmpty()) messages = 0;
            promises.put(from, last);
            if (++messages < majority()) return;
            asked = pick(promises.values().stream().filter(Objects::nonNull).toList());
            ask();
        }
    }

    @Mutant(value = "promises first, and writes it down then", fails = "one", hints = {
            "An acceptor crashed in the middle of a method. What had it already sent, and what had it not yet saved?",
            "Call save(…) first and send(…) afterwards, in prepare(…) and in accept(…)."})
    static final class PromisesFirst extends BaseMember {
        @Override protected void prepare(NodeId from, Ballot ballot) {
            if (ballot.isBefore(promised())) return;
            send(from, new Promise(ballot, vote()));
            promise(ballot);
        }
    }

    @Mutant(value = "saves its own ballot as promised, even if it has promised a higher one", fails = "one", hints = {
            "Follow what one server has saved as promised. Does that ballot ever go down?",
            "Make the new ballot higher than the promised one, or save it under a name of its own."})
    static final class LowersItsPromise extends BaseMember {
        @Override Ballot next() {
            int round = saved("round", 0) + 1;
            save("round", round);
            return new Ballot(round, id());
        }
    }

    @Mutant(value = "compares ballots by their rounds alone", fails = "one", hints = {TIE, WHOLE})
    static final class RoundAlone extends BaseMember {
        @Override protected void prepare(NodeId from, Ballot ballot) {
            if (!heeds(ballot)) return;
            promise(ballot);
            send(from, new Promise(ballot, vote()));
        }

        @Override boolean heeds(Ballot ballot) {
            return promised() == null || ballot.round() >= promised().round();
        }
    }

    @Mutant(value = "compares rounds alone when it is asked to accept", fails = "one", hints = {TIE, WHOLE})
    static final class AcceptsTheRound extends BaseMember {
        @Override boolean heeds(Ballot ballot) {
            return promised() == null || ballot.round() >= promised().round();
        }
    }

    @Mutant(value = "compares rounds alone when it is asked to promise", fails = "one", hints = {TIE, WHOLE})
    static final class PromisesTheRound extends BaseMember {
        @Override protected void prepare(NodeId from, Ballot ballot) {
            if (promised() != null && ballot.round() == promised().round()) promise(ballot);
            super.prepare(from, ballot);
        }
    }

    @Mutant(value = "compares the ballots of votes by their rounds alone", fails = "one", hints = {TIE, WHOLE})
    static final class LatestRound extends BaseMember {
        @Override String pick(List<Vote> votes) {
            return votes.stream().max(Comparator.comparing(vote -> vote.ballot().round())).map(Vote::value).orElse(wish);
        }
    }

    @Mutant(value = "compares ballots as text, in which 100 comes before 99", fails = "one", hints = {LONG_RUN, FOR_GOOD})
    static final class OrdersAsText extends BaseMember {
        @Override boolean heeds(Ballot ballot) {
            return promised() == null || padded(ballot).compareTo(padded(promised())) >= 0;
        }

        private static String padded(Ballot ballot) {
            return (ballot.round() < 10 ? "0" : "") + ballot;
        }
    }

    @Mutant(value = "keeps a promise for a minute only", fails = "one", hints = {LONG_RUN, FOR_GOOD})
    static final class PromiseExpires extends BaseMember {
        private Duration since = now();

        @Override void promise(Ballot ballot) {
            since = now();
            super.promise(ballot);
        }

        @Override boolean heeds(Ballot ballot) {
            return super.heeds(ballot) || now().minus(since).toMinutes() > 0;
        }
    }

    @Mutant(value = "gives up after a thousand attempts", fails = "recovers", hints = {LIMIT, NO_LIMIT})
    static final class GivesUp extends BaseMember {
        @Override protected void propose(String value) {
            if (next().round() <= 1_000) super.propose(value);
        }
    }

    @Mutant(value = "keeps the acceptances in the bits of an int", fails = "recovers", hints = {LIMIT, NO_LIMIT})
    static final class AcceptsInBits extends BaseMember {
        @Override protected void accepted(NodeId from, Ballot ballot) {
            super.accepted(members().get(from.index() % Integer.SIZE), ballot);
        }
    }

    @Right("sends Accepted to all servers, and counts rounds by the hundred")
    static final class TellsAll extends BaseMember {
        @Override Ballot next() {
            return new Ballot(super.next().round() + 99, id());
        }

        @Override protected void accept(NodeId from, Ballot ballot, String value) {
            super.accept(from, ballot, value);
            if (heeds(ballot)) members().stream().filter(node -> !node.equals(from)).forEach(node -> send(node, new Accepted(ballot)));
        }
    }
}
