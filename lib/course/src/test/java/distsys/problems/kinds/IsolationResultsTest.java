package distsys.problems.kinds;

import static distsys.problems.kinds.Agreement.assertAnswer;

import distsys.judge.check.txn.Model;
import distsys.problems.kinds.IsolationResults.Instance;
import distsys.problems.kinds.IsolationResults.Program;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs every interleaving on a small database with lesson 50b's rules, instead of judging histories. */
@Tag("slow")
class IsolationResultsTest {

    /** Whose turn it is. Each client has three: for reading x, for reading y, and for committing its write. */
    private static final List<List<Integer>> SCHEDULES =
            Agreement.orders(6).stream().map(order -> order.stream().map(step -> step % 2).toList()).distinct().toList();
    private static final List<List<Integer>> SERIAL = List.of(List.of(0, 0, 0, 1, 1, 1), List.of(1, 1, 1, 0, 0, 0));

    @Test
    void resultsAgreeWithRunningEverySchedule() {
        Agreement.check(new IsolationResults(), (it, parts) -> {
            assertAnswer(totals(it, SERIAL), parts.getFirst());
            assertAnswer(totals(it, SCHEDULES), parts.getLast());
        });
    }

    private static List<String> totals(Instance it, List<List<Integer>> schedules) {
        return schedules.stream().flatMap(schedule -> play(it, schedule).stream()).map(String::valueOf).distinct().sorted().toList();
    }

    private record Version(int value, String writer) {}

    /** Empty after an abort: the retry runs alone, as in one of the serial schedules. */
    private static Optional<Integer> play(Instance it, List<Integer> schedule) {
        var committed = new HashMap<>(Map.of("x", new Version(it.start().x(), ""), "y", new Version(it.start().y(), "")));
        var snapshots = new HashMap<Integer, Map<String, Version>>();
        int[] turns = new int[2], sums = new int[2];
        for (int client : schedule) {
            Program program = client == 0 ? it.ann() : it.bob();
            snapshots.putIfAbsent(client, Map.copyOf(committed));
            Map<String, Version> view = it.weaker() == Model.SNAPSHOT_ISOLATION ? snapshots.get(client) : committed;
            if (turns[client] < 2) {
                String key = turns[client] == 0 ? "x" : "y";
                if (program.reads().contains(key)) sums[client] += view.get(key).value();
            } else {
                if (!view.get(program.target()).equals(committed.get(program.target()))) return Optional.empty();
                committed.put(program.target(), new Version(sums[client] * program.factor() + program.added(), program.client()));
            }
            turns[client]++;
        }
        return Optional.of(committed.get("x").value() + committed.get("y").value());
    }
}
