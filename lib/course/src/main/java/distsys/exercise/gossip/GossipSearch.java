package distsys.exercise.gossip;

import static distsys.exercise.gossip.Exchanges.naming;
import static distsys.exercise.gossip.Exchanges.received;
import static distsys.judge.grade.Violation.broken;
import static distsys.run.FaultModel.Failure.DELAY;
import static distsys.run.FaultModel.Failure.DUPLICATION;
import static distsys.run.FaultModel.Failure.LOSS;

import distsys.algo.gossip.Sync;
import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.FaultModel;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A run of the fault search: a client writes, deletes and reads a few keys while gossip is lost,
 * late or duplicated. The claims go by what it reads, so they hold however writes are numbered.
 */
final class GossipSearch implements Interview.Asker {

    static final long STEPS = 100_000;
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final Duration RECOVERY = Town.QUIET.multipliedBy(3);

    /** A node's value of a key after a request. @param answer its place among all the answers */
    private record Seen(int node, String key, Object value, boolean isWrite, int answer) {}

    private final Draws draws;
    private final int size;
    private final List<String> keys;
    private final Map<Integer, Queue<Sync>> waiting = new HashMap<>();
    /** By key, in the order of the answers. */
    private final Map<String, List<Seen>> history = new TreeMap<>();
    private final Interview interview;
    private int values, answers, polls;

    GossipSearch(Trial<Node<?>> trial) {
        draws = trial.draws(0);
        size = 2 + draws.nextInt(3);
        keys = List.of("a", "b", "c").subList(0, 1 + draws.nextInt(3));
        FaultModel model = FaultModel.among(size).only(LOSS, DELAY, DUPLICATION).cueing(size)
                .timingOutAfter(ROUND).recoveringWithin(RECOVERY);
        trial.underFaults(model).endingWhen(Kind.FIRE, _ -> hasConverged());
        // An Answer does not name its request, so the client's messages must keep their order.
        // FIFO links would also keep late gossip from being overtaken.
        var latency = Distribution.constant(Duration.ofMillis(draws.pick(List.of(2, 20, 100))));
        interview = new Interview(trial, size, trial.settings().withLatency(latency), this);
    }

    @Override public Duration period() {
        return ROUND;
    }

    @Override public List<Question> questions(boolean afterFaults) {
        var questions = new ArrayList<Question>();
        if (afterFaults) polls++;
        for (String key : afterFaults ? keys : List.of(draws.pick(keys))) {
            for (int node = 0; node < size; node++) questions.add(ask(node, new Sync.Read(key)));
            if (afterFaults || draws.chance(0.3)) continue;
            // No value is written twice, so a read tells which write it has seen.
            String value = draws.chance(0.3) ? null : key + ++values;
            questions.add(ask(draws.nextInt(size), new Sync.Write(key, value)));
        }
        return questions;
    }

    private Question ask(int node, Sync request) {
        waiting.computeIfAbsent(node, _ -> new ArrayDeque<>()).add(request);
        return new Question(Duration.ZERO, node, request);
    }

    @Override public void hear(NodeId from, Object said) {
        int node = from.index(), answer = answers++;
        if (!(said instanceof Sync.Answer(Object value)) || !waiting.containsKey(node)) return;
        Seen seen = switch (waiting.get(node).poll()) {
            case Sync.Read(String key) -> new Seen(node, key, value, false, answer);
            case Sync.Write(String key, Object given) -> new Seen(node, key, given, true, answer);
            case null, default -> null;
        };
        if (seen != null) history.computeIfAbsent(seen.key(), _ -> new ArrayList<>()).add(seen);
    }

    private boolean hasConverged() {
        return polls > 0 && waiting.values().stream().allMatch(Queue::isEmpty)
                && history.keySet().stream().allMatch(key -> dissenter(key) == null);
    }

    /** The last that each node has said of this key. */
    private List<Seen> last(String key) {
        return IntStream.range(0, size)
                .mapToObj(node -> Find.last(history.get(key), seen -> seen.node() == node))
                .filter(Objects::nonNull).toList();
    }

    /** A final value that differs from the first node's; null if there is none. */
    private Seen dissenter(String key) {
        List<Seen> last = last(key);
        return Find.first(last, seen -> !isSameValue(seen, last.getFirst()));
    }

    /** The next different value that the same node has had; null if there is none. */
    private Seen successor(Seen earlier) {
        List<Seen> all = history.get(earlier.key());
        return Find.first(all, seen -> seen.answer() > earlier.answer()
                && seen.node() == earlier.node() && !isSameValue(seen, earlier));
    }

    /** The values of the writes that no node is known to have replaced. One of them must win. */
    private List<Object> candidates(String key) {
        List<Seen> all = history.get(key);
        List<Seen> replaced = all.stream().filter(seen -> successor(seen) != null).toList();
        // Deletions all look alike, so only the node that made one shows whether it was replaced.
        return all.stream().filter(Seen::isWrite)
                .filter(write -> write.value() == null ? !replaced.contains(write)
                        : replaced.stream().noneMatch(seen -> isSameValue(seen, write)))
                .map(Seen::value).distinct().toList();
    }

    private static boolean isSameValue(Seen one, Seen other) {
        return Objects.equals(one.value(), other.value());
    }

    boolean isFullyTraced() {
        return interview.isFullyTraced();
    }

    /** A value that has been overwritten stays so. */
    void newest() {
        neverGoesBack(false);
        endsWithCandidate(false);
    }

    /** The same for one that has been deleted. */
    void deleted() {
        neverGoesBack(true);
        endsWithCandidate(true);
    }

    /** All nodes choose the same one of several concurrent writes. */
    void agree() {
        if (interview.isEndless()) return;
        for (String key : history.keySet()) {
            Seen first = last(key).getFirst(), other = dissenter(key);
            if (other == null) continue;
            List<Object> finals = last(key).stream().map(Seen::value).toList();
            if (!candidates(key).containsAll(finals)) continue;     // another claim covers that
            String detail = "Clients wrote " + key + " at several nodes. " + atTheEnd(first)
                    + ", and n" + other.node() + " says " + other.value() + ".";
            throw told(broken("copies-differ-forever", "The copies differ forever.", detail)
                    .expected("the same value everywhere", first.value() + " and " + other.value()),
                    other, "The read at n" + first.node() + " gave " + first.value() + ".");
        }
    }

    private void neverGoesBack(boolean afterDeletion) {
        for (List<Seen> all : history.values()) {
            for (Seen old : all) {
                Seen next = old.value() == null ? null : successor(old);
                if (next == null || (next.value() == null) != afterDeletion) continue;
                Seen again = Find.first(all, seen -> seen.answer() > next.answer()
                        && seen.node() == old.node() && isSameValue(seen, old));
                if (again == null) continue;
                String detail = "For the key " + old.key() + ", n" + old.node() + " had "
                        + old.value() + ", then " + (afterDeletion ? "no value" : next.value())
                        + ", and then " + old.value() + " again, which was written only once.";
                throw told(stale(afterDeletion, detail).expected("a later write", old.value()),
                        again, "This value had been replaced.")
                        .because(heard(next), "This replaced " + old.value() + ".");
            }
        }
    }

    private void endsWithCandidate(boolean isDeleted) {
        if (interview.isEndless()) return;
        for (String key : history.keySet()) {
            List<Object> candidates = candidates(key);
            if (candidates.isEmpty()) continue;
            if (candidates.stream().allMatch(Objects::isNull) != isDeleted) continue;
            Seen wrong = Find.first(last(key), seen -> !candidates.contains(seen.value()));
            if (wrong == null) continue;
            String due = String.join(" or ", candidates.stream().map(String::valueOf).toList());
            String detail = "Every write of " + key + " was replaced by a later one, except for "
                    + (isDeleted ? "a deletion" : due) + ". " + atTheEnd(wrong) + ".";
            throw told(stale(isDeleted, detail).expected(due, wrong.value()), wrong,
                    "This read should have returned " + due + ".");
        }
    }

    private static String atTheEnd(Seen last) {
        return "After the last fault n" + last.node() + " ends up saying " + last.value();
    }

    private static Violation stale(boolean isDeleted, String detail) {
        return isDeleted ? broken("what-deleted-back", "What was deleted is back.", detail)
                : broken("old-value-won", "An old value has won.", detail);
    }

    /** Ends the story at this answer, after the last items of its key that the node received. */
    private Violation told(Violation wrong, Seen seen, String remark) {
        Violation told = wrong.upTo(interview.trace(), heard(seen));
        Event items = Find.last(told.trace(),
                received(seen.node(), "Items").and(naming(seen.key())));
        return told.because(items, "").because(heard(seen), remark);
    }

    private Event heard(Seen seen) {
        return interview.answers().get(seen.answer()).heard();
    }
}
