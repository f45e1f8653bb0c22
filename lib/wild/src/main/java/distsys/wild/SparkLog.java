package distsys.wild;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the log of Spark's driver says of tasks, in the words of the lab. */
final class SparkLog {

    /**
     * A row of the log.
     *
     * @param nanos since the first task began
     * @param who   a worker, or Spark's driver
     * @param task  such as {@code map 2}
     * @param line  as Spark wrote it; empty for what was done to it
     */
    record Row(long nanos, String who, String does, String task, String line) {}

    static final String DONE = "has done", AGAIN = "has done again", KILLED = "is killed", LOSES = "loses", REPEATS = "must repeat";
    private static final String DRIVER = "driver";

    /** core/deploy/client/StandaloneAppClient.scala: which worker has which executor. */
    private static final Pattern EXECUTOR = Pattern.compile(".*Executor added: \\S+/(\\d+) on \\S+ \\(\\S+:(\\d+)\\).*");
    /** core/scheduler/DAGScheduler.scala, submitMissingTasks: a ShuffleMapStage has map tasks, a ResultStage has reduce tasks. */
    private static final Pattern STAGE = Pattern.compile(".*Submitting \\d+ missing tasks from (ShuffleMap|Result)Stage (\\d+) .*");
    /** core/scheduler/TaskSetManager.scala: prepareLaunchingTask, handleSuccessfulTask, handleFailedTask. */
    private static final Pattern STARTS = Pattern.compile(".*Starting task \\S+ in stage (\\d+)\\.\\d+ \\(TID (\\d+)\\) "
            + "\\(\\S+,\\s?executor (\\d+), partition (\\d+),.*");
    private static final Pattern ENDS = Pattern.compile(".*(Finished|Lost) task \\S+ in stage \\S+ \\(TID (\\d+)\\).*");
    /** core/scheduler/DAGScheduler.scala, handleTaskCompletion: a map task was done, and what came of it is lost. */
    private static final Pattern RESUBMITTED = Pattern.compile(".*Resubmitted ShuffleMapTask\\((\\d+), (\\d+)\\).*");

    /** @param worker that was given it; @param name such as {@code map 2} */
    private record Task(String worker, String name) {}

    private final LongSupplier clock;
    private final Map<Integer, String> workers;
    private final Map<String, String> executors = new HashMap<>(), stages = new HashMap<>();
    private final Map<String, Task> tasks = new HashMap<>();
    private final List<Row> rows = new ArrayList<>();
    private long began = -1;

    /**
     * @param workers their names by port
     * @param clock   counts nanoseconds, like {@link System#nanoTime()}
     */
    SparkLog(Map<Integer, String> workers, LongSupplier clock) {
        this.workers = Map.copyOf(workers);
        this.clock = clock;
    }

    /** A line that has just come; the row that it makes, or null. */
    synchronized Row hear(String line) {
        Matcher executor = EXECUTOR.matcher(line), stage = STAGE.matcher(line), starts = STARTS.matcher(line), ends = ENDS.matcher(line);
        Matcher again = RESUBMITTED.matcher(line);
        if (executor.matches()) executors.put(executor.group(1), workers.getOrDefault(Integer.valueOf(executor.group(2)), "?"));
        if (stage.matches()) stages.put(stage.group(2), stage.group(1).equals("Result") ? "reduce " : "map ");
        if (starts.matches()) {
            if (began < 0) began = clock.getAsLong();
            tasks.put(starts.group(2),
                    new Task(executors.getOrDefault(starts.group(3), "?"), stages.getOrDefault(starts.group(1), "") + starts.group(4)));
        }
        if (again.matches()) return add(DRIVER, REPEATS, stages.getOrDefault(again.group(1), "") + again.group(2), line);
        if (!ends.matches() || !tasks.containsKey(ends.group(2))) return null;
        Task task = tasks.get(ends.group(2));
        if (ends.group(1).equals("Lost")) return add(task.worker, LOSES, task.name, line);
        boolean before = rows.stream().anyMatch(r -> r.task.equals(task.name));
        return add(task.worker, before ? AGAIN : DONE, task.name, line);
    }

    /** Kills this worker's executor; false if that was done before. */
    synchronized boolean kill(String worker) {
        if (rows.stream().anyMatch(r -> r.does.equals(KILLED))) return false;
        add(worker, KILLED, "", "");
        return true;
    }

    private Row add(String who, String does, String task, String line) {
        var row = new Row(clock.getAsLong() - began, who, does, task, line.replaceFirst("^\\w+: ", "").strip());
        rows.add(row);
        return row;
    }

    synchronized List<Row> rows() {
        return List.copyOf(rows);
    }

    /** What there is to see, in a sentence. */
    synchronized String finding() {
        String killed = rows.stream().filter(r -> r.does.equals(KILLED)).map(Row::who).findFirst().orElse("");
        if (killed.isEmpty()) return "each task was done once";
        return killed + " was killed; done again: "
                + String.join(", ", rows.stream().filter(r -> r.does.equals(AGAIN)).map(Row::task).distinct().sorted().toList());
    }
}
