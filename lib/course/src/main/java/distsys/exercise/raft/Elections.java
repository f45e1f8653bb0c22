package distsys.exercise.raft;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.raft.Messages;
import distsys.algo.raft.RuledRaft;
import distsys.algo.raft.VoteRule;
import distsys.algo.raft.VoteRule.Ballot;
import distsys.algo.raft.VoteRule.Last;
import distsys.algo.raft.VoteRule.Request;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Swarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Clusters that vote by a learner's rule, while servers crash, links fail and a client writes. */
final class Elections {

    /** One vote, and what was known when it was given. */
    record Vote(NodeId voter, Ballot mine, Last last, Request asked, Ballot next) {

        /** Whether the candidate hears a yes. */
        boolean isGranted() {
            return next.term() == asked.term() && asked.candidate().equals(next.votedFor());
        }

        /** Whether it is a vote that the server had not given before. */
        boolean isNew() {
            return isGranted() && !next.equals(mine);
        }

        String words() {
            return voter + " was in term " + mine.term() + " and had " + who(mine) + "; its log " + words(last) + ". "
                    + asked.candidate() + ", whose log " + words(asked.last()) + ", asked for its vote in term " + asked.term()
                    + ". According to your rule, " + voter + " is then in term " + next.term() + " and has " + who(next) + ".";
        }

        /** The two comparisons on which the vote depends. */
        String comparison() {
            String term = asked.term() == mine.term() ? "the same" : asked.term() > mine.term() ? "later" : "earlier";
            String log = asked.last().equals(last) ? "equally" : VoteExercise.isUpToDate(asked.last(), last) ? "more" : "less";
            return "The server had " + who(mine) + " in term " + mine.term() + ". The candidate's term is " + term
                    + ", and its log is " + log + " up to date.";
        }

        static String who(Ballot ballot) {
            return ballot.votedFor() == null ? "not voted" : "voted for " + ballot.votedFor().name();
        }

        private static String words(Last last) {
            return last.index() == 0 ? "was empty" : "ended with entry " + last.index() + " of term " + last.term();
        }
    }

    /** Sends a write to all servers every now and then: the leader will see to it. */
    static final class Writer extends Node<Messages.Msg> {
        private static final Duration PAUSE = Duration.ofMillis(60);

        private final int servers;
        private int written;

        Writer(int servers) {
            this.servers = servers;
        }

        @Override protected void start() {
            after(PAUSE, new Messages.Flush());
        }

        @Override protected void receive(NodeId from, Messages.Msg msg) {
            if (!from.equals(id())) return;
            written++;
            for (int i = 0; i < servers; i++) send(NodeId.of(i), new Messages.Put("x", written));
            after(PAUSE, new Messages.Flush());
        }
    }

    private static final int EXTREME_REQUESTS = 1_500;
    /** Candidates' names may have several digits, and their indexes need not fit a bit set of one word. */
    private static final List<Integer> CANDIDATES = List.of(1, 2, 10, 11, 33, 65, 200);

    private Elections() {}

    /** A server with the learner's rule under the eyes of the check; where it errs in what is not judged now, the right vote counts. */
    static final class Voter extends RuledRaft {
        private final transient Consumer<Vote> eye;

        /** A server that starts again has a new rule: what it must not forget is on its ballot. */
        Voter(VoteRule rule, Consumer<Vote> eye) {
            super(rule);
            this.eye = eye;
        }

        @Override protected Ballot vote(Ballot mine, Last last, Request asked) {
            eye.accept(new Vote(id(), mine, last, asked, super.vote(mine, last, asked)));
            return VoteExercise.right(mine, last, asked);
        }
    }

    static Vote checked(Vote vote, Function<Vote, Violation> breach) {
        if (vote.next() == null) {
            throw broken("no-ballot", "There is no ballot.", "Your rule returned null. If nothing changes, return the ballot as it was.");
        }
        Violation found = breach.apply(vote);
        if (found != null) throw found;
        return vote;
    }

    /**
     * Looks at every vote of a cluster with faults. All properties look at the same run; where one finds a breach, it is made once more for
     * that one alone, and ends there.
     */
    static void judge(Trial<VoteRule> trial, Function<Vote, Violation> breach) {
        List<Vote> votes = trial.once("votes", () -> {
            var all = new ArrayList<Vote>();
            run(trial, vote -> all.add(checked(vote, _ -> null)));
            all.forEach(vote -> see(trial, vote));
            return all;
        });
        for (Vote vote : votes) {
            if (vote.isGranted()) trial.acted();
            if (breach.apply(vote) == null) continue;
            run(trial, again -> checked(again, breach));
            throw breach.apply(vote);                                   // the rule does not always say the same
        }
    }

    private static void run(Trial<VoteRule> trial, Consumer<Vote> eye) {
        Duration faults = Duration.ofMillis(300L + 200L * trial.length());
        var servers = new Servers(() -> new Voter(trial.make(), eye));
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(trial.size(), servers));
        nodes.add(() -> new Writer(trial.size()));
        var plan = Swarm.plan(trial.seed(), trial.size(), faults);
        var settings = trial.settings().withFaults(plan).withUntil(faults.plusMillis(400));
        RuleStory.around(servers, () -> trial.run(trial.size(), settings, nodes));
    }

    private static void see(Trial<VoteRule> trial, Vote vote) {
        Ballot mine = vote.mine(), right = VoteExercise.right(mine, vote.last(), vote.asked());
        if (vote.asked().term() < mine.term()) trial.saw("a request of an earlier term");
        else if (vote.asked().term() == mine.term() && right.equals(mine)) trial.saw("a second candidate in a term");
        else if (right.votedFor() == null) trial.saw("a candidate whose log lacks something");
    }

    /** Every request with small numbers, and the same in later terms: a case that runs of a cluster seldom show is not overlooked. */
    static void everyRequest(Trial<VoteRule> trial, Function<Vote, Violation> breach) {
        Function<Vote, Violation> explained = vote -> {
            Violation found = breach.apply(vote);
            return found == null ? null : found.becauseOfCall(trial.lastCall(), vote.comparison());
        };
        VoteRule rule = trial.make();
        NodeId voter = NodeId.of(0), candidate = NodeId.of(1);
        for (int base : new int[] {0, 1_000}) {                             // terms are no small numbers in a cluster that has run for long
            List<Last> logs = List.of(new Last(0, 0), new Last(base + 1, 1), new Last(base + 1, 2), new Last(base + 2, 1),
                    new Last(base + 2, 2), new Last(base + 2, 3), new Last(base + 1, Integer.MAX_VALUE));
            for (int term = base + 2; term <= base + 4; term++) {
                for (int votedFor = -1; votedFor <= 2; votedFor++) {
                    var mine = new Ballot(base + 3, votedFor < 0 ? null : NodeId.of(votedFor));
                    for (Last last : logs) {
                        for (Last other : logs) {
                            var asked = new Request(candidate, term, other);
                            checked(new Vote(voter, mine, last, asked, rule.vote(mine, last, asked)), explained);
                        }
                    }
                }
            }
        }
        extremeRequests(trial.draws(1), rule, explained);
    }

    /** The very first term, terms and logs that are far apart, and large ones that differ by one. */
    private static void extremeRequests(Draws draws, VoteRule rule, Function<Vote, Violation> breach) {
        var extremes = new Extremes(draws);
        for (int i = 0; i < EXTREME_REQUESTS; i++) {
            int term = extremes.number(0, Integer.MAX_VALUE), askedTerm = extremes.near(term, 1, Integer.MAX_VALUE);
            var mine = new Ballot(term, term == 0 || draws.chance(0.5) ? null : NodeId.of(draws.pick(CANDIDATES)));
            Last last = extremes.last(extremes.near(term, 0, term), extremes.number(1, Integer.MAX_VALUE));
            Last other = extremes.last(extremes.near(last.term(), 0, askedTerm - 1), last.index());
            var asked = new Request(NodeId.of(draws.pick(CANDIDATES)), askedTerm, other);
            checked(new Vote(NodeId.of(0), mine, last, asked, rule.vote(mine, last, asked)), breach);
        }
    }
}
