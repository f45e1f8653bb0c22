package distsys.figures;

import distsys.figures.IsolationFigures.Driver;
import distsys.figures.TransactionExample.Program;
import distsys.trace.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Ann's and Bob's transactions, run step by step on a database. Unlike in a written schedule, what
 * they write depends on what they have read.
 *
 * @param <T> the database's type of transaction
 */
final class Interleaving<T> {

    /** The time from a transaction's first step to its second. */
    static final int STEP = 2;

    /** One client's transaction, and how it went. */
    final class Attempt {
        final String client;
        final Program program;
        final double begins;
        final SortedMap<String, Long> seen = new TreeMap<>();
        final SortedMap<String, Long> written = new TreeMap<>();
        boolean isCommitted;
        private final List<Object> steps = new ArrayList<>();
        private T txn;

        private Attempt(String client, Program program, double begins) {
            this.client = client;
            this.program = program;
            this.begins = begins;
        }

        double ends() {
            return begins + STEP;
        }

        double timeOfRead(Object key) {
            return program.firstReads().contains(key) ? begins : ends();
        }

        private void begin() {
            recorder.invoke(client, "txn", List.of());
            txn = db.begin().get();
            program.firstReads().forEach(this::read);
        }

        private void read(String key) {
            seen.put(key, db.read().apply(txn, key));
            List<Long> all = versionsOf(key);
            List<Long> upToSeen = List.copyOf(all.subList(0, all.indexOf(seen.get(key)) + 1));
            steps.add(List.of("read", key, upToSeen));
        }

        private void finish() {
            program.laterReads().forEach(this::read);
            written.putAll(program.writes().apply(seen));
            written.forEach((key, value) -> {
                db.write().write(txn, key, value);
                steps.add(List.of("append", key, value));
            });
            isCommitted = db.commit().test(txn);
            if (isCommitted) {
                written.forEach((key, value) -> versionsOf(key).add(value));
                recorder.ok(client, steps);
            } else {
                recorder.fail(client);
            }
        }
    }

    private record Step(double time, Runnable action) {}

    final Attempt ann;
    final Attempt bob;
    /** What the database holds in the end. */
    final SortedMap<String, Long> after;
    private final Driver<T> db;
    private final History.Recorder recorder = History.recorder();
    /** The history treats each key as the list of its versions, so the checker sees their order. */
    private final Map<String, List<Long>> versions = new TreeMap<>();

    /** Runs them. A last transaction reads every key, which tells the checker who wrote last. */
    Interleaving(Driver<T> db, TransactionExample example, double annBegins, double bobBegins) {
        this.db = db;
        alone(new Program(List.of(), List.of(), _ -> example.before()));
        ann = new Attempt("Ann", example.ann, annBegins);
        bob = new Attempt("Bob", example.bob, bobBegins);
        var steps = new ArrayList<Step>();
        for (Attempt attempt : attempts()) {
            steps.add(new Step(attempt.begins, attempt::begin));
            steps.add(new Step(attempt.ends(), attempt::finish));
        }
        steps.sort(Comparator.comparingDouble(Step::time));
        steps.forEach(step -> step.action().run());
        after = alone(new Program(List.copyOf(example.before().keySet()), List.of(), _ -> Map.of()))
                .seen;
    }

    private List<Long> versionsOf(String key) {
        return versions.computeIfAbsent(key, _ -> new ArrayList<>());
    }

    private Attempt alone(Program program) {
        var attempt = new Attempt("setup", program, 0);
        attempt.begin();
        attempt.finish();
        return attempt;
    }

    /** In the order in which they begin and end, which is theirs in the history after the setup. */
    List<Attempt> attempts() {
        return ann.begins < bob.begins ? List.of(ann, bob) : List.of(bob, ann);
    }

    History history() {
        return recorder.history();
    }
}
