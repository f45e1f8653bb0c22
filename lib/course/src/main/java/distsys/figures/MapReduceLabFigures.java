package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;

import distsys.Cluster;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.mapreduce.Sequential;
import distsys.algo.mapreduce.Sort;
import distsys.algo.mapreduce.UserProgram;
import distsys.algo.mapreduce.Worker;
import distsys.model.Machine;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.see.StateTimeline;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;

/** The pictures of "Lab: the master of MapReduce". */
public final class MapReduceLabFigures {

    /** The first worker's node number. */
    public static final int w1 = 2;
    /** The second worker's node number. */
    public static final int w2 = 3;
    /** The third worker's node number. */
    public static final int w3 = 4;

    private MapReduceLabFigures() {}

    /** This master, a user who submits a sort, and the library's workers. */
    public static Cluster<Node<?>> sorting(Supplier<Node<?>> master, int maps, int parts,
            int workers) {
        var names = new ArrayList<>(List.of("master", "user"));
        for (int i = 1; i <= workers; i++) names.add("w" + i);
        return cluster(1, master).with(1, () -> new UserProgram(maps, parts))
                .with(workers, () -> new Worker<>(new Sort(), Sort.input(maps)))
                .names(names.toArray(String[]::new)).fifo().until(seconds(300));
    }

    /** Runs a sort with six map tasks and three reduce tasks on three workers. */
    public static Run<Node<?>> job(Supplier<Node<?>> master, Fault... faults) {
        // Slow disks make the map tasks wide enough to label.
        var machine = Machine.PLAIN.withCores(1, 4).withDisks(1, ms(1), 16e6);
        return sorting(master, 6, 3, 3).machine(machine).fault(faults).run();
    }

    /** The worker crashes at this second, for good. */
    public static Fault crash(int worker, int second) {
        return new Fault.Crash(seconds(second), null, worker);
    }

    /** The worker crashes at this second, and restarts two seconds later. */
    public static Fault restart(int worker, int second) {
        return new Fault.Crash(seconds(second), seconds(second + 2), worker);
    }

    /** From this second on, the worker is so many times slower. */
    public static Fault slow(int worker, int second, double times) {
        return new Fault.Straggler(seconds(second), null, worker, times);
    }

    /** When the job finished, or null if it did not. */
    public static Duration end(Run<?> run) {
        return UserProgram.in(run.nodes()).finished();
    }

    /** Whether the result is that of a sequential sort of so many splits. */
    public static boolean isRight(Run<?> run, int maps) {
        var result = UserProgram.in(run.nodes()).result();
        return result.equals(Sequential.run(new Sort(), Sort.input(maps), result.size()));
    }

    /** How a run of {@link #job} ended, in words. */
    public static String outcome(Run<?> run) {
        if (end(run) == null) return "The job has not finished after 300 s";
        return "The job finishes after " + end(run).toSeconds() + " s, with "
                + (isRight(run, 6) ? "the right result" : "a wrong result");
    }

    private static String taskOf(Event event) {
        var task = event.message().has("task") ? event.message().part("task") : event.message();
        return task.has("number") ? "map " + task.text("number") : "reduce " + task.text("part");
    }

    private static boolean ends(Event event, String task) {
        if (event.kind() == Kind.CRASH) return true;
        boolean isReport = event.type().equals("Done") || event.type().equals("Failed");
        return isReport && taskOf(event).equals(task);
    }

    /** A lane for each worker, with a bar for each execution of a task. */
    public static StateTimeline lanes(Run<?> run) {
        Duration until = end(run) == null ? seconds(130) : end(run);
        var lanes = run.timeline().between(ms(0), until).rows("w1", "w2", "w3");
        var seen = new HashSet<String>();
        for (Event given : run.trace().ofKind(Kind.DELIVER)) {
            if (!given.type().endsWith("Task")) continue;
            String task = taskOf(given);
            var later = run.events().stream()
                    .filter(e -> e.seq() > given.seq() && given.node().equals(e.node())).toList();
            Event stop = later.stream().filter(e -> ends(e, task)).findFirst()
                    .orElse(run.events().getLast());
            // A crash also takes finished map output.
            boolean isLost = (task.startsWith("map") ? later : List.of(stop)).stream()
                    .anyMatch(e -> e.kind() == Kind.CRASH && e.time() < until.toNanos());
            String fate = seen.add(task) ? "" : "redo ";
            if (isLost) fate = "lost ";
            if (stop.type().equals("Failed")) fate = "failed ";
            lanes = lanes.bar(given.node().name(), Duration.ofNanos(given.time()),
                    Duration.ofNanos(stop.time()), fate + task);
        }
        return lanes.tone("work", "map", "reduce").tone("fault", "lost", "failed")
                .tone("good", "redo").title(outcome(run))
                .subtitle("a sort with six map tasks and three reduce tasks");
    }

    /** The lanes, with a mark at the barrier or, if the job is stuck, at a failed task. */
    public static StateTimeline picture(Run<?> run) {
        if (end(run) == null) {
            return lanes(run)
                    .violation(e -> e.type().equals("Failed"), "Its input is out of reach");
        }
        return lanes(run).mark(e -> e.type().equals("ReduceTask"), "The barrier opens");
    }

    /** The type of the first message that arrives from w1 after its crash at 22 s, or "none". */
    public static String wordOfTheCrash(Supplier<Node<?>> master) {
        return job(master, crash(w1, 22)).trace().ofKind(Kind.DELIVER).stream()
                .filter(e -> e.from().index() == w1 && e.millis() > 22_100)
                .map(Event::type).findFirst().orElse("none");
    }

    /** The workers' lanes, and one for the file out-0. */
    public static StateTimeline withOutputFile(Run<?> run) {
        Duration since = ms(0);
        Duration until = end(run) == null ? seconds(160) : end(run).plusSeconds(30);
        var lanes = lanes(run).between(ms(0), until).rows("w1", "w2", "w3", "out-0");
        var right = Sequential.run(new Sort(), Sort.input(6), 3).getFirst();
        String state = "no file";
        for (var version : UserProgram.in(run.nodes()).versions()) {
            if (!version.file().equals("out-0") || version.at().compareTo(until) > 0) continue;
            lanes = lanes.bar("out-0", since, version.at(), state);
            since = version.at();
            state = stateOfFile(version.lines(), right);
            if (state.equals("duplicates")) {
                lanes = lanes.violation(e -> e.time() == version.at().toNanos(),
                        "The retry repeats records");
                break;
            }
        }
        return lanes.bar("out-0", since, until, state).tone("down", "no file").tone("wait", "half")
                .tone("harm", "duplicates").tone("good", "complete");
    }

    private static String stateOfFile(List<?> lines, List<?> right) {
        if (lines.equals(right)) return "complete";
        return lines.size() <= right.size() / 2 ? "half a file" : "duplicates";
    }

    /** The messages of one map task and one reduce task. */
    public static Sketch messagesOfAJob() {
        return sketch("The master assigns tasks and names the result; it never sees the data",
                        "user", "master", "w1 w2")
                .icon("user", "person")
                .subtitle("a sketch of one map task and one reduce task of a job")
                .role("user", "and shared files").role("master", "you write this")
                .role("w1", "runs a map task").role("w2", "runs a reduce task")
                .arrow("user", "master", "Submit",
                        "The user submits a job with M map tasks and R parts.")
                .arrow("master", "w1", "MapTask", "The master assigns a map task. "
                        + "The worker stores the regions on its own disk.")
                .arrow("w1", "master", "Done",
                        "The master records which worker has this task’s output.")
                .arrow("master", "w2", "ReduceTask", "When all map tasks are done, it assigns a "
                        + "reduce task, with their locations and a file name.")
                .arrow("w1", "w2", "data: region",
                        "The worker fetches its region of each map task, sorts and reduces.")
                .arrow("w2", "user", "data: result",
                        "It appends the result to that temporary file, in two halves.")
                .arrow("w2", "master", "Done", "It reports that the file is complete.")
                .arrow("master", "user", "Rename", "The master gives the file its final name. "
                        + "After the last part, it sends Finished.");
    }
}
