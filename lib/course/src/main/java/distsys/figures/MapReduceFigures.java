package distsys.figures;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.comparison;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;

import distsys.Cluster;
import distsys.ClusterView;
import distsys.Run;
import distsys.Sketch;
import distsys.Touch;
import distsys.algo.mapreduce.Job;
import distsys.algo.mapreduce.Master;
import distsys.algo.mapreduce.Pair;
import distsys.algo.mapreduce.Sequential;
import distsys.algo.mapreduce.Sort;
import distsys.algo.mapreduce.Split;
import distsys.algo.mapreduce.UserProgram;
import distsys.algo.mapreduce.Worker;
import distsys.model.Machine;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.see.Busy;
import distsys.see.Chart;
import distsys.see.Comparison;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The pictures of "MapReduce". */
public final class MapReduceFigures {

    /** The prizes of the raffle, in alphabetical order. */
    public static final List<String> PRIZES =
            List.of("ball", "bell", "book", "cup", "hat", "lamp", "pen", "watch");

    private static final int SORT_MAPS = 515;
    private static final int SORT_REDUCES = 137;
    private static final int SORT_TASKS = SORT_MAPS + SORT_REDUCES;

    private MapReduceFigures() {}

    /** The paper's sort on 60 of the library's workers, nodes 2 to 61. Node 30 is slow. */
    public static Cluster<Node<?>> sorters(boolean hasBackups, int slowdown) {
        List<Split> input = Sort.input(SORT_MAPS);
        var cluster = cluster(1, () -> new Master(hasBackups))
                .with(1, () -> new UserProgram(SORT_MAPS, SORT_REDUCES)).machine(Machine.PLAIN)
                .with(60, () -> new Worker<>(new Sort(), input))
                .machine(Sort.MACHINE).fifo()
                .fault(new Fault.Straggler(ms(0), null, 30, slowdown));
        // All have joined after a minute.
        for (int i = 0; i < 60; i++) cluster = cluster.fault(new Fault.Join(seconds(i), 2 + i));
        return cluster;
    }

    /** Runs the sort to its end. */
    public static Run<Node<?>> sort(Cluster<Node<?>> sorters) {
        // A sweep over one seed records less, so it is faster.
        return sorters
                .until(nodes -> nodes.get(1) instanceof UserProgram user && user.finished() != null)
                .seeds(1, 1).map(run -> run).getFirst();
    }

    /** How many seconds the sort took. */
    public static double took(Run<Node<?>> run) {
        return UserProgram.in(run.nodes()).finished().toMillis() / 1e3;
    }

    private static Busy taskRows(Run<Node<?>> run) {
        return run.busy().naming("Read", "map").naming("Kept", "map")
                .naming("Sorted", "reduce").naming("HalfWritten", "reduce")
                .markSlowest().subtitle("60 machines sort 33 GB");
    }

    /** The tasks of a sort in which one machine among sixty is five times slower. */
    public static Busy oneStraggler() {
        return taskRows(sort(sorters(false, 5)));
    }

    /** The tasks of the first run, on a time axis that fits both runs. */
    public static Busy compareSorts(String condition, Run<Node<?>> run, Run<Node<?>> other) {
        return taskRows(run)
                .between(ms(0), ms(1 + Math.round(1e3 * Math.max(took(run), took(other)))))
                .title("%s, the sort takes %,.0f s instead of %,.0f s"
                        .formatted(condition, took(run), took(other)));
    }

    private static String listed(List<? extends Pair<?>> pairs) {
        if (pairs.isEmpty()) return "nothing";
        return pairs.stream().map(pair -> pair.key() + ": " + pair.value())
                .collect(Collectors.joining(", "));
    }

    private static String numbered(String name, int count) {
        return IntStream.range(0, count).mapToObj(i -> name + i).collect(Collectors.joining(" "));
    }

    /** What a map task does of a job: its result is the combiner's. */
    private record MapSide<V>(Job<V> job) implements Job<V> {

        @Override public List<Pair<V>> map(String name, String text) {
            return job.map(name, text);
        }

        @Override public List<V> reduce(String key, List<V> values) {
            return job.combine(key, values);
        }

        @Override public int partition(String key, int parts) {
            return job.partition(key, parts);
        }
    }

    /** Which pairs each map task sends to each reduce task. */
    public static <V> Sketch shuffle(Job<V> job, List<Split> input, int parts) {
        var regions = input.stream()
                .map(split -> Sequential.run(new MapSide<>(job), List.of(split), parts)).toList();
        var result = Sequential.run(job, input, parts);
        long moved = regions.stream().flatMap(List::stream).mapToLong(List::size).sum();
        String title = "The shuffle moves " + moved + " pairs, and brings equal keys together";
        var drawing = sketch(title, numbered("map", input.size()), numbered("reduce", parts))
                .subtitle("each map task is shown with its input, "
                        + "and each reduce task with its output");
        for (int m = 0; m < input.size(); m++) {
            for (int r = 0; r < parts; r++) {
                drawing = drawing.holds("map" + m, input.get(m).text())
                        .holds("reduce" + r, listed(result.get(r)))
                        .arrow("map" + m, "reduce" + r, listed(regions.get(m).get(r)),
                                "Split %d’s pairs for part %d.".formatted(m, r));
            }
        }
        return drawing;
    }

    /** Where the data of a job is stored. */
    public static Sketch whereTheDataIs() {
        return sketch("Input and output are in GFS, but regions are on a worker’s own disk",
                        "input", "master w1", "w2", "output")
                .subtitle("steps 1 to 5, for one of the M map tasks and one of the R reduce tasks")
                .role("input output", "in GFS").role("w1", "map worker").role("w2", "reduce worker")
                .holds("master", "tasks, locations").holds("input", "M splits")
                .holds("w1", "R regions on disk").holds("output", "R files")
                .arrow("master", "w1", "map", "The master assigns a map task.")
                .arrow("input", "w1", "split", "w1 maps its split, and stores the regions.")
                .arrow("master", "w2", "reduce", "The master tells w2 where the regions are.")
                .arrow("w1", "w2", "region", "w2 fetches one region per map task.")
                .arrow("w2", "output", "file", "w2 sorts, reduces, and writes one file.")
                .icon("input output", "disk").data("split", "region", "file")
                .mark("w1", "The only copy");
    }

    /** How many more executions a sort had than tasks. */
    public static long extraExecutions(Run<?> run) {
        var firstSteps = List.of("Read", "Sorted");
        return run.uses().stream().filter(use -> firstSteps.contains(use.what())).count()
                - SORT_TASKS;
    }

    /** The numbers of a sort's tasks and extra executions, in words. */
    public static String taskCount(Run<?> run) {
        return "Tasks needed: " + SORT_TASKS + ". Extra executions: " + extraExecutions(run) + ".";
    }

    /** The option of the prediction that fits a sort's extra executions. */
    public static String extraWork(Run<?> run) {
        long extra = extraExecutions(run);
        if (extra < 0.01 * SORT_TASKS) return "less than 1 %";
        if (extra < 0.25 * SORT_TASKS) return "about 10 %";
        return extra < 0.7 * SORT_TASKS ? "about 44 %" : "100 %: each task is done twice";
    }

    /**
     * The result of a raffle of eight prizes in six parts.
     *
     * @param crash from 0 to 17: which of three workers crashes, and at which of six times
     */
    public static List<Pair<?>> awards(Supplier<Job<String>> raffle, int crash) {
        var splits = PRIZES.stream().map(prize -> new Split(prize, "1 to 20")).toList();
        var run = cluster(1, () -> new Master(false))
                .with(1, () -> new UserProgram(PRIZES.size(), 6))
                .with(3, () -> new Worker<>(raffle.get(), splits)).fifo()
                .crash(2 + crash % 3, seconds(2 + 2 * (crash / 3)))
                .run(seconds(300)).orThrow();
        return UserProgram.in(run.nodes()).result().stream().flatMap(List::stream).toList();
    }

    /** Says under how many of the 18 crashes some prize does not have exactly one winner. */
    public static String underCrashes(Supplier<Job<String>> raffle) {
        long wrong = IntStream.range(0, 18).mapToObj(crash -> awards(raffle, crash))
                .filter(won -> !won.stream().map(Pair::value).sorted().toList().equals(PRIZES))
                .count();
        if (wrong == 0) return "All 18 runs give each prize exactly one winner";
        return wrong + " of 18 runs give some prize two winners, or none";
    }

    /** Two executions of one map task feed different reduce tasks. */
    public static Sketch oneBallWonTwice() {
        return sketch("Two reduce tasks read different executions of one map task",
                        "first second", "reduce2 reduce5", "result")
                .subtitle("the map task that draws the winner of the ball")
                .role("first", "execution").role("second", "execution").icon("result", "disk")
                .arrow("first", "reduce2", "ticket 4",
                        "Ticket 4 is drawn and fetched. Then the map worker dies.")
                .arrow("second", "reduce5", "ticket 12",
                        "The task runs again, and draws a ticket in another part.")
                .arrow("reduce2", "result", "winner: 4", "One file says that ticket 4 has won.")
                .arrow("reduce5", "result", "winner: 12", "Another says that ticket 12 has won.")
                .follow("4", "12").violation("result", "One ball, won twice");
    }

    /** The master, four workers and the files of a word count. */
    public static Sketch architecture() {
        return sketch("The master directs, but the data never passes through it",
                        "input", "master w1 w2", "w3 w4", "output")
                .subtitle("a word count with M = 2 and R = 2; "
                        + "the master's messages to and from w2 and w4 are left out")
                .role("input output", "in GFS")
                .role("w1", "map task 0").role("w2", "map task 1")
                .role("w3", "reduce task 0").role("w4", "reduce task 1")
                .holds("master", "tasks, locations").holds("w1 w2", "2 regions on disk")
                .holds("w3", "is, question").holds("w4", "be, do, that, the, to")
                .arrow("master", "w1", "map", "The master assigns a map task to an idle worker.")
                .arrow("input", "w1", "split 0",
                        "w1 reads its split, calls map, and stores the regions.")
                .arrow("input", "w2", "split 1", "w2 does the same with the other split.")
                .arrow("w1", "master", "done", "w1 tells the master where its regions are.")
                .arrow("master", "w3", "reduce",
                        "The master assigns a reduce task, with those locations.")
                .arrow("w1", "w3", "region", "The shuffle: w3 fetches region 0 from w1 and w2.")
                .arrow("w2", "w3", "region", "The same from w2.")
                .arrow("w1", "w4", "region", "w4 fetches region 1 from w1 and w2.")
                .arrow("w2", "w4", "region", "The same from w2.")
                .arrow("w3", "output", "file 0",
                        "w3 sorts by key, calls reduce for each key, and writes a file.")
                .arrow("w4", "output", "file 1", "w4 writes the other file.");
    }

    /** Follows reduce task 1 through a run of MiniMaster, SharedFiles and MiniWorker. */
    public static ClusterView wordsOnTheMove(Run<?> run) {
        return run.view().row("files", "{files.keys}").row("ran map tasks", "{regions.keys}")
                .row("to write", "unwritten").row("reduce tasks", "reducing")
                .tiers("master", "MiniWorker", "gfs").routine("Ping", "Pong")
                .data("Region", "Append")
                .label("Region", "{pairs} | no words").label("Append", "{line}")
                .label("MapTask", "map {m}").label("ReduceTask", "reduce {r}")
                .note("Region", "Map task {m} to reduce task {r}: {pairs} | "
                        + "Map task {m} has nothing for reduce task {r}.")
                .label("Fetch", "fetch").note("Fetch", "Reduce task {r} asks for its words.")
                .note("Append", "A word and its total are written: {line}.")
                .note("ReduceTask", "The master assigns reduce task {r}.")
                .routine("Fetch r=0", "Region r=0", "Append out-0", "Fetch m=3")
                .request("ReduceTask").until("Append out-1")
                .subtitle("reduce task 0's data is left out; each pair is a word and a count")
                .title("Counting words: all pairs for a word meet at one worker, "
                        + "which adds them up");
    }

    /** Leaves only the main steps of a job, and labels them in plain words. */
    public static Touch<Node<?>> inWords(Touch<Node<?>> touch) {
        return touch
                .hide("Ping", "Pong", "Tick", "Silent", "Append", "LineReady", "Fetch", "Renamed")
                .label("MapTask", "run map {m}").label("MapDone", "map {m} is on my disk")
                .label("ReduceTask", "run the reduce").label("Region", "pairs of map {m}")
                .label("Rename", "commit the result").label("ReduceDone", "reduce done");
    }

    /** Says which tasks were assigned to more than one worker. */
    public static String repeated(Run<?> run) {
        var workersOf = new TreeMap<String, Set<NodeId>>();
        for (Event e : run.trace().ofKind(Kind.SEND)) {
            if (!e.type().endsWith("Task")) continue;
            String task = e.type().equals("MapTask") ? "map " + e.message().number("m")
                    : "reduce " + e.message().number("r");
            workersOf.computeIfAbsent(task, _ -> new TreeSet<>()).add(e.to());
        }
        workersOf.values().removeIf(workers -> workers.size() == 1);
        if (workersOf.isEmpty()) return "No task is re-executed";
        return "Re-executed: " + String.join(", ", workersOf.keySet());
    }

    /** By what percentage the first sort takes longer than the second. */
    public static double percentLonger(Run<Node<?>> run, Run<Node<?>> normal) {
        return 100 * took(run) / took(normal) - 100;
    }

    /** The option of the prediction that fits this percentage. */
    public static String howMuchLonger(double percent) {
        if (percent < 10) return "less than 10 %";
        if (percent < 30) return "about 11 %";
        return percent < 80 ? "about 50 %" : "it has to start over";
    }

    /** Records the bytes that have passed through each phase, every 20 s. */
    public static Cluster<Node<?>> metered(Cluster<Node<?>> sorters) {
        return sorters.probe("input", seconds(20), nodes -> total(nodes, Worker::read))
                .probe("shuffle", seconds(20), nodes -> total(nodes, Worker::copied))
                .probe("output", seconds(20),
                        nodes -> nodes.get(1) instanceof UserProgram user ? user.written() : 0);
    }

    private static double total(List<?> nodes, ToDoubleFunction<Worker<?>> bytes) {
        return nodes.stream()
                .mapToDouble(node -> node instanceof Worker<?> w ? bytes.applyAsDouble(w) : 0)
                .sum();
    }

    /** The rate of each phase in a metered sort. */
    public static Chart rates(String condition, Run<Node<?>> run) {
        var chart = chart("%s, the sort takes %,.0f s".formatted(condition, took(run)))
                .subtitle("60 machines, 33 GB; one point per 20 s, seed 1")
                .x("time (s)").xFrom(0).y("total rate (MB/s)");
        for (String phase : List.of("input", "shuffle", "output")) {
            var series = run.series(phase);
            double[] bytes = series.values();
            double[] rate = new double[bytes.length];
            Arrays.setAll(rate, i -> (bytes[i] - (i == 0 ? 0 : bytes[i - 1])) / 20e6);
            double[] times = Arrays.stream(series.times()).mapToDouble(t -> t / 1e9).toArray();
            chart.line(phase, times, rate);
        }
        return chart;
    }

    /** The second by which this share of all bytes had passed through a phase of a metered sort. */
    public static int passedAt(Run<?> metered, String phase, double share) {
        long samples = Arrays.stream(metered.series(phase).values())
                .takeWhile(bytes -> bytes < share * SORT_MAPS * 64e6).count();
        return 20 * (1 + (int) samples);
    }

    private static String versus(Run<Node<?>> run, Run<Node<?>> normal) {
        return "%,.0f s, %+.0f%%".formatted(took(run), percentLonger(run, normal));
    }

    /** Our sorts beside the paper's, whose normal sort has backup tasks. */
    public static Comparison besideThePaper(boolean hasBackups, Run<Node<?>> normal,
            Run<Node<?>> noBackups, Run<Node<?>> killed, Run<Node<?>> metered) {
        return comparison("Sorting on the paper's 1,746 workers and on our 60")
                .row("normal", "891 s", "%.0f s".formatted(took(normal)),
                        hasBackups ? "fitted" : "all our sorts ran without backup tasks")
                .row("no backup tasks", "1,283 s, +44%", versus(noBackups, normal),
                        "depends on the straggler's speed, which we chose")
                .row("workers killed", "933 s, +5%", versus(killed, normal),
                        "depends on when they are killed")
                .row("all input is read", "before 200 s",
                        "before " + passedAt(metered, "input", 1) + " s", "")
                .row("the first reduce tasks end", "roughly 300 s",
                        passedAt(metered, "output", 1e-9) + " s", "")
                .row("the shuffle ends", "about 600 s",
                        passedAt(metered, "shuffle", 0.99) + " s", "");
    }
}
