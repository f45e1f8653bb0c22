package distsys.problems.kinds;

import static distsys.problems.kinds.MapReduceSchedule.WORKERS;

import distsys.problems.kinds.MapReduceSchedule.Execution;
import distsys.see.canvas.Tone;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.problem.TimeFigure;
import distsys.see.problem.Typed;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Which tasks run again after a crash. The answer comes from
 * {@link distsys.algo.mapreduce.Master} in the simulator (Dean and Ghemawat 2004, §3.3).
 */
public final class MapReduceTasks implements Generator<MapReduceTasks.Instance> {

    /** @param drawn the job's executions that start before the crash */
    record Instance(MapReduceSchedule job, List<Execution> drawn, int victim, int crashAt) {}

    @Override public Instance draw(Random random) {
        // With reduce tasks of 3 to 5 minutes, each worker gets a second one, and is still at it after 2.
        var job = new MapReduceSchedule(minutes(random, random.nextInt(6, 10), 2, 4), minutes(random, 2 * WORKERS, 3, 5));
        int victim = random.nextInt(WORKERS);
        List<Execution> all = job.run();
        int crashAt = all.stream().filter(one -> one.worker() == victim).toList().getLast().start() + 2;
        return new Instance(job, all.stream().filter(one -> one.start() < crashAt).toList(), victim, crashAt);
    }

    private static List<Integer> minutes(Random random, int tasks, int least, int most) {
        return random.ints(tasks, least, most + 1).boxed().toList();
    }

    @Override public Optional<Problem> pose(Instance instance) {
        return Optional.of(new Problem()
                .tell("Three workers run a MapReduce job with map tasks (M) and reduce tasks (R). The picture ends when "
                        + name(instance.victim()) + " crashes for good, partway through its last task shown. Its earlier tasks are "
                        + "completed. The other workers’ reduce tasks in the picture have fetched all their input. Nothing else fails, "
                        + "and this job uses no backup tasks.")
                .show(lanes(instance)).ask(repeated(instance)));
    }

    private static Figure lanes(Instance instance) {
        var figure = new TimeFigure(IntStream.range(0, WORKERS).mapToObj(MapReduceTasks::name).toList(), 0, instance.crashAt());
        for (Execution one : instance.drawn()) {
            boolean isCut = one.worker() == instance.victim() && one.end() > instance.crashAt();
            Tone tone = one.isMap() ? Tone.ID1 : Tone.ID2;
            figure.bar(one.worker(), one.start(), Math.min(one.end(), instance.crashAt()), one.task(), isCut ? Tone.FAULT : tone);
        }
        return figure.figure(IntStream.range(0, WORKERS)
                .mapToObj(worker -> name(worker) + " runs " + String.join(", ", tasks(instance.drawn(), one -> one.worker() == worker)))
                .collect(Collectors.joining(";\n", "", ".")));
    }

    private static Typed repeated(Instance instance) {
        List<String> started = tasks(instance.job().run(MapReduceSchedule.crash(instance.victim(), instance.crashAt())), _ -> true);
        List<Execution> own = instance.drawn().stream().filter(one -> one.worker() == instance.victim()).toList();
        Typed part = Typed.set("Which tasks must run again?",
                        started.stream().filter(task -> Collections.frequency(started, task) > 1).toList())
                .words(started)
                .explained("For each of " + name(instance.victim()) + "’s tasks, ask where its output is.",
                        own.stream().map(one -> reason(instance, one)).collect(Collectors.joining(" ")));
        instance.drawn().forEach(one -> part.member(one.task(), reason(instance, one)));
        return part;
    }

    private static String reason(Instance instance, Execution one) {
        if (one.worker() != instance.victim()) {
            return name(one.worker()) + " is alive, and " + one.task()
                    + (one.isMap() ? "’s output is still on its disk." : " has already fetched all its input.");
        }
        if (one.isMap()) return one.task() + "’s output was on " + name(one.worker()) + "’s disk, and a reduce task still needs it.";
        return one.task() + (one.end() > instance.crashAt() ? " was in progress, so it starts over." : "’s output is safe in GFS.");
    }

    private static List<String> tasks(List<Execution> executions, Predicate<Execution> which) {
        return executions.stream().filter(which).map(Execution::task).toList();
    }

    private static String name(int worker) {
        return "w" + (worker + 1);
    }
}
