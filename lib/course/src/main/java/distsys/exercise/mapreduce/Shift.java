package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.Job;
import distsys.algo.mapreduce.Pair;
import distsys.algo.mapreduce.Sequential;
import distsys.algo.mapreduce.Split;
import distsys.algo.mapreduce.UserProgram;
import distsys.algo.mapreduce.Worker;
import distsys.judge.grade.CheckNodeFailed;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/** The master to be judged, a user's program and some workers, who count the words of a few texts. */
final class Shift {

    /** What else happens. */
    enum World {
        /** There is one worker. */ ALONE,
        /** There are several. In half of the runs one of them pauses, but not for long enough to be considered dead. */ TOGETHER,
        /** They crash, or are cut off until they are considered dead: one or all of them. At least one remains or returns. */ CRASHES,
        /** One of them becomes ten thousand times slower; or all need over a minute for their first task, and recover. */ SLOW
    }

    /** A job takes a minute at most if nothing goes wrong, and with crashes some minutes. */
    static final Duration END = Duration.ofSeconds(1_200);
    /** What a slow worker may cost: a minute until its task is given to another one, twice, and the time for that. */
    static final Duration SOON = Duration.ofSeconds(240);

    private static final List<String> WORDS = List.of("be", "do", "is", "not", "or", "question", "that", "the", "to");
    private static final int WORDS_EACH = 6;
    /** A piece of the input has one to seven times as many: so few that no task takes a minute, whatever else its worker has to do. */
    private static final long BYTES = 4_000_000;
    /** A job with more tasks than this is large. */
    private static final int LARGE = 50;

    private static final class Count implements Job<Integer> {
        @Override public List<Pair<Integer>> map(String name, String text) {
            return Arrays.stream(text.split(" ")).map(word -> new Pair<>(word, 1)).toList();
        }

        @Override public List<Integer> reduce(String word, List<Integer> counts) {
            return List.of(counts.stream().mapToInt(n -> n).sum());
        }
    }

    private final int parts, workers;
    private final List<List<Pair<Integer>>> right;
    private final Outcome<Node<?>> outcome;
    private final UserProgram user;
    private final Tasks tasks;
    private final List<Fault> faults;

    Shift(Trial<Node<?>> trial, Plan plan) {
        this(trial, plan, trial.settings());
    }

    Shift(Trial<Node<?>> trial, Plan plan, Settings base) {
        int maps = plan.input().size();
        workers = plan.workers();
        parts = plan.parts();
        faults = plan.faults();
        right = Sequential.run(new Count(), plan.input(), parts);
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(List.of(trial.nodes(), () -> new UserProgram(maps, parts)));
        for (int i = 0; i < workers; i++) nodes.add(() -> new Worker<>(new Count(), plan.input()));
        Settings settings = base.withFifo(true).withUntil(END).withFaults(faults);
        // In a large job, reading the fields after each event would cost more than the run.
        if (maps + parts > LARGE) settings = settings.withEvents(Settings.KEEP).withKeep(Settings.KEEP, false);
        try {
            outcome = trial.run(settings, nodes);
        } catch (CheckNodeFailed ourNodeFailed) {
            ImpossibleTasks.reject(ourNodeFailed.trace(), parts);
            throw ourNodeFailed;
        }
        user = (UserProgram) outcome.nodes().get(1);
        tasks = new Tasks(outcome.trace(), maps, parts);
    }

    static Shift of(Trial<Node<?>> trial, World world) {
        return trial.once(world, () -> new Shift(trial, plan(trial, world)));
    }

    private static Plan plan(Trial<Node<?>> trial, World world) {
        Draws draws = trial.draws(1 + world.ordinal());
        int workers = world == World.ALONE ? 1 : trial.size(), maps = 2 * workers + trial.length() - 1, parts = 2 + draws.nextInt(2);
        boolean recover = world == World.SLOW && trial.draws(10).chance(0.2);
        boolean dieIdle = world == World.CRASHES && trial.draws(11).chance(0.2);
        var input = new ArrayList<Split>();
        for (int map = 0; map < maps; map++) {
            var words = new ArrayList<String>();
            for (int w = 0; w < WORDS_EACH; w++) words.add(draws.pick(WORDS));
            input.add(new Split("text" + map, String.join(" ", words), BYTES * (recover || dieIdle ? 1 : 1 + draws.nextInt(7))));
        }
        return new Plan(workers, input, parts, recover ? slowStart(workers)
                : dieIdle ? idleDeaths(workers, draws.nextInt(workers)) : faults(workers, world, draws));
    }

    private static List<Fault> faults(int workers, World world, Draws draws) {
        var faults = new ArrayList<Fault>();
        if (world == World.SLOW) {
            Duration at = Duration.ofMillis(draws.nextInt(draws.chance(0.5) ? 3_000 : 10_000));
            faults.add(new Fault.Straggler(at, null, 2 + draws.nextInt(workers), 10_000));
        }
        if (world == World.TOGETHER && draws.chance(0.5)) {
            // With the five seconds between two heartbeats the master hears nothing for less than 20.
            Duration at = Duration.ofMillis(100 + draws.nextInt(3_000));
            faults.add(new Fault.Pause(at, at.plusMillis(10_000 + draws.nextInt(4_000)), 2 + draws.nextInt(workers)));
        }
        if (world != World.CRASHES) return faults;
        int last = draws.nextInt(workers);                                  // this one comes back
        if (draws.chance(0.4)) return cuts(workers, last, draws);
        for (int worker = 0; worker < workers; worker++) {
            if (worker != last && draws.chance(0.4)) continue;
            // Half of them while map tasks are done, the others while it is reduced.
            Duration at = Duration.ofMillis(400 + draws.nextInt(draws.chance(0.5) ? 1_200 : 10_000)),
                    back = at.plusMillis(100 + draws.nextInt(60_000));
            faults.add(new Fault.Crash(at, worker == last || draws.chance(0.5) ? back : null, 2 + worker));
        }
        return faults;
    }

    /** Work that has begun keeps its pace: so only the first read of each worker is slow, and takes some 70 seconds. */
    private static List<Fault> slowStart(int workers) {
        var faults = new ArrayList<Fault>();
        for (int worker = 0; worker < workers; worker++) {
            faults.add(new Fault.Straggler(Duration.ZERO, Duration.ofSeconds(2), 2 + worker, 1_400));
        }
        return faults;
    }

    /** One worker needs 45 seconds for its first task. The others do all the rest, and crash for good when they have nothing to do. */
    private static List<Fault> idleDeaths(int workers, int slow) {
        var faults = new ArrayList<Fault>();
        for (int worker = 0; worker < workers; worker++) {
            if (worker == slow) faults.add(new Fault.Straggler(Duration.ZERO, Duration.ofSeconds(2), 2 + worker, 900));
            else faults.add(new Fault.Crash(Duration.ofSeconds(12), null, 2 + worker));
        }
        return faults;
    }

    /** The master hears nothing of any worker, for so long that all are considered dead. Only one is certain to be back. */
    private static List<Fault> cuts(int workers, int last, Draws draws) {
        var faults = new ArrayList<Fault>();
        for (int worker = 0; worker < workers; worker++) {
            Duration at = Duration.ofMillis(400 + draws.nextInt(3_000));
            if (worker != last && draws.chance(0.5)) faults.add(new Fault.Crash(at, null, 2 + worker));
            else faults.add(new Fault.Cut(at, at.plusMillis(26_000 + draws.nextInt(30_000)), List.of(0), List.of(2 + worker), false));
        }
        return faults;
    }

    Trace trace() {
        return outcome.trace();
    }

    int workers() {
        return workers;
    }

    /** When the master said that the result is complete; null if it has not. */
    Duration finished() {
        return user.finished();
    }

    /** What the files of the result have held, in order. */
    List<UserProgram.Version> versions() {
        return user.versions();
    }

    /** What belongs into this file of the result; null if there is no such part. */
    List<Pair<Integer>> right(String file) {
        for (int part = 0; part < parts; part++) if (file.equals(UserProgram.name(part))) return right.get(part);
        return null;
    }

    /** The files of the result, as far as there is something to write into them. */
    List<String> files() {
        var files = new ArrayList<String>();
        for (int part = 0; part < parts; part++) if (!right.get(part).isEmpty()) files.add(UserProgram.name(part));
        return files;
    }

    /** Whether the network between the master and a worker was cut by this time. */
    boolean hadCut(Duration by) {
        return faults.stream().anyMatch(fault -> fault instanceof Fault.Cut cut && cut.at().compareTo(by) < 0);
    }

    /** Whether the nodes talked so much that the run was cut before the job was done. A timer may well keep ticking after that. */
    boolean isEndless() {
        return outcome.ending() == Outcome.Ending.BUDGET && finished() == null;
    }

    /** What the master gave to whom. */
    Tasks tasks() {
        return tasks;
    }
}
