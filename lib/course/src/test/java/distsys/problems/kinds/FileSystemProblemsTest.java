package distsys.problems.kinds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import distsys.algo.mapreduce.Job;
import distsys.algo.mapreduce.Pair;
import distsys.problems.kinds.MapReduceSchedule.Execution;
import distsys.see.problem.Ordering;
import distsys.see.problem.Part;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FileSystemProblemsTest {

    /** Has the library's default partition function. */
    private static final class EmptyJob implements Job<String> {
        @Override public List<Pair<String>> map(String name, String text) {
            return List.of();
        }

        @Override public List<String> reduce(String key, List<String> values) {
            return values;
        }
    }

    @Test void chunkserversAgreeWithThePapersRules() {
        Agreement.check(new GfsTrace(), (trace, parts) -> {
            Agreement.assertAnswer(blocks(trace.attempts(), trace.asked()), parts.get(0));
            Agreement.assertAnswer(countsDuringAppend(trace), parts.get(1));
        });
    }

    @Test void gfsAcceptsExactlyTheRunsThatLeaveTheRecords() {
        Agreement.check(new GfsRun(), (build, parts) ->
                assertEquals(appendRuns(build, List.of(), build.offered()), accepted(parts.getFirst(), build.offered())));
    }

    @Test void failoverAcceptsExactlyTheRunsThatReachTheGoalInAReplay() {
        for (FailoverChange change : FailoverChange.values()) {
            // The servers' names and the length of their common log don't affect a run.
            Set<List<FailoverStep>> runs = failoverRuns(change, List.of());
            Agreement.check(new BrokenFailover(change),
                    (instance, parts) -> assertEquals(runs, accepted(parts.getFirst(), instance.steps())));
        }
    }

    @Test void failoverRefusesTheFirstFatalStep() {
        for (FailoverChange change : FailoverChange.values()) assertNoDeadEnd(change, List.of());
    }

    @Test void masterRepeatsTheTasksThatThePaperNames() {
        Agreement.check(new MapReduceTasks(), (instance, parts) -> Agreement.assertAnswer(instance.drawn().stream()
                .filter(one -> one.worker() == instance.victim() && (one.isMap() || one.end() > instance.crashAt()))
                .map(Execution::task).sorted().toList(), parts.getFirst()));
    }

    @Test void skewAgreesWithTheRealPartitionFunctionAndAGreedySchedule() {
        Agreement.check(new MapReduceSkew(), (keys, parts) -> {
            var loads = new TreeMap<Integer, Integer>();
            keys.forEach(key -> loads.merge(new EmptyJob().partition(key.name(), MapReduceSkew.TASKS), key.millions(), Integer::sum));
            Agreement.assertAnswer(loads.values(), parts.get(0));
            var freeAt = new PriorityQueue<>(List.of(0, 0, 0));
            loads.values().forEach(minutes -> freeAt.add(freeAt.remove() + minutes));
            Agreement.assertAnswer(List.of(Collections.max(freeAt)), parts.get(1));
        });
    }

    private static void assertNoDeadEnd(FailoverChange change, List<FailoverStep> open) {
        assertFalse(failoverRuns(change, open).isEmpty(), change + " leaves open " + open);
        for (FailoverStep step : change.steps) {
            if (open.contains(step) || new FailoverRun(change, open).judge(step).isFinal()) continue;
            assertNoDeadEnd(change, plus(open, step));
        }
    }

    private static List<String> blocks(List<GfsAttempt> run, int server) {
        return run.stream().filter(attempt -> attempt.fate().refuser != 1)
                .map(attempt -> attempt.fate().refuser == server ? "gap" : attempt.name()).toList();
    }

    private static List<String> records(List<GfsAttempt> run, int server) {
        return blocks(run, server).stream().filter(block -> !block.equals("gap")).toList();
    }

    /** To a reader, a secondary that D has not reached looks like one that refused it. */
    private static List<String> countsDuringAppend(GfsTrace.Trace trace) {
        var counts = new TreeSet<String>();
        for (GfsAttempt.Fate fate : GfsAttempt.Fate.values()) {
            var replicas = GfsReplicas.after(plus(trace.attempts(), new GfsAttempt("D", fate)));
            if (!replicas.records(trace.asked()).contains("D")) continue;
            for (int server = 1; server <= 3; server++) counts.add(String.valueOf(replicas.records(server).size()));
        }
        return List.copyOf(counts);
    }

    private static Set<List<GfsAttempt>> appendRuns(GfsRun.Build build, List<GfsAttempt> run, List<GfsAttempt> left) {
        var found = new HashSet<List<GfsAttempt>>();
        if (left.isEmpty() && records(run, 2).equals(build.onCs2()) && records(run, 3).equals(build.onCs3())) found.add(run);
        for (GfsAttempt next : left) {
            var rest = left.stream().filter(other -> next.isDone() ? !other.name().equals(next.name()) : !other.equals(next)).toList();
            found.addAll(appendRuns(build, plus(run, next), rest));
        }
        return found;
    }

    private static Set<List<FailoverStep>> failoverRuns(FailoverChange change, List<FailoverStep> run) {
        var replay = new FailoverReplay(change);
        run.forEach(replay::take);
        if (replay.reachedGoal()) return Set.of(run);
        return change.steps.stream().filter(step -> !run.contains(step) && replay.allows(step))
                .flatMap(step -> failoverRuns(change, plus(run, step)).stream()).collect(Collectors.toSet());
    }

    private static <T> Set<List<T>> accepted(Part part, List<T> steps) {
        return ((Ordering) part).solutions().stream().map(order -> order.stream().map(steps::get).toList()).collect(Collectors.toSet());
    }

    private static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
