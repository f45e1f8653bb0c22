package distsys.problems.kinds;

import static distsys.problems.kinds.TermLog.server;

import distsys.problems.kinds.RaftStep.Append;
import distsys.problems.kinds.RaftStep.Crash;
import distsys.problems.kinds.RaftStep.Replicate;
import distsys.problems.kinds.RaftStep.Win;
import distsys.see.problem.Ordering.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Plays steps on real servers with a flaw, up to the second election or the first impossible step. */
final class FlawedRaftRun {

    private final DrivenRaft cluster;
    private final List<String> trace = new ArrayList<>();
    private TermLog committed = new TermLog(List.of());
    private boolean hasHadLeader;
    private Verdict verdict = Verdict.OPEN;

    FlawedRaftRun(RaftFlaw flaw, List<TermLog> logs, List<RaftStep> steps) {
        cluster = new DrivenRaft(logs, flaw);
        for (RaftStep step : steps) {
            if (!verdict.isFinal()) verdict = play(step);
        }
    }

    Verdict verdict() {
        return verdict;
    }

    List<TermLog> logs() {
        return cluster.logs();
    }

    /** What each step did, in whole sentences. */
    String trace() {
        return String.join(" ", trace);
    }

    private Verdict play(RaftStep step) {
        return switch (step) {
            case Win(int candidate) -> elect(candidate);
            case Append(int leader) -> cluster.leads(leader) ? append(leader) : notLeader(leader);
            case Replicate(int leader, int follower) -> cluster.leads(leader) ? replicate(leader, follower) : notLeader(leader);
            case Crash(int victim) -> crash(victim);
        };
    }

    private Verdict elect(int candidate) {
        List<String> voters = cluster.campaign(candidate).stream().map(TermLog::server).toList();
        if (!cluster.hasLeader()) {
            List<String> others = IntStream.range(0, cluster.logs().size()).filter(voter -> voter != candidate)
                    .mapToObj(this::withLog).toList();
            return Verdict.refused(withLog(candidate) + " cannot win: " + Lists.inWords(others)
                    + " both find its log behind their own, and refuse their votes.");
        }
        trace.add(server(candidate) + " wins with the votes of " + Lists.inWords(voters) + ".");
        if (hasHadLeader) return judgeSuccessor(candidate);
        hasHadLeader = true;
        return append(candidate);
    }

    private Verdict judgeSuccessor(int winner) {
        if (committed.length() == 0) {
            return Verdict.refused("That is the second election, but the first leader has committed nothing: "
                    + "no follower has acknowledged its new entry.");
        }
        int kept = cluster.log(winner).shared(committed);
        if (kept == committed.length()) {
            return Verdict.refused("%s wins, but nothing is lost: it has all the committed entries, [%s]."
                    .formatted(server(winner), committed));
        }
        trace.add("Its log [%s] lacks the committed entry at index %d.".formatted(cluster.log(winner), kept + 1));
        return Verdict.SOLVED;
    }

    private Verdict append(int leader) {
        cluster.append(1);
        trace.add(server(leader) + "’s log grows to [" + cluster.log(leader) + "].");
        return Verdict.OPEN;
    }

    private Verdict replicate(int leader, int follower) {
        cluster.copyTo(follower);
        committed = cluster.log(leader).upTo(cluster.commitIndex());
        trace.add("%s acknowledges with the log [%s], so %s commits up to index %d."
                .formatted(server(follower), cluster.log(follower), server(leader), committed.length()));
        return Verdict.OPEN;
    }

    private Verdict crash(int victim) {
        cluster.restart(victim);
        trace.add(server(victim) + " restarts with [" + cluster.log(victim) + "].");
        return Verdict.OPEN;
    }

    private static Verdict notLeader(int number) {
        return Verdict.refused(server(number) + " is not the leader: it has won no election since it last started.");
    }

    private String withLog(int number) {
        return server(number) + " with [" + cluster.log(number) + "]";
    }
}
