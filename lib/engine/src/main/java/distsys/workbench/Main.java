package distsys.workbench;

import distsys.judge.check.Verdict;
import distsys.judge.workload.Examination;
import distsys.judge.workload.InTheSimulator;
import distsys.judge.workload.OnProcesses;
import distsys.judge.workload.Options;
import distsys.judge.workload.SeedSweep;
import distsys.model.Node;
import distsys.run.maelstrom.Nemesis;
import distsys.run.program.Launch;
import distsys.run.program.NodeProgram;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * {@code ./course maelstrom}: runs a workload and says whether the nodes do what they promise. Exit codes: 0 they do, 1 they do not, 2
 * nobody can tell, 64 wrong use.
 */
public final class Main {

    private static final int YES = 0, NO = 1, CANNOT_TELL = 2, WRONG_USE = 64, OUR_FAULT = 70;

    private final Map<String, String> options = new LinkedHashMap<>();
    /** What follows {@code --}: a program with its arguments, or only the arguments if there is a source. */
    private final List<String> command = new ArrayList<>();
    private final Path store;

    private Main(List<String> args) {
        int i = 1;
        for (; i < args.size() && !args.get(i).equals("--"); i++) {
            if (!args.get(i).startsWith("--") || i + 1 == args.size()) throw new IllegalArgumentException("what is " + args.get(i) + "?");
            options.put(args.get(i).substring(2), args.get(++i));
        }
        command.addAll(args.subList(Math.min(i + 1, args.size()), args.size()));
        store = Path.of(option("store", "store"));
    }

    /** {@code test|compare|glomers --option value … [-- program arguments]}; {@code ./course} has checked and completed them. */
    public static void main(String[] args) throws Exception {
        try {
            System.exit(new Main(List.of(args)).run(args.length == 0 ? "" : args[0]));
        } catch (IllegalArgumentException wrong) {
            String message = wrong.getMessage();            // several lines end in a command or in a compiler's output
            System.err.println("course: maelstrom: " + message + (message.endsWith(".") || message.contains("\n") ? "" : "."));
            System.exit(WRONG_USE);
        } catch (RuntimeException | IOException fault) {
            System.err.println("course: maelstrom: a fault of ours; please report it with the lines below.");
            fault.printStackTrace();
            System.exit(OUR_FAULT);
        }
    }

    private int run(String verb) throws Exception {
        return switch (verb) {
            case "test" -> test();
            case "compare" -> compare();
            case "glomers" -> glomers().run();
            case "glomers-nodes" -> {                       // ./course builds them first
                glomers().neededNodes().forEach(System.out::println);
                yield YES;
            }
            default -> throw new IllegalArgumentException("there is test, compare, glomers; not \"" + verb + "\"");
        };
    }

    private Glomers glomers() {
        return new Glomers((o, program) -> onProcesses(o, program, (_, _) -> { }), option("only", ""), number("repeat", 3),
                options.containsKey("json"), Path.of(option("nodes", "")));
    }

    // ------------------------------------------------------------------ the two engines

    private int test() throws Exception {
        Verdict verdict = Verdict.PASS;
        number("seeds", 1);                                 // reports a wrong number before anything is built
        int count = number("test-count", 1);
        for (int i = 0; i < count; i++) {
            boolean isVirtual = options.containsKey("virtual");
            Options o = parsed(isVirtual).withSeed(seed() + i);
            Examination run = isVirtual ? virtual(o) : onProcesses(o, realTime(), this::report);
            verdict = verdict.worse(run.verdict());
            if (run.verdict() != Verdict.PASS) break;
        }
        return code(verdict);
    }

    private static int code(Verdict verdict) {
        return verdict == Verdict.PASS ? YES : verdict == Verdict.FAIL ? NO : CANNOT_TELL;
    }

    /** @param then what to do when all is written */
    private Examination onProcesses(Options o, List<String> program, BiConsumer<Examination, RunFolder> then) throws IOException, InterruptedException {
        if (program.isEmpty()) throw new IllegalArgumentException("name the program of the nodes with --bin, or its class with --node");
        RunFolder folder = RunFolder.create(store, o.workload());
        var whole = new boolean[1];
        var soFar = new AtomicReference<>("no node is ready");
        var broken = new Thread(() -> {
            if (whole[0]) return;
            folder.delete();                                                    // Ctrl-C: nothing half-done is left
            System.err.println("\n" + o.workload() + ": stopped, so there is no verdict. Until then: " + soFar.get() + ".");
        });
        Runtime.getRuntime().addShutdownHook(broken);
        try {
            Consumer<String> stderr = options.containsKey("log-stderr") ? System.err::println : null;
            Examination run = OnProcesses.run(o, program, folder.logs(), progress(o).andThen(soFar::set), stderr);
            whole[0] = true;
            folder.write(run, option("source", String.join(" ", program)));
            then.accept(run, folder);
            return run;
        } catch (IllegalArgumentException cannotStart) {
            folder.delete();
            whole[0] = true;
            throw cannotStart;
        }
    }

    private Examination virtual(Options o) throws IOException {
        Launch launch = lockStep();
        BiFunction<Options, Integer, Examination> simulator = (seeded, keep) -> launch != null ? InTheSimulator.run(seeded, launch, keep)
                : InTheSimulator.run(seeded, distsys.run.maelstrom.Main.factory(type()), keep);
        SeedSweep sweep = simulating(o, simulator);
        Examination run = sweep.run();
        var closing = new ArrayList<String>();
        String repeat = option("typed", "") + " --virtual --seed " + run.options().seed()
                + option("typed-arguments", "");
        if (options.containsKey("seeds")) {
            closing.add(sweep.summary());
            run.results().put("sweep", new TreeMap<>(Map.of("first-seed", sweep.first(), "seed-count", sweep.count(),
                    "repeatable?", sweep.repeats(), "command", repeat)));
            if (sweep.needsALook()) closing.add((sweep.repeats() ? "To repeat it:" : "To try it again:") + "\n  " + repeat);
        }
        if (run.needsRealTime() && options.containsKey("source")) {
            closing.add("To run it in real time:\n  " + option("typed", "") + option("typed-arguments", ""));
        }
        if (options.containsKey("log-stderr")) {
            for (Event e : run.account().trace().keptOfKind(Kind.LOG)) System.err.println(e.node() + ": " + Words.said(e.payload()));
        }
        RunFolder folder = RunFolder.create(store, o.workload());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!Files.exists(folder.page())) folder.delete();                  // Ctrl-C while it is being written
        }));
        folder.writeSimulated(run, launch != null ? launch.name() : type().getSimpleName(), String.join("\n", closing));
        report(run, folder);
        if (!closing.isEmpty() && !options.containsKey("json")) System.out.println("\n" + String.join("\n", closing));
        return run;
    }

    /** Without --seeds there is one run, which is not repeated. */
    private SeedSweep simulating(Options o, BiFunction<Options, Integer, Examination> simulator) {
        int count = number("seeds", 1);
        var done = new AtomicLong();
        var stopped = new Thread(() -> System.err.println("\n" + o.workload() + ": stopped, so there is no verdict."));
        Runtime.getRuntime().addShutdownHook(stopped);
        try {
            if (!options.containsKey("seeds")) return new SeedSweep(o.seed(), 1, simulator.apply(o, SeedSweep.LONG_TRACE), false);
            return SeedSweep.of(o, count, simulator, () -> {
                long n = done.incrementAndGet();
                String line = n + " of " + Plural.of(count, "seed");
                if (isTerminal()) progress(o).accept(line);
                else if (n % Math.max(10, count / 10) == 0) System.err.println(o.workload() + ": " + line);
            });
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(stopped);
            } catch (IllegalStateException shuttingDown) {
                System.exit(CANNOT_TELL);           // blocks until the JVM ends: nodes that Ctrl-C has killed must not get a verdict
            }
        }
    }

    /** Null for a Java node. */
    private Launch lockStep() {
        if (options.containsKey("lock-step")) {
            return new Launch(Path.of(command.getFirst()).getFileName().toString(), command,
                    Map.of("PATH", System.getenv().getOrDefault("PATH", "")));
        }
        return options.containsKey("source") ? source().lockStep().withArguments(command) : null;
    }

    private List<String> realTime() {
        return options.containsKey("source") ? source().realTime().withArguments(command).command() : command;
    }

    private NodeProgram source() {
        return NodeProgram.at(Path.of(option("source", "")), System.err::println);
    }

    private static boolean isTerminal() {
        return System.console() != null && System.console().isTerminal();
    }

    @SuppressWarnings("unchecked")
    private Class<? extends Node<?>> type() {
        String name = option("class", "");
        try {
            return (Class<? extends Node<?>>) Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(name.isEmpty() ? "name the node's class, file or notebook with --node: a program cannot be simulated" : "there is no class " + name);
        }
    }

    private Consumer<String> progress(Options o) {
        if (!isTerminal()) return _ -> { };
        return line -> System.err.print("\r\033[K" + o.workload() + ": " + line);
    }

    /** One table: the same workload in virtual time and on processes. */
    private int compare() throws Exception {
        Examination simulated = virtual(parsed(true)), real = onProcesses(parsed(false), realTime(), this::report);
        var rows = new ArrayList<String[]>();
        rows.add(new String[] {"", "simulator", "processes"});
        rows.add(new String[] {"verdict", RunFolder.mark(simulated.verdict()), RunFolder.mark(real.verdict())});
        row(rows, "requests", simulated, real, "%.0f", "stats", "count");
        row(rows, "ok-fraction", simulated, real, "%.4f", "availability", "ok-fraction");
        row(rows, "messages between servers", simulated, real, "%.0f", "net", "servers", "msg-count");
        row(rows, "messages a request", simulated, real, "%.2f", "net", "servers", "msgs-per-op");
        for (String q : List.of("0.5", "0.99", "1")) row(rows, "stable latency " + q + " (ms)", simulated, real, "%.0f", "workload", "stable-latencies", q);
        System.out.println();
        for (String[] row : rows) System.out.printf(Locale.ROOT, "%-28s %14s %14s%n", row[0], row[1], row[2]);
        return code(simulated.verdict().worse(real.verdict()));
    }

    private static void row(List<String[]> rows, String name, Examination a, Examination b, String format, String... path) {
        if (Double.isNaN(a.number(path)) && Double.isNaN(b.number(path))) return;
        rows.add(new String[] {name, String.format(Locale.ROOT, format, a.number(path)), String.format(Locale.ROOT, format, b.number(path))});
    }

    // ------------------------------------------------------------------ what is said

    private void report(Examination run, RunFolder folder) {
        if (isTerminal()) System.err.print("\r\033[K");
        if (options.containsKey("json")) {
            System.out.println(run.json());
            return;
        }
        String prefix = run.options().workload() + ": ";
        String why = run.why().startsWith(prefix) ? run.why().substring(prefix.length()) : run.why();
        System.out.println(prefix + RunFolder.mark(run.verdict()) + ". " + why);
        for (String more : run.otherTroubles()) System.out.println("also: " + more);
        if (!run.account().lastLines().isEmpty()) {
            System.out.println("its last lines:");
            for (String line : run.account().lastLines()) System.out.println("  | " + line);
        }
        System.out.println(RunFolder.setting(run.options()));
        if (!run.wasCutShort()) reportNumbers(run);
        System.out.println(folder.page());
    }

    private static void reportNumbers(Examination run) {
        if (run.number("stats", "count") == 0) return;
        System.out.printf(Locale.ROOT, "%.0f requests, %.2f %% of them ok; %.2f messages a request between servers%n", run.number("stats", "count"),
                100 * run.number("availability", "ok-fraction"), run.number("net", "servers", "msgs-per-op"));
        double median = run.number("workload", "stable-latencies", "0.5");
        if (!Double.isNaN(median)) System.out.printf(Locale.ROOT, "stable latency: median %.0f ms, slowest %.0f ms%n", median, run.number("workload", "stable-latencies", "1"));
    }

    // ------------------------------------------------------------------ options

    private String option(String name, String otherwise) {
        return options.getOrDefault(name, otherwise);
    }

    /** A whole number, at least 1 where it is given. */
    private int number(String name, int otherwise) {
        double number = decimal(name, otherwise);
        if (options.containsKey(name) && !(number >= 1 && number <= Integer.MAX_VALUE && number == Math.rint(number))) {
            throw new IllegalArgumentException("--" + name + " is a whole number, at least 1; not " + options.get(name));
        }
        return (int) number;
    }

    private double decimal(String name, double otherwise) {
        if (!options.containsKey(name)) return otherwise;
        double number;
        try {
            number = Double.parseDouble(options.get(name));
        } catch (NumberFormatException e) {
            number = Double.NaN;
        }
        // Java also parses "NaN", which would be cast to 0.
        if (Double.isNaN(number)) throw new IllegalArgumentException("--" + name + " is a number, not " + options.get(name));
        return number;
    }

    private long seed() {
        try {
            return Long.parseLong(option("seed", "1"));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("--seed is a whole number, not " + option("seed", ""));
        }
    }

    /** A number of clients, or a multiple of the nodes such as 2n; 0 if it is not given. */
    private int clients(int nodes) {
        String concurrency = option("concurrency", "");
        if (concurrency.isEmpty()) return 0;
        if (!concurrency.matches("[1-9]\\d{0,5}n?|n")) {
            throw new IllegalArgumentException("--concurrency is a number of clients, at least 1, or a multiple of the nodes such as 2n;"
                    + " not " + concurrency);
        }
        if (concurrency.equals("n")) return nodes;
        int number = Integer.parseInt(concurrency.replace("n", ""));
        return concurrency.endsWith("n") ? nodes * number : number;
    }

    private double availability() {
        String available = option("availability", "");
        if (available.isEmpty()) return -1;
        double share = available.equals("total") ? 1 : decimal("availability", 1);
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("--availability is total or a share from 0 to 1, not " + available);
        }
        return share;
    }

    /** @param unit the option's unit, in nanoseconds */
    private Duration duration(String name, double otherwise, double unit) {
        double nanos = decimal(name, otherwise) * unit;
        // A run adds up many such times, in a long that holds 292 years.
        if (nanos > Duration.ofDays(3_650).toNanos()) {
            throw new IllegalArgumentException("--" + name + " must be at most ten years, and " + options.get(name) + " is more");
        }
        return Duration.ofNanos((long) nanos);
    }

    private Options withLatency(Options o, boolean isVirtual) {
        if (options.containsKey("latency")) o = o.withLatency(duration("latency", 0, 1e6), o.latencyDist());
        if (isVirtual) o = o.simulated();
        return o.withLatency(o.latency(), option("latency-dist", o.latencyDist()));
    }

    private Options parsed(boolean isVirtual) {
        Options o = Options.of(option("workload", "lin-kv"));
        // As with Maelstrom, a number of nodes overrides their names.
        o = options.containsKey("nodes") && !options.containsKey("node-count") ? o.withNames(List.of(option("nodes", "").split(",")))
                : o.withNodes(number("node-count", o.nodes()));
        List<String> nemesis = new ArrayList<>();
        for (String name : option("nemesis", "").split("[,\\s]+")) if (!name.isEmpty() && !name.equals("none")) nemesis.add(name);
        double rate = option("rate", "").equals("max") ? Options.AS_FAST_AS_ANSWERS_COME : decimal("rate", o.rate());
        if (!option("rate", "").isEmpty()) o = o.withRate(rate);
        return withLatency(o, isVirtual).withTime(duration("time-limit", o.time().toSeconds(), 1e9))
                .withConcurrency(clients(o.nodes())).withTopology(option("topology", o.topology()))
                .withNemesis(nemesis, duration("nemesis-interval", o.interval().toSeconds(), 1e9), Nemesis.Rhythm.RANDOM)
                .withAvailability(availability()).withModels(option("consistency-models", o.models()))
                .withKeys(number("key-count", 0), number("max-txn-length", o.maxTxnLength()), number("max-writes-per-key", 0))
                .withSeed(seed());
    }
}
