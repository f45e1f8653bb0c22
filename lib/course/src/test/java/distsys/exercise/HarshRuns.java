package distsys.exercise;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.algo.replica.Replica;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Finding;
import distsys.judge.grade.Grader;
import distsys.judge.grade.LearnersFault;
import distsys.judge.grade.Property;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Verdict;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Runs a {@link Replica} as the grader would, on seeds that no check uses, and under faults that pay no attention to what it does. */
public final class HarshRuns {

    public static final Duration LENGTH = Duration.ofSeconds(4);

    private static final long COHORT = 88;
    /** The grader makes the object that holds a property, so the run cannot be passed to it. */
    private static final ScopedValue<Consumer<Trial<Node<?>>>> RUN = ScopedValue.newInstance();

    private HarshRuns() {}

    @Asks(id = "harsh", title = "harsh runs", type = Replica.class, answer = "Answer", explanation = "")
    private static final class Judge implements Exercise {

        @Override public long steps(Scope scope) {
            return 1_000_000L * scope.runs();
        }

        @Property(kind = Property.Kind.SAFETY, points = 1)
        void safe(Trials<Node<?>> trials) {
            trials.each(trial -> RUN.get().accept(trial));
        }
    }

    /** The first violation that {@code run} throws on this many seeds, with clusters of these sizes in turn. */
    public static Optional<String> violation(Class<?> answer, int seeds, int[] sizes, Consumer<Trial<Node<?>>> run) {
        Finding found = judge(answer, seeds, sizes, trial -> {
            try {
                run.accept(trial);
            } catch (LearnersFault fault) {
                // An exception loses no data by itself, and a later seed may show one that does.
                if (fault.reason() != LearnersFault.Reason.THROWN) throw fault;
            }
        });
        if (found.verdict() == Verdict.FAULT) throw new IllegalStateException(found.detail());
        if (found.verdict() == Verdict.PASS || found.headline().startsWith("Your code failed")) return Optional.empty();
        return Optional.of("on seed " + found.seed() + ": " + found.headline() + " " + found.detail().lines().findFirst().orElse(""));
    }

    /** For a right answer, which must not throw or run out of steps in these runs either. */
    public static void assertPasses(Class<?> answer, int seeds, int[] sizes, Consumer<Trial<Node<?>>> run) {
        Finding found = judge(answer, seeds, sizes, run);
        assertEquals(Verdict.PASS, found.verdict(), () -> "on seed " + found.seed() + ": " + found.headline() + " " + found.detail());
    }

    private static Finding judge(Class<?> answer, int seeds, int[] sizes, Consumer<Trial<Node<?>>> run) {
        Scope scope = Scope.submission(seeds, 1, sizes).withCohort(COHORT).briefly();
        return ScopedValue.where(RUN, run).call(() -> Grader.grade(new Judge(), answer, scope)).findings().getFirst();
    }

    /** A new split every few hundred milliseconds, some of them one-way, with slow links and perhaps crashes in between. */
    public static Settings settings(Trial<?> trial, boolean restarts) {
        Draws draws = trial.draws(1);
        List<Integer> all = IntStream.range(0, trial.size()).boxed().toList();
        var faults = new ArrayList<Fault>();
        for (Duration at = Duration.ofMillis(300), next; at.compareTo(LENGTH) < 0; at = next) {
            next = at.plusMillis(100 + draws.nextInt(400));
            List<Integer> order = draws.shuffled(all);
            int side = 1 + draws.nextInt(trial.size() / 2);
            faults.add(new Fault.Cut(at, next, order.subList(0, side), order.subList(side, order.size()), draws.chance(0.2)));
            Duration some = draws.delay(at, next.minusMillis(50));
            faults.add(new Fault.Lag(some, some.plusMillis(40), List.of(draws.pick(all)), all, Duration.ofMillis(draws.nextInt(800))));
            for (int server : restarts ? all : List.<Integer>of()) {
                if (draws.chance(0.15)) faults.add(new Fault.Crash(some, some.plusMillis(5), server));
                else if (draws.chance(0.15)) faults.add(new Fault.CrashInside(some, some.plusMillis(45), server, draws.nextInt(4)));
            }
        }
        Distribution latency = Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(draws.chance(0.5) ? 10 : 40));
        return trial.settings().withFaults(faults).withLatency(latency).withLoss(0.03).withDuplication(0.05).withEvents(60_000);
    }
}
