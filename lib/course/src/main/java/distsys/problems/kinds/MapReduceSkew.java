package distsys.problems.kinds;

import static distsys.problems.kinds.MapReduceSchedule.WORKERS;

import distsys.problems.kinds.MapReduceSchedule.Execution;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.Typed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Derive the reduce tasks' loads from a partition function, and from those the length of the phase.
 * The loads are plain sums; the schedule comes from {@link distsys.algo.mapreduce.Master} in the
 * simulator (Dean and Ghemawat 2004, §3.6 and §4.1).
 */
public final class MapReduceSkew implements Generator<List<MapReduceSkew.Key>> {

    /** @param millions how many records have this key */
    record Key(String name, int millions) {
        int task() {
            return name.hashCode() % TASKS;
        }
    }

    static final int TASKS = 5;
    private static final int KEYS = 8;
    private static final List<String> LETTERS = List.of("ABCDEFGHJKLNPSTUVWXYZ".split(""));
    private static final List<String> TASK_NAMES = IntStream.range(0, TASKS).mapToObj(task -> "R" + task).toList();

    @Override public List<Key> draw(Random random) {
        List<String> names = Lists.shuffled(LETTERS, random).subList(0, KEYS);
        String frequent = Lists.pick(names, random);
        return names.stream().sorted()
                .map(name -> new Key(name, name.equals(frequent) ? random.nextInt(13, 20) : random.nextInt(1, 6))).toList();
    }

    @Override public Optional<Problem> pose(List<Key> keys) {
        List<Integer> loads = perTask(keys, own -> own.stream().mapToInt(Key::millions).sum());
        Key frequent = Collections.max(keys, Comparator.comparingInt(Key::millions));
        // The frequent key must wait for a worker and share its task, so that its count alone answers nothing.
        if (loads.contains(0) || frequent.task() < WORKERS || loads.get(frequent.task()) == frequent.millions()) return Optional.empty();
        List<Execution> schedule = new MapReduceSchedule(List.of(0), loads).run().stream().filter(one -> !one.isMap()).toList();
        Typed duration = duration(loads, schedule);
        if (!duration.defeatsMistakes()) return Optional.empty();
        return Optional.of(new Problem()
                .tell("A MapReduce job has five reduce tasks, R0 to R4, and no combiner. Its partition function is hash(key) mod 5. "
                        + "The map tasks have finished, and emitted these records:")
                .show(table(keys))
                .tell("Three workers take the reduce tasks in order, each as soon as it is free. A task takes one minute per million "
                        + "records. Once every task has been assigned, free workers run backup tasks. Nothing fails.")
                .ask(loads(keys, loads)).ask(duration));
    }

    private static Figure table(List<Key> keys) {
        var rows = new ArrayList<List<?>>();
        rows.add(List.of("key", "hash(key)", "records (millions)"));
        keys.forEach(key -> rows.add(List.of(key.name(), key.name().hashCode(), key.millions())));
        return Figure.table(rows);
    }

    private static Typed loads(List<Key> keys, List<Integer> loads) {
        List<String> shares = perTask(keys, own -> TASK_NAMES.get(own.getFirst().task()) + " gets "
                + Lists.inWords(own.stream().map(key -> key.name() + " (" + key.millions() + ")").toList()));
        Key first = keys.getFirst();
        String example = "%s mod %s is %s, so all of %s’s records go to R%s."
                .formatted(first.name().hashCode(), TASKS, first.task(), first.name(), first.task());
        return Typed.sequence("How many million records does each task get? Give five numbers, from R0 to R4.", loads)
                .labels(TASK_NAMES)
                .mistake(perTask(keys, List::size), "Those are the numbers of keys. A task gets every record of each of its keys.")
                .positions(task -> "R" + task + " gets all the records of every key whose hash leaves the remainder " + task + ".")
                .explained(example, example + " In all, " + String.join("; ", shares) + ".");
    }

    private static Typed duration(List<Integer> loads, List<Execution> schedule) {
        int end = schedule.stream().mapToInt(Execution::end).max().orElseThrow();
        int total = loads.stream().mapToInt(Integer::intValue).sum();
        int inRounds = Collections.max(loads.subList(0, WORKERS)) + Collections.max(loads.subList(WORKERS, TASKS));
        List<String> spans = schedule.stream().map(one -> one.task() + " from " + one.start() + " to " + one.end()).toList();
        return Typed.number("How many minutes does the reduce phase take?", end)
                .mistake(Collections.max(loads), "The largest task does not start at minute 0: it has to wait for a free worker.")
                .mistake(Math.ceilDiv(total, WORKERS), "The largest task cannot be shared among the workers, not even by backup tasks.")
                .mistake(inRounds, "There are no rounds: a free worker takes the next task without waiting for the others.")
                .explained("R3 starts when the shortest of R0, R1 and R2 ends. When does R4 start, and can a backup task overtake either?",
                        "In minutes, the workers run " + Lists.inWords(spans)
                                + ". A backup task has just as much to do and starts no earlier, so it doesn’t help.");
    }

    private static <T> List<T> perTask(List<Key> keys, Function<List<Key>, T> summary) {
        return IntStream.range(0, TASKS)
                .mapToObj(task -> summary.apply(keys.stream().filter(key -> key.task() == task).toList())).toList();
    }
}
