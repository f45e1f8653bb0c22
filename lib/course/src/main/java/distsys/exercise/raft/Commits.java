package distsys.exercise.raft;

import distsys.algo.raft.CommitRule;
import distsys.algo.raft.CommitRule.Follower;
import distsys.algo.raft.CommitRule.Leader;
import distsys.algo.raft.CommitRuledRaft;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Swarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/** Clusters that commit by a learner's rule, while servers crash, links fail and a client writes. */
final class Commits {

    /** What looks at each answer of the rule: null, or what is wrong with it. */
    interface Breach {
        default Violation of(Leader now, int next) {
            return null;
        }

        default Violation of(Follower now, int next) {
            return null;
        }
    }

    /** The terms of small logs of a leader of term 3. */
    private static final List<List<Integer>> LOGS =
            List.of(List.of(), List.of(1), List.of(1, 2), List.of(1, 1, 3), List.of(2, 3, 3), List.of(3, 3, 3));

    private static final int EXTREME_CASES = 300;
    /** The lengths of logs in those cases. The longest is rare, because a plain answer takes time for each entry. */
    private static final int USUAL = 300, LONGEST = 5_000, LONGEST_EVERY = 15;

    private Commits() {}

    /** Runs a cluster with faults; the first answer in which {@code breach} finds something ends the run. */
    static void run(Trial<CommitRule> trial, Breach breach) {
        Duration faults = Duration.ofMillis(300L + 300L * trial.length());
        var servers = new Servers(() -> new CommitRuledRaft(judged(trial, trial.make(), breach)));
        // One supplier for all: so they are one cluster.
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(Collections.nCopies(trial.size(), servers));
        nodes.add(() -> new Elections.Writer(trial.size()));
        var settings = trial.settings().withFaults(Swarm.plan(trial.seed(), trial.size(), faults)).withUntil(faults.plusMillis(600));
        RuleStory.around(servers, () -> trial.run(trial.size(), settings, nodes));
    }

    /** The learner's rule under the eyes of the check; where it errs in what is not judged now, the right index counts. */
    private static CommitRule judged(Trial<CommitRule> trial, CommitRule rule, Breach breach) {
        return new CommitRule() {
            @Override public int leader(Leader now) {
                int next = rule.leader(now);
                see(breach.of(now, next));
                if (next > now.commitIndex()) trial.acted();
                int right = rightFor(now), stored = onMajority(now);
                if (stored > now.commitIndex() && right == now.commitIndex()) trial.saw("an entry of an earlier term on a majority");
                if (now.lastIndex() > stored) trial.saw("an entry on a minority");
                return right;
            }

            @Override public int follower(Follower now) {
                int next = rule.follower(now);
                see(breach.of(now, next));
                if (next > now.commitIndex()) trial.acted();
                if (now.leaderCommit() > now.lastNewEntry()) trial.saw("a follower that lacks committed entries");
                return rightFor(now);
            }
        };
    }

    private static void see(Violation found) {
        if (found != null) throw found;
    }

    /** A single call, outside a run. Its row in the table cannot show a long log, so a remark says what matters in it. */
    private static void ask(Trial<CommitRule> trial, CommitRule rule, Leader now, Breach breach) {
        try {
            see(breach.of(now, rule.leader(now)));
        } catch (Violation wrong) {
            int stored = onMajority(now), servers = now.matchIndex().size() + 1;
            String entry = stored == 0 ? "No entry is known to be on that many."
                    : "The last entry known to be on that many is entry " + stored + ", of term " + now.termAt(stored) + ".";
            throw wrong.becauseOfCall(trial.lastCall(),
                    "A majority is " + (servers / 2 + 1) + " of the " + servers + " servers, counting the leader. " + entry);
        }
    }

    /** Small logs and small numbers, all of them, and some long logs: a case that runs of a cluster seldom show is not overlooked. */
    static void everyCase(Trial<CommitRule> trial, Breach breach) {
        everyCase(trial, trial.make(), breach);
    }

    static void everyCase(Trial<CommitRule> trial, CommitRule rule, Breach breach) {
        for (int servers = 3; servers <= 5; servers++) {
            for (List<Integer> terms : LOGS) {
                for (List<Integer> matches : matches(servers - 1, terms.size())) {
                    for (int commitIndex = 0; commitIndex <= terms.size(); commitIndex++) {
                        var now = new Leader(3, commitIndex, terms, matches);
                        ask(trial, rule, now, breach);
                    }
                }
            }
        }
        for (List<Integer> terms : LOGS) {
            for (List<Integer> matches : matches(3, terms.size())) {
                var now = longer(new Leader(3, 0, terms, matches));
                ask(trial, rule, now, breach);
            }
        }
        for (int commitIndex = 0; commitIndex <= 3; commitIndex++) {
            for (int leaderCommit = 0; leaderCommit <= 3; leaderCommit++) {
                for (int lastNewEntry = 0; lastNewEntry <= 3; lastNewEntry++) {
                    var now = new Follower(commitIndex, leaderCommit, lastNewEntry);
                    see(breach.of(now, rule.follower(now)));
                }
            }
        }
        extremeCases(trial, rule, breach);
    }

    /** Numbers that are far apart, and large ones that differ by one. */
    private static void extremeCases(Trial<CommitRule> trial, CommitRule rule, Breach breach) {
        var extremes = new Extremes(trial.draws(1));
        for (int i = 1; i <= EXTREME_CASES; i++) {
            Follower follower = extremes.follower();
            see(breach.of(follower, rule.follower(follower)));
            Leader leader = extremes.leader(i % LONGEST_EVERY == 0 ? LONGEST : extremes.number(1, USUAL));
            ask(trial, rule, leader, breach);
        }
    }

    /** The same leader much later: each entry stands for 200, and each term for one that is 1,000 later. */
    private static Leader longer(Leader now) {
        List<Integer> terms = now.terms().stream().flatMap(term -> Collections.nCopies(200, term + 1_000).stream()).toList();
        return new Leader(now.currentTerm() + 1_000, 200 * now.commitIndex(), terms, now.matchIndex().stream().map(m -> 200 * m).toList());
    }

    /** Every {@code matchIndex} of so many servers. */
    private static List<List<Integer>> matches(int servers, int lastIndex) {
        if (servers == 0) return List.of(List.of());
        var all = new ArrayList<List<Integer>>();
        for (List<Integer> others : matches(servers - 1, lastIndex)) {
            for (int match = 0; match <= lastIndex; match++) {
                var more = new ArrayList<>(others);
                more.add(match);
                all.add(List.copyOf(more));
            }
        }
        return all;
    }

    /** How many servers have the entry with this index, the leader included. */
    static int holders(Leader now, int index) {
        return (index <= now.lastIndex() ? 1 : 0) + (int) now.matchIndex().stream().filter(m -> m >= index).count();
    }

    private static int onMajority(Leader now) {
        var stored = new ArrayList<>(now.matchIndex());
        stored.add(now.lastIndex());
        Collections.sort(stored);
        return stored.get((stored.size() - 1) / 2);
    }

    /** What a leader's rule should say. */
    static int rightFor(Leader now) {
        int stored = onMajority(now);
        return now.termAt(stored) == now.currentTerm() ? Math.max(now.commitIndex(), stored) : now.commitIndex();
    }

    /** What a follower's rule should say. */
    static int rightFor(Follower now) {
        return Math.max(now.commitIndex(), Math.min(now.leaderCommit(), now.lastNewEntry()));
    }
}
