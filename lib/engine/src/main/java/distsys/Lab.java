package distsys;

import distsys.desk.CourseProgress;
import distsys.desk.CourseReview;
import distsys.desk.OwnRuns;
import distsys.desk.Predictions;
import distsys.judge.check.Checker;
import distsys.judge.check.Linearizable;
import distsys.judge.check.ObjectModels;
import distsys.judge.check.txn.Model;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import distsys.model.Node;
import distsys.model.NodeNames;
import distsys.progress.Progress;
import distsys.results.HistoryPicture;
import distsys.results.ModelAtlas;
import distsys.results.Recording;
import distsys.results.TraceFile;
import distsys.run.Distribution;
import distsys.run.explore.State;
import distsys.see.Atlas;
import distsys.see.Chart;
import distsys.see.Comparison;
import distsys.see.Shown;
import distsys.see.Showpiece;
import distsys.see.SideBySide;
import distsys.see.SpaceTime;
import distsys.see.touch.Knob;
import distsys.trace.History;
import distsys.trace.Trace;
import distsys.trace.type.Counter;
import distsys.trace.type.DataType;
import distsys.trace.type.KeyValue;
import distsys.trace.type.Queue;
import distsys.trace.type.Register;
import distsys.trace.type.Stack;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What notebook cells say: {@code import static distsys.Lab.*}. No name here is also a name of {@link Node}, but for the units of
 * time, which mean the same in both; inside a node an inherited name would hide a static import.
 */
public final class Lab {

    private Lab() {}

    /** A cluster of {@code n} nodes, each made by {@code factory}: {@code cluster(3, Chatter::new)}. */
    public static <N extends Node<?>> Cluster<N> cluster(int n, Supplier<? extends N> factory) {
        return Cluster.of(n, factory);
    }

    /** Every run of {@code n} nodes, each made by {@code factory}: {@code explore(3, Voter::new).always("agreement", s -> …)}. */
    public static <N extends Node<?>> Exploration<N> explore(int n, Supplier<? extends N> factory) {
        return Exploration.of(n, factory);
    }

    /** How many different values other than null {@code value} has on the nodes of a state. */
    public static <N extends Node<?>> int distinct(State<N> state, Function<? super N, ?> value) {
        var values = new HashSet<Object>();
        for (N node : state.nodes()) values.add(value.apply(node));
        values.remove(null);
        return values.size();
    }

    /** Whether a node of a state is so. */
    public static <N extends Node<?>> boolean any(State<N> state, Predicate<? super N> is) {
        for (N node : state.nodes()) if (is.test(node)) return true;
        return false;
    }

    /** Whether every node of a state is so. */
    public static <N extends Node<?>> boolean every(State<N> state, Predicate<? super N> is) {
        for (N node : state.nodes()) if (!is.test(node)) return false;
        return true;
    }

    /**
     * One of Maelstrom's workloads, in virtual time, on nodes that {@code factory} makes: {@code workload("broadcast", Flood::new).nodes(5)
     * .rate(10).run()}. The same nodes run as processes with {@code ./course maelstrom}.
     */
    public static LoadTest workload(String name, Supplier<? extends Node<?>> factory) {
        return new LoadTest(distsys.judge.workload.Options.of(name).withTime(Duration.ofSeconds(20)), factory, null);
    }

    /**
     * The same on a Go folder or a Go, Python or JavaScript file: {@code workload("broadcast", "./my-go-folder").run()}. Each run builds
     * what is on disk at that time, and throws {@link IllegalArgumentException} if it cannot. See docs/lock-step.md.
     */
    public static LoadTest workload(String name, String path) {
        return new LoadTest(distsys.judge.workload.Options.of(name).withTime(Duration.ofSeconds(20)), null, path);
    }

    /** {@code n} microseconds. */
    public static Duration micros(long n) {
        return Duration.ofNanos(Math.multiplyExact(n, 1_000L));
    }

    /** {@code n} milliseconds. */
    public static Duration ms(long n) {
        return Duration.ofMillis(n);
    }

    /** {@code n} seconds. */
    public static Duration seconds(long n) {
        return Duration.ofSeconds(n);
    }

    /** Always {@code d}. */
    public static Distribution constant(Duration d) {
        return Distribution.constant(d);
    }

    /** Every delay from {@code least} to {@code most} equally likely. */
    public static Distribution uniform(Duration least, Duration most) {
        return Distribution.uniform(least, most);
    }

    /** {@code least} plus an exponential with mean {@code mean}. */
    public static Distribution exponential(Duration least, Duration mean) {
        return Distribution.exponential(least, mean);
    }

    /** A chart whose title is the finding: {@code chart("Five milliseconds end it").x("skew (ms)").y("inverted (%)").line("runs", xs, ys)}. */
    public static Chart chart(String finding) {
        return Chart.of(finding);
    }

    /** The map of consistency models with what {@code history} keeps and breaks; choose a broken one to see which operations break it. */
    public static Atlas modelMap(History history) {
        return ModelAtlas.of(history);
    }

    /**
     * A history as bars from call to return, one row per client. The title says which of {@code models} it satisfies.
     *
     * @throws IllegalArgumentException if an operation is no read, write, append or transaction, or if a value is written to a key twice
     */
    public static HistoryPicture timeline(History history, Model... models) {
        return HistoryPicture.of(history, false, models);
    }

    /**
     * A history's dependency graph (Adya, 1999, section 3.1), with a cycle highlighted. Otherwise like {@link #timeline}.
     * Where no read reveals the order of two writes, there is no arrow between them.
     */
    public static HistoryPicture dependencies(History history, Model... models) {
        return HistoryPicture.of(history, true, models);
    }

    /** A page to show to others, by {@code name}, or by nobody if that is empty: {@code showpiece("Ada", "Nothing is lost").run(run.spaceTime())}. */
    public static Showpiece showpiece(String name, String finding) {
        return Showpiece.of(name, finding);
    }

    /** Writes the page to an HTML file that needs nothing else, {@code publish(page, "ada.html")}, and shows what is on it. */
    public static Shown publish(Showpiece page, String file) {
        return TraceFile.publish(page, file);
    }

    /** The table that sets the paper's numbers beside ours. */
    public static Comparison comparison(String title) {
        return Comparison.of(title);
    }

    /**
     * A guess, committed before the experiment: {@code predict("How many?", "", "one", "two")}. Click an option, or put it in place of
     * the empty string. The first guess counts.
     */
    public static Shown predict(String question, String guess, String... options) {
        return Predictions.lock(Progress.here(), question, guess, List.of(options));
    }

    /**
     * A slider from {@code from} to {@code to}, and below it the result for its value, made again whenever it moves:
     * {@code knob("latency (ms)", 1, 60, x -> chart(…))}. It starts at {@code from}, or where {@code .at(20)} says.
     *
     * @throws IllegalArgumentException if that makes fewer than 2 values or more than 10,001
     */
    public static Knob<Integer> knob(String name, int from, int to, IntFunction<?> result) {
        return Knob.of(name, from, to, result);
    }

    /** The same for these values: {@code knob("loss", List.of(0.0, 0.01, 0.1), p -> …)}. */
    public static <T> Knob<T> knob(String name, List<T> values, Function<T, ?> result) {
        return Knob.of(name, values, result);
    }

    /** What was measured, beside what was guessed. */
    public static String reveal(String question, String answer) {
        return Predictions.tell(Progress.here(), question, answer);
    }

    /** What is done of the course, where you were, and what comes next. On your desk it is kept; {@code ./course progress} shows the same. */
    public static Shown progress() {
        return CourseProgress.of(Progress.here());
    }

    /** Today's questions about earlier lessons, starting with those that you missed. */
    public static Shown review() {
        return CourseReview.of(Progress.here());
    }

    /**
     * Runs a scenario without the lines marked {@code // RULE n} and with them, and shows both results:
     * {@code ruleSwitch(3, () -> cluster(5, Server::new).run())}. Your classes stay as they are. If there is no such line, or the code
     * does not compile without it, the result is a sentence that says so. Nodes in processes of their own always have the rule.
     */
    public static <T> RuleSwitch<T> ruleSwitch(int rule, RuleSwitch.Scenario<T> scenario) {
        return RuleSwitch.of(rule, scenario);
    }

    /** Two runs, one below the other, and the first event in which they differ. */
    public static Shown compare(Run<?> first, Run<?> second) {
        boolean seeds = first.seed() != second.seed();
        return SideBySide.of(first.trace(), seeds ? "seed " + first.seed() : "the first run", second.trace(), seeds ? "seed " + second.seed() : "the second run");
    }

    /**
     * A run that someone shared, to step through, from its text: what {@link Run#asCell} or {@link Run#save} wrote. Its classes are not
     * needed; who has them can let it happen again with {@link Cluster#replay(String)}.
     */
    public static SpaceTime replay(String shared) {
        return SpaceTime.of(Trace.parse(shared));
    }

    /**
     * A picture of a run that was recorded when the lesson was built. The build writes this call.
     *
     * @param packed the name of the picture in the cell's metadata; in older notebooks, the picture itself
     * @throws IllegalArgumentException if the picture is missing or damaged
     */
    public static Shown recorded(String... packed) {
        return Recording.of(String.join("", packed));
    }

    /** The cluster view of a trace, such as one that was saved: {@code view(Trace.parse(text))}. */
    public static ClusterView view(Trace trace) {
        return new ClusterView(trace, List.of());
    }

    /** An architecture diagram with these tiers of boxes: {@code sketch("A read", "client", "s1 s2").arrow("client", "s1", "get", "…")}. */
    public static Sketch sketch(String title, String... tiers) {
        return new Sketch(title, tiers);
    }

    /** A run that {@link Run#save} wrote to a file, in any form but a picture. Example: {@code load("run.txt")} */
    public static Trace load(String file) {
        return TraceFile.read(file);
    }

    /**
     * Whether a model allows a history: {@code check(run.history(), linearizable(register()))}. The verdict first, then the fewest
     * operations that show what is wrong, drawn.
     *
     * @throws IllegalArgumentException if the model cannot speak about the history, with what to do
     */
    public static Checked check(History history, Checker model) {
        String unfit = model.unfit(history);
        if (!unfit.isEmpty()) throw new IllegalArgumentException(unfit);
        return SweepChecks.settle(Checked.of(model.model(), model.check(history)), model.model(), history);
    }

    /** Every operation takes effect at one moment between its call and its return. */
    public static Checker linearizable(DataType type) {
        return Linearizable.of(type);
    }

    /**
     * A model by its name: {@code sequential}, {@code causal}, {@code pram}, {@code read-your-writes}, {@code monotonic-reads},
     * {@code monotonic-writes}, {@code writes-follow-reads}, {@code linearizable}.
     *
     * @throws IllegalArgumentException if there is none, with those there are
     */
    public static Checker model(String name, DataType type) {
        return new ObjectModels().checker(name, type);
    }

    /** A single value: read, write. */
    public static DataType register() {
        return new Register(false);
    }

    /** Values by key: get, put, append; read, write, cas. */
    public static DataType keyValue() {
        return new KeyValue();
    }

    /** First in, first out: enqueue, dequeue. */
    public static DataType queue() {
        return new Queue();
    }

    /** Last in, first out: push, pop. */
    public static DataType stack() {
        return new Stack();
    }

    /** A number: add, inc, dec, read. */
    public static DataType counter() {
        return new Counter();
    }

    /** The check of an exercise, for the cell: {@code grade("15-lamport-clock", LamportClock.class)}. It reports and never throws. */
    public static Report grade(String exercise, Class<?> answer) {
        return Grader.isReference(answer) ? Grader.refused(exercise, answer) : Grader.visible(exercise, answer);
    }

    /** The check that counts. The report is printed; the value is the points, for an autograder to read. */
    public static int submit(String exercise, Class<?> answer) {
        Report report = Grader.isReference(answer) ? Grader.refused(exercise, answer) : Grader.submission(exercise, answer);
        String judged = Grader.judged(answer);
        System.out.println((judged.isEmpty() ? "" : judged + "\n\n") + report.text());
        if (report.verdict() == Verdict.FAULT) throw new IllegalStateException("the grader failed, so there is no mark: tell your instructor");
        return report.points();
    }

    /**
     * Questions about a run that only you have: your class, under a seed that your name makes. {@code questions("15-lamport-clock",
     * LamportClock.class, "Ada Lovelace")}.
     */
    public static Shown questions(String exercise, Class<?> answer, String name) {
        return OwnRuns.ask(exercise, answer, name);
    }

    /** Your answers to them, judged: {@code answers("15-lamport-clock", 23, "Hello(4) from n1", "#40")}. Try as often as you like. */
    public static Shown answers(String exercise, Object... answers) {
        return OwnRuns.mark(exercise, Arrays.stream(answers).map(String::valueOf).toList());
    }

    /**
     * In a claim, a goal or a probe: the node with this name, as its own class; null if it is not among these. Example:
     * {@code cluster(3, Chatter::new).always("quiet", nodes -> nodeNamed(nodes, "n0", Chatter.class).heard < 9)}
     */
    public static <T> T nodeNamed(List<? extends Node<?>> nodes, String name, Class<T> type) {
        return NodeNames.among(nodes, name, type);
    }

    /**
     * The first cell of every lesson: tells your progress which lesson you are in.
     *
     * @param lesson its name, such as {@code 15-time-and-clocks}
     */
    public static String lesson(String lesson) {
        Progress.here().lesson(lesson);
        return lesson + " is ready";
    }

    /** The same, as saved notebooks may write it. The version is ignored. */
    public static String lesson(String lesson, String version) {
        return lesson(lesson);
    }
}
