package distsys.problems.variants;

import static distsys.Lab.explore;

import distsys.model.ClientNode;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Lesson 50b's snapshots with validation (Kung and Robinson, 1981, section 3), and which aborts
 * they need. The run with a report is adapted from Fekete, O'Neil and O'Neil, 2004, example 1.3.
 */
final class ValidatedCommit {

    /** A snapshot gives the same answer at any time, so all reads can come with the begin. */
    record Begin(List<String> reads) {}
    record Commit(List<String> writes) {}

    /** For each key that was read, the time of its version. */
    record Versions(Map<String, Integer> times) {}
    record Committed(int time) {}
    record Aborted() {}

    /** Its {@code time} is the clock's just after the commit. */
    record Transaction(Map<String, Integer> read, List<String> writes, int time) {}

    /** Its snapshot holds the first {@code earlierCommits} transactions that committed. */
    record Open(Map<String, Integer> read, int earlierCommits) {}

    private static final List<String> KEYS = List.of("x", "y");
    private static final List<List<String>> READS =
            List.of(List.of("x"), List.of("y"), KEYS, List.of());
    private static final List<List<String>> WRITES = List.of(List.of("x"), List.of("y"), KEYS);

    private static final Baseline DATABASE = new Baseline(
            "A database keeps every version of each key, labelled with the time of its commit. "
                    + "Its clock is a counter. Transactions read and write keys by name, and never "
                    + "search. A transaction may write a key that it has not read.",
            List.of("When a transaction begins, it notes the current time as its snapshot.",
                    "Its writes go into a private buffer. A read gets the buffered write if there "
                            + "is one, and otherwise the newest version that is not later than "
                            + "the snapshot.",
                    "A transaction that has written nothing always commits.",
                    "Any other transaction faces two tests when it asks to commit. It aborts if "
                            + "(a) a key that it has written, or (b) a key that it has read, has a "
                            + "version later than its snapshot. Otherwise the clock advances, and "
                            + "its writes become versions with the new time."),
            "The steps of any number of transactions interleave in any order. A commit, with its "
                    + "tests, is a single step. Nothing crashes.",
            "The committed transactions are serializable.");

    /** Reads any keys and writes some. The values do not matter, so it waits for no reply. */
    static class Customer extends Node<Object> implements ClientNode {
        @Override protected void start() {
            run(anyOf(READS), anyOf(WRITES));
        }

        @Override protected void receive(NodeId from, Object message) {}

        final void run(List<String> reads, List<String> writes) {
            NodeId database = members().getFirst();
            send(database, new Begin(reads));
            send(database, new Commit(writes));
        }

        private List<String> anyOf(List<List<String>> choices) {
            return choices.get(random().nextInt(choices.size()));
        }
    }

    static final class Report extends Customer {
        @Override protected void start() {
            run(KEYS, List.of());
        }
    }

    static class Database extends Node<Object> {
        int clock;
        final Map<String, Integer> newest = new TreeMap<>(Map.of("x", 0, "y", 0));
        final Map<NodeId, Open> open = new TreeMap<>();
        final List<Transaction> committed = new ArrayList<>();

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Begin(List<String> reads)) onBegin(from, reads);
            if (message instanceof Commit(List<String> writes)) onCommit(from, writes);
        }

        private void onBegin(NodeId client, List<String> reads) {
            var read = new TreeMap<>(newest);
            read.keySet().retainAll(reads);
            open.put(client, new Open(read, committed.size()));
            if (!read.isEmpty()) send(client, new Versions(new TreeMap<>(read)));
        }

        private void onCommit(NodeId client, List<String> writes) {
            Open asking = open.remove(client);
            List<Transaction> since =
                    committed.subList(asking.earlierCommits(), committed.size());
            if (!writes.isEmpty() && aborts(List.copyOf(asking.read().keySet()), writes, since)) {
                send(client, new Aborted());
                return;
            }
            if (!writes.isEmpty()) clock++;
            writes.forEach(key -> newest.put(key, clock));
            committed.add(new Transaction(asking.read(), writes, clock));
            send(client, new Committed(clock));
        }

        boolean aborts(List<String> reads, List<String> writes, List<Transaction> since) {
            return anyWrote(since, writes) || anyWrote(since, reads);
        }

        static boolean anyWrote(List<Transaction> others, List<String> keys) {
            return others.stream().anyMatch(other -> !Collections.disjoint(other.writes(), keys));
        }

        boolean isSerializable() {
            return canRun(committed, Map.of("x", 0, "y", 0));
        }

        /** Whether some order of these gives the same reads and the same final versions. */
        private boolean canRun(List<Transaction> left, Map<String, Integer> versions) {
            if (left.isEmpty()) return versions.equals(newest);
            for (Transaction next : left) {
                if (!versions.entrySet().containsAll(next.read().entrySet())) continue;
                var rest = new ArrayList<>(left);
                rest.remove(next);
                var after = new TreeMap<>(versions);
                next.writes().forEach(key -> after.put(key, next.time()));
                if (canRun(rest, after)) return true;
            }
            return false;
        }
    }

    static final class TestsReads extends Database {
        @Override boolean aborts(List<String> reads, List<String> writes, List<Transaction> since) {
            return anyWrote(since, reads);
        }
    }

    static final class TestsWrites extends Database {
        @Override boolean aborts(List<String> reads, List<String> writes, List<Transaction> since) {
            return anyWrote(since, writes);
        }
    }

    static final class SparesUnread extends Database {
        @Override boolean aborts(List<String> reads, List<String> writes, List<Transaction> since) {
            boolean wasRead = since.stream()
                    .anyMatch(other -> !Collections.disjoint(other.read().keySet(), writes));
            return anyWrote(since, writes) || (wasRead && anyWrote(since, reads));
        }
    }

    private ValidatedCommit() {}

    static Variant oneTest() {
        return Variant.safe("one-commit-test", DATABASE,
                "Transactions that write the same popular key keep aborting each other. A "
                        + "colleague removes test (a) from rule 4, so that the first committer no "
                        + "longer wins: two concurrent transactions may now both write a key and "
                        + "both commit. Test (b) stays.",
                "Place each transaction that writes at the moment of its commit, and each that "
                        + "only reads at the moment of its snapshot. A writer has passed test (b), "
                        + "so nothing that it read changed between its snapshot and its commit, "
                        + "and it would have read the same values at its place. A transaction that "
                        + "only reads sees exactly the writers placed before it. Versions are "
                        + "created in the order of the commits, so when two transactions write one "
                        + "key, the later one overwrites the earlier, just as it would if they ran "
                        + "one at a time. A lost update needs a read of the key, which test (b) "
                        + "still catches.",
                List.of("The serial order has the writers in the order of their commits, which is "
                                + "also the order of each key’s versions.",
                        "By test (b), a writer would have read the same values at its commit.",
                        "A transaction that only reads fits into that order at its snapshot."),
                search(TestsReads::new), search(TestsWrites::new));
    }

    static Variant unreadWrites() {
        return Variant.unsafe("fewer-aborts", DATABASE,
                "A colleague notes that test (b) often aborts a transaction because of a single "
                        + "dependency, although it takes a cycle to break serializability. So the "
                        + "database now remembers which keys each committed transaction has read, "
                        + "even if it wrote nothing. A transaction T faces test (b) only if a "
                        + "transaction that has committed since T began has read a key that T "
                        + "writes. Test (a) and rule 3 stay.",
                "All three have committed, and no serial order explains what they read.",
                "At first x and y each have a version of time 0. Ann and Bob both read x. Ann "
                        + "writes x and commits. A report then begins, and reads her x and the old "
                        + "y. Bob writes y, and is spared test (b), since the report has not "
                        + "committed yet. The report commits by rule 3. Bob missed Ann’s x, so he "
                        + "comes before her. The report saw her x, so it comes after her. But it "
                        + "missed Bob’s y, so it comes before him, which closes the cycle. (In "
                        + "the run, a transaction begins and reads when the database receives its "
                        + "Begin. Its client does not wait for the replies.)",
                List.of("A transaction T commits although a key that it read has changed, because "
                                + "no transaction that has committed since T began has read a key "
                                + "that T writes.",
                        "Another transaction misses one of T’s writes, and commits only after T.",
                        "The dependencies form a cycle of at least three committed transactions, "
                                + "or every serial order is ruled out in some other way."),
                search(SparesUnread::new), search(Database::new));
    }

    private static VariantSearch search(Supplier<Database> database) {
        return VariantSearch.explored(() -> explore(1, database).with(2, Customer::new)
                .with(1, Report::new).names("database", "Ann", "Bob", "report").fifo()
                .always("serializable", s -> ((Database) s.node(0)).isSerializable()));
    }
}
