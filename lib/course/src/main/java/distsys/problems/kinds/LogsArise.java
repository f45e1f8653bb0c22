package distsys.problems.kinds;

import static distsys.problems.kinds.TermLog.server;

import distsys.see.problem.Ordering;
import distsys.see.problem.Ordering.Verdict;
import distsys.see.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Build the run that produces given Raft logs (Ongaro and Ousterhout, §5.3 and §5.4.1).
 * Every order of steps is tried on the real servers.
 */
public final class LogsArise implements Generator<LogsArise.Instance> {

    private static final int SERVERS = 3, TERMS = 3, STEPS = 5, MOST_SOLUTIONS = 2;

    record Instance(List<TermLog> goal, List<Step> steps) {}

    /** One whole term, in which at most one follower receives the leader's log. */
    record Step(int leader, int entries, OptionalInt receiver) {

        static Step draw(Random random) {
            List<Integer> servers = Lists.shuffled(IntStream.range(0, SERVERS).boxed().toList(), random);
            OptionalInt receiver = random.nextInt(3) == 0 ? OptionalInt.empty() : OptionalInt.of(servers.getLast());
            return new Step(servers.getFirst(), random.nextInt(1, 3), receiver);
        }

        /** Returns whether the election was won; if not, no log has changed. */
        boolean play(DrivenRaft cluster) {
            cluster.campaign(leader);
            if (!cluster.hasLeader()) return false;
            cluster.append(entries);
            receiver.ifPresent(cluster::copyTo);
            return true;
        }

        @Override public String toString() {
            return "%s wins, appends %s and copies %s".formatted(server(leader), entries == 1 ? "one entry" : "two entries",
                    receiver.isEmpty() ? "nothing" : "its log to " + server(receiver.getAsInt()));
        }
    }

    @Override public Instance draw(Random random) {
        while (true) {
            List<Step> steps = Stream.generate(() -> Step.draw(random)).distinct().limit(STEPS).toList();
            var cluster = new DrivenRaft(SERVERS);
            if (steps.stream().limit(TERMS).allMatch(step -> step.play(cluster)) && isPuzzling(cluster.logs())) {
                return new Instance(cluster.logs(), Lists.shuffled(steps, random));
            }
        }
    }

    /** One term has left no trace, so the run cannot simply be read off the logs. */
    private static boolean isPuzzling(List<TermLog> logs) {
        return logs.stream().flatMap(log -> log.terms().stream()).distinct().count() == TERMS - 1
                && logs.stream().allMatch(log -> log.length() > 0);
    }

    @Override public Optional<Problem> pose(Instance instance) {
        Ordering run = RaftOrdering.of("Build a run of three steps, for terms 1 to 3, that ends with these logs.",
                instance.steps(), Step::toString, order -> judge(instance, order), example -> explain(instance, example));
        if (run.solutions().size() > MOST_SOLUTIONS) return Optional.empty();
        run.drawing(instance.steps(), taken -> {
            var cluster = new DrivenRaft(SERVERS);
            taken.forEach(step -> step.play(cluster));
            return TermLog.rows(cluster.logs(), TermLog::server);
        });
        return Optional.of(new Problem()
                .tell("A Raft cluster of three servers started with empty logs, and now has these. Each entry is shown by its term.")
                .show(TermLog.figure(instance.goal(), TermLog::server))
                .tell("Each step is one whole term. A server wins the election, which Raft’s voting rule must allow, and "
                        + "appends to its own log. It may then copy its whole log to one follower, repairing that follower’s log. "
                        + "Then it crashes and restarts.")
                .ask(run));
    }

    private static String explain(Instance instance, List<Step> example) {
        var lines = new ArrayList<String>();
        lines.add("Any order works if it gives these logs, and each winner is at least as up to date as one other server. "
                + "No entry from term " + lostTerm(instance) + " is left, so a later leader must overwrite that term’s entries.");
        var cluster = new DrivenRaft(SERVERS);
        for (int term = 1; term <= TERMS; term++) {
            example.get(term - 1).play(cluster);
            List<String> logs = cluster.logs().stream().map(LogsArise::described).toList();
            lines.add("After term " + term + ", the logs are " + Lists.inWords(logs) + ".");
        }
        return String.join("\n", lines);
    }

    private static int lostTerm(Instance instance) {
        return IntStream.rangeClosed(1, TERMS)
                .filter(term -> instance.goal().stream().noneMatch(log -> log.terms().contains(term))).findFirst().orElseThrow();
    }

    private static Verdict judge(Instance instance, List<Step> order) {
        var cluster = new DrivenRaft(SERVERS);
        order.forEach(step -> step.play(cluster));
        int term = order.size(), leader = order.getLast().leader();
        TermLog written = cluster.log(leader);
        if (!cluster.hasLeader()) {
            return Verdict.refused("%s cannot win term %d: its log is %s, and both other logs are more up to date."
                    .formatted(server(leader), term, described(written)));
        }
        for (int server = 0; server < SERVERS; server++) {
            TermLog wanted = instance.goal().get(server);
            int end = wanted.terms().lastIndexOf(term) + 1;
            if (written.shared(wanted) < end) {
                return Verdict.refused("In your run, %s ends term %d with the log [%s]. But the picture shows that the log of that "
                        .formatted(server(leader), term, written) + "term’s leader must begin with [" + wanted.upTo(end) + "].");
            }
        }
        return term < TERMS ? Verdict.OPEN : compare(cluster.logs(), instance.goal());
    }

    private static Verdict compare(List<TermLog> logs, List<TermLog> goal) {
        return IntStream.range(0, SERVERS).filter(server -> !logs.get(server).equals(goal.get(server)))
                .mapToObj(server -> Verdict.refused("After your three terms, %s’s log is %s, not [%s]."
                        .formatted(server(server), described(logs.get(server)), goal.get(server))))
                .findFirst().orElse(Verdict.SOLVED);
    }

    private static String described(TermLog log) {
        return log.length() == 0 ? "empty" : "[" + log + "]";
    }
}
