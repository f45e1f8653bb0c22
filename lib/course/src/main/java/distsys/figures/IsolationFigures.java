package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.micros;
import static distsys.Lab.ms;

import distsys.judge.check.Verdict;
import distsys.judge.check.txn.Isolation;
import distsys.judge.check.txn.Model;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Matrix;
import distsys.see.StateTimeline;
import distsys.trace.Event;
import distsys.trace.History;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The pictures of "Isolation levels". */
public final class IsolationFigures {

    private IsolationFigures() {}

    /** Does nothing, but has a timer in each of its steps, at which a mark can point. */
    private static final class Idle extends Node<Integer> {

        private final transient List<String> steps;

        Idle(List<String> steps) {
            this.steps = steps;
        }

        @Override protected void start() {
            for (int n = 1; n <= steps.size(); n++) {
                if (steps.get(n - 1).startsWith(id().name() + ": ")) after(middleOfStep(n), n);
            }
        }

        @Override protected void receive(NodeId from, Integer step) {}
    }

    private static Duration middleOfStep(int n) {
        return micros(1_000L * n - 500);
    }

    private static Predicate<Event> atStep(int n) {
        return event -> event.time() == middleOfStep(n).toNanos();
    }

    /** Draws each "client: step" as a box, one per millisecond. */
    private static StateTimeline stepByStep(String title, String subtitle, List<String> steps) {
        String[] clients = steps.stream().map(step -> step.split(": ")[0]).distinct().sorted()
                .toArray(String[]::new);
        var picture = cluster(clients.length, () -> new Idle(steps)).names(clients).run()
                .timeline().icon(String.join(" ", clients), "person");
        for (int n = 1; n <= steps.size(); n++) {
            String[] part = steps.get(n - 1).split(": ");
            picture = picture.bar(part[0], ms(n - 1), ms(n), part[1]);
        }
        return picture.title(title).subtitle(subtitle).between(ms(0), ms(steps.size()))
                .tone("work", "read", "write", "search").tone("good", "commit")
                .tone("down", "abort");
    }

    /** A lost update. */
    public static StateTimeline twoDeposits() {
        var steps = List.of("Ann: read cash → 100", "Bob: read cash → 100",
                "Ann: write cash = 110", "Ann: commit", "Bob: write cash = 120", "Bob: commit");
        return stepByStep("Two deposits commit, but only one counts",
                "each box is one step of a transaction", steps)
                .mark(atStep(5), "wipes out Ann’s deposit").tone("harm", "write cash = 120");
    }

    /** Bob reads a write that is later undone. */
    public static StateTimeline dirtyRead() {
        var steps = List.of("Ann: write cash = 900", "Bob: read cash → 900", "Ann: abort",
                "Bob: commit");
        return stepByStep("Bob sees money that never existed",
                "the account holds 100, both before and after", steps)
                .mark(atStep(2), "Ann has not committed this").tone("harm", "read");
    }

    /** A phantom. */
    public static StateTimeline roomBookedTwice() {
        var steps = List.of("Ann: search → none", "Bob: search → none", "Ann: write room/ann",
                "Bob: write room/bob", "Ann: commit", "Bob: commit");
        return stepByStep("The room is booked twice",
                "each searches for bookings, and then inserts a new row", steps)
                .mark(atStep(3), "Bob’s search missed this").tone("harm", "write");
    }

    /** Ann and Bob overwrite each other's uncommitted values. */
    public static StateTimeline dirtyWrites() {
        var steps = List.of("ann: write seat=1", "bob: write seat=2", "bob: write bill=2",
                "ann: write bill=1", "ann: commit", "bob: commit");
        return stepByStep("Dirty writes: Bob gets the seat, and Ann gets the bill",
                "Ann writes 1, Bob writes 2 · after: seat=2, bill=1", steps);
    }

    /** Bob reads one key twice. */
    public static StateTimeline nonRepeatableRead() {
        var steps = List.of("bob: read seat→free", "ann: write seat=1", "ann: commit",
                "bob: read seat→1", "bob: commit");
        return stepByStep("Non-repeatable read: Bob gets two answers for one key",
                "before: the seat is free · after: seat=1", steps);
    }

    /** A commit reaches one server before the other. */
    public static StateTimeline halfVisibleCommit() {
        var steps = List.of("ann: commit at order", "bob: read order→1", "bob: read bill→nothing",
                "ann: commit at bill");
        return stepByStep("Bob sees half of Ann’s commit",
                "Ann has already written order=1 and bill=80, each on its own server", steps);
    }

    /** A database's method that writes a key in a transaction. */
    public interface Writing<T> {
        /** Writes the value. */
        void write(T txn, String key, long value);
    }

    /** Runs schedules through a database's methods. A client's first step begins a transaction. */
    public record Driver<T>(Supplier<T> begin, BiFunction<T, String, Long> read, Writing<T> write,
                            Predicate<T> commit) {

        /** Runs a schedule, and returns its history. */
        public History play(String schedule) {
            return new Playing<>(this).all(schedule);
        }

        /**
         * Runs a schedule and draws all but its setup. Points at an abort, or else a closing read.
         *
         * @param versions the database's own map of each key's versions, which is read afterwards
         */
        public StateTimeline draw(String schedule, Map<String, TreeMap<Integer, Long>> versions) {
            var playing = new Playing<>(this);
            Verdict verdict = Isolation.of(playing.all(schedule)).verdict(Model.SERIALIZABLE);
            var steps = playing.log.stream().filter(step -> !step.startsWith("setup: ")).toList();
            int abort = IntStream.range(0, steps.size())
                    .filter(i -> steps.get(i).endsWith("aborted")).findFirst().orElse(-1);
            String who = abort < 0 ? "Nobody" : steps.get(abort).split(":")[0];
            var picture = stepByStep(who + " aborts, and the history is " + finding(verdict),
                    "afterwards: " + newestValues(versions), steps);
            if (abort < 0) return withClosingRead(picture, steps);
            return picture.mark(atStep(abort + 1), "the database refuses to commit");
        }

        private StateTimeline withClosingRead(StateTimeline picture, List<String> steps) {
            int last = IntStream.range(0, steps.size())
                    .filter(i -> steps.get(i).contains(": read")).max().orElse(-1);
            if (last < 0) return picture;
            String[] word = steps.get(last).split(":? "); // client, "read", key, "→", value
            // If more than this client's commit follows, the key may have changed since.
            var rest = steps.subList(last + 1, steps.size());
            if (!rest.equals(List.of(word[0] + ": commit"))) return picture;
            String newest = Objects.toString(read.apply(begin.get(), word[2]), "nothing");
            return picture.mark(atStep(last + 1),
                    word[4].equals(newest) ? "the newest value" : "not the newest value");
        }
    }

    private static String finding(Verdict verdict) {
        if (verdict == Verdict.PASS) return "serializable";
        return verdict == Verdict.FAIL ? "not serializable" : "not checked";
    }

    private static String newestValues(Map<String, TreeMap<Integer, Long>> versions) {
        return versions.entrySet().stream().filter(key -> !key.getValue().isEmpty())
                .map(key -> key.getKey() + " = " + key.getValue().lastEntry().getValue())
                .collect(Collectors.joining(", "));
    }

    /** One schedule in progress. */
    private static final class Playing<T> {

        private record Open<T>(T txn, List<Object> steps) {}

        private final Driver<T> db;
        private final History.Recorder recorder = History.recorder();
        private final Map<String, Open<T>> open = new HashMap<>();
        /** Each step so far, with its client and its result. */
        private final List<String> log = new ArrayList<>();

        Playing(Driver<T> db) {
            this.db = db;
        }

        History all(String schedule) {
            for (String line : schedule.lines().filter(text -> !text.isBlank()).toList()) {
                String client = line.split(":")[0].strip();
                for (String step : line.split(":")[1].split(",")) {
                    log.add(client + ": " + take(client, step.strip()));
                }
            }
            return recorder.history();
        }

        private Open<T> begin(String client) {
            recorder.invoke(client, "txn", List.of());
            return new Open<>(db.begin().get(), new ArrayList<>());
        }

        private String take(String client, String step) {
            Open<T> mine = open.computeIfAbsent(client, this::begin);
            String[] word = step.split(" +");
            return switch (word[0]) {
                case "read" -> {
                    Long value = db.read().apply(mine.txn(), word[1]);
                    mine.steps().add(Arrays.asList("read", word[1], value));
                    yield "read " + word[1] + " → " + Objects.toString(value, "nothing");
                }
                case "write" -> {
                    long value = Long.parseLong(word[2]);
                    db.write().write(mine.txn(), word[1], value);
                    mine.steps().add(List.of("write", word[1], value));
                    yield "write " + word[1] + " = " + word[2];
                }
                case "commit" -> commit(client);
                default -> throw new IllegalArgumentException(
                        "\"" + step + "\" is not a read, a write or a commit");
            };
        }

        private String commit(String client) {
            Open<T> mine = open.remove(client);
            if (db.commit().test(mine.txn())) {
                recorder.ok(client, mine.steps());
                return "commit";
            }
            recorder.fail(client);
            return "aborted";
        }
    }

    /** The option of the prediction that says how many of the two operators commit. */
    public static String whoCommits(History history) {
        long committed = history.operations().stream()
                .filter(o -> o.isOk() && !o.process().equals("setup")).count();
        if (committed == 0) return "neither";
        return committed == 1 ? "only the first" : "both";
    }

    /** Three clients each run four transactions on two keys. */
    private static String randomSchedule(int seed) {
        var random = new Random(seed);
        var left = new ArrayList<Deque<String>>();
        for (int client = 1; client <= 3; client++) {
            var steps = new ArrayDeque<String>();
            for (int n = 1; n <= 4; n++) {
                String write = "write " + (random.nextBoolean() ? "x " : "y ") + (10 * client + n);
                for (String step : List.of("read x", "read y", write, "commit")) {
                    if (step.equals(write) && random.nextInt(4) == 0) continue;
                    steps.add("c" + client + ": " + step + "\n");
                }
            }
            left.add(steps);
        }
        var schedule = new StringBuilder();
        while (!left.isEmpty()) {
            schedule.append(left.get(random.nextInt(left.size())).poll());
            left.removeIf(Deque::isEmpty);
        }
        return schedule.toString();
    }

    /** How often each database, a function from schedule to history, violates each level. */
    public static Matrix compared(Map<String, Function<String, History>> databases, int runs,
                                  Model... levels) {
        String title = "In how many of " + runs + " schedules is each level violated?";
        var table = Matrix.of(title, "level").subtitle("a dash means not checked");
        databases.forEach((name, play) -> {
            var checked = IntStream.rangeClosed(1, runs)
                    .mapToObj(seed -> Isolation.of(play.apply(randomSchedule(seed)))).toList();
            for (Model level : levels) {
                ViolationCounts.enter(table, level.title(), name,
                        checked.stream().map(history -> history.verdict(level)).toList());
            }
        });
        return table;
    }
}
