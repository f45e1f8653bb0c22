package distsys.problems.kinds;

import distsys.problems.kinds.RaftStep.Append;
import distsys.problems.kinds.RaftStep.Crash;
import distsys.problems.kinds.RaftStep.Replicate;
import distsys.problems.kinds.RaftStep.Win;
import distsys.see.problem.Ordering;
import distsys.see.problem.Ordering.Verdict;
import distsys.see.problem.Problem;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Build a run in which Raft with one flaw loses a committed entry: a violation of leader completeness
 * (Ongaro and Ousterhout, §5.4.3). Every order of steps is played on the real servers, with that flaw.
 */
public final class BrokenRaft implements Generator<BrokenRaft.Instance> {

    private static final List<Integer> SERVERS = List.of(0, 1, 2);
    private static final int STEPS = 7;

    record Instance(RaftFlaw flaw, List<TermLog> logs, List<RaftStep> steps) {}

    private final RaftFlaw flaw;

    BrokenRaft(RaftFlaw flaw) {
        this.flaw = flaw;
    }

    /** One form for each flaw. */
    public static BrokenRaft[] forms() {
        return Stream.of(RaftFlaw.values()).map(BrokenRaft::new).toArray(BrokenRaft[]::new);
    }

    @Override public Instance draw(Random random) {
        while (true) {
            List<TermLog> logs = drawLogs(random);
            List<Integer> roles = Lists.shuffled(SERVERS, random);
            List<RaftStep> run = likelyLoss(roles.get(0), roles.get(1), roles.get(2));
            if (new FlawedRaftRun(flaw, logs, run).verdict().equals(Verdict.SOLVED)) {
                return new Instance(flaw, logs, withDecoys(run, random));
            }
        }
    }

    /** An entry is on all servers or on just one, so none that is already committed can be lost. */
    private static List<TermLog> drawLogs(Random random) {
        var cluster = new DrivenRaft(SERVERS.size());
        cluster.campaign(0);
        cluster.append(random.nextInt(1, 3));
        SERVERS.forEach(cluster::copyTo);
        for (int leader : Lists.shuffled(SERVERS, random).subList(0, 2)) {
            cluster.campaign(leader);
            cluster.append(random.nextInt(1, 4));
        }
        return cluster.logs();
    }

    /** A run that loses an entry if the logs suit these roles. */
    private List<RaftStep> likelyLoss(int leader, int follower, int third) {
        RaftStep win = new Win(leader), commit = new Replicate(leader, follower);
        return switch (flaw) {
            case LENGTH_ONLY -> List.of(win, commit, new Win(third));
            case LATE_SYNC -> List.of(win, commit, new Crash(follower), new Win(third));
            case TERM_ONLY -> List.of(win, commit, new Append(leader), new Replicate(leader, third), new Win(follower));
            case UNCHECKED_TERM -> List.of(win, commit, new Win(follower));
        };
    }

    private static List<RaftStep> withDecoys(List<RaftStep> run, Random random) {
        var steps = new LinkedHashSet<>(run);
        SERVERS.forEach(candidate -> steps.add(new Win(candidate)));
        while (steps.size() < STEPS) {
            List<Integer> pair = Lists.shuffled(SERVERS, random);
            steps.add(random.nextInt(4) == 0 ? new Append(pair.get(0)) : new Replicate(pair.get(0), pair.get(1)));
        }
        return Lists.shuffled(steps, random);
    }

    @Override public Optional<Problem> pose(Instance instance) {
        List<TermLog> logs = instance.logs();
        Ordering run = RaftOrdering.of(
                "Build a run with exactly two elections. The first leader must commit an entry, "
                        + "and the second must win without that entry.",
                instance.steps(), RaftStep::label, steps -> new FlawedRaftRun(flaw, logs, steps).verdict(),
                example -> "Any order works if " + flaw.condition + ".\n" + new FlawedRaftRun(flaw, logs, example).trace());
        run.drawing(instance.steps(), steps -> TermLog.rows(new FlawedRaftRun(flaw, logs, steps).logs(), TermLog::server));
        int term = logs.stream().mapToInt(TermLog::lastTerm).max().orElseThrow();
        return Optional.of(new Problem()
                .tell("All three servers of a Raft cluster have just restarted in term " + term
                        + ", with these logs on disk. Each box is an entry, and shows its term.")
                .show(TermLog.figure(logs, TermLog::server))
                .tell(flaw.rule)
                .tell("A winner needs two votes, counting its own. Replicating includes any repair and the acknowledgement, "
                        + "after which the leader commits what it can.")
                .ask(run));
    }
}
