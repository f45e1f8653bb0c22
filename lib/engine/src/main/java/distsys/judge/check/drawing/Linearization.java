package distsys.judge.check.drawing;

import distsys.judge.check.txn.MicroOp;
import distsys.judge.check.txn.Transaction;
import distsys.trace.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds an order in which the few operations of a picture can have taken effect (Herlihy and Wing 1990, section 2.2). The checkers return
 * only a verdict, because they discard the orders as they search. The time is exponential in the number of concurrent operations.
 */
public final class Linearization {

    private final History history;
    private final Set<List<Object>> tried = new HashSet<>();

    private Linearization(History history) {
        this.history = history;
    }

    /** The operations in such an order. The list is empty if there is none, or if any of them is not one completed read or write. */
    public static List<Transaction> of(History history, List<Transaction> operations) {
        boolean simple = operations.stream().allMatch(t -> t.isOk() && t.ops().size() == 1);
        return simple ? Objects.requireNonNullElse(new Linearization(history).order(operations, Map.of()), List.of()) : List.of();
    }

    /** Returns null at a dead end. */
    private List<Transaction> order(List<Transaction> left, Map<Object, Object> values) {
        if (left.isEmpty()) return new ArrayList<>();
        if (!tried.add(List.of(left, values))) return null;
        long firstReturn = left.stream().mapToLong(t -> history.get(t.index()).end()).min().orElseThrow();
        for (Transaction next : left) {
            if (history.get(next.index()).called() > firstReturn) continue;
            var after = new HashMap<>(values);
            MicroOp step = next.ops().getFirst();
            if (step instanceof MicroOp.Write(Object key, Object value)) after.put(key, value);
            else if (!(step instanceof MicroOp.Read(Object key, Object value) && Objects.equals(value, values.get(key)))) continue;
            List<Transaction> rest = order(left.stream().filter(t -> t != next).toList(), after);
            if (rest != null) {
                rest.addFirst(next);
                return rest;
            }
        }
        return null;
    }
}
