package distsys.figures;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The stories of "Isolation levels", as programs that a database can run in any interleaving. */
public enum TransactionExample {

    /** Ann moves 10 from a to b, while Bob adds up the two balances. */
    TRANSFER("transfer", Map.of("a", 50L, "b", 50L),
            new Program(List.of("a", "b"), List.of(),
                    seen -> Map.of("a", seen.get("a") - 10, "b", seen.get("b") + 10)),
            new Program(List.of("a"), List.of("b"), _ -> Map.of())),
    /** Ann deposits 10, and Bob 20. */
    DEPOSITS("deposits", Map.of("cash", 100L), deposit(10), deposit(20)),
    /** Each takes a server down, provided that the other one is up. */
    OPERATORS("operators", Map.of("s1", 1L, "s2", 1L), takeDown("s1", "s2"), takeDown("s2", "s1"));

    /**
     * A transaction of two steps. The first reads, and the second reads, writes and commits.
     *
     * @param writes turns all that it has read into what it writes
     */
    record Program(List<String> firstReads, List<String> laterReads,
                   UnaryOperator<Map<String, Long>> writes) {}

    final String label;
    final Program ann;
    final Program bob;
    private final Map<String, Long> before;

    TransactionExample(String label, Map<String, Long> before, Program ann, Program bob) {
        this.label = label;
        this.before = before;
        this.ann = ann;
        this.bob = bob;
    }

    private static Program deposit(long amount) {
        return new Program(List.of("cash"), List.of(),
                seen -> Map.of("cash", seen.get("cash") + amount));
    }

    private static Program takeDown(String mine, String other) {
        return new Program(List.of("s1", "s2"), List.of(),
                seen -> seen.get(other) == 1 ? Map.of(mine, 0L) : Map.of());
    }

    SortedMap<String, Long> before() {
        return new TreeMap<>(before);
    }

    /** What came of it, in the story's own terms. */
    String result(Map<String, Long> seenByBob, Map<String, Long> after) {
        return switch (this) {
            case TRANSFER -> "Bob counts " + sum(seenByBob);
            case DEPOSITS -> "the balance is " + sum(after);
            case OPERATORS -> sum(after) == 0 ? "both servers are down" : "one server stays up";
        };
    }

    private static long sum(Map<String, Long> values) {
        return values.values().stream().mapToLong(Long::longValue).sum();
    }
}
