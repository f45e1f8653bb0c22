package distsys.exercise;

import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Short random runs of one learner's node among stand-ins, with a {@link Referee} for each step.
 *
 * <p>A stand-in does no real work. It only sends what the real node could send, so a failure that
 * takes several faults to cause in the real system is one random draw here. The runs use the
 * simulator, so a report can show them, and they work on a submission in another process.
 *
 * {@snippet :
 * trials.andThen(RUNS.judging(trials, "crashes")).each(trial -> { });
 * }
 */
public final class SoloRuns {

    /**
     * One run's surroundings, which must stay within what the task promises.
     *
     * @param others the nodes from n1 on; n0 is the answer
     */
    public record Environment(Settings settings, List<Supplier<? extends Node<?>>> others,
                              Function<Trace, Referee> referee) {}

    /** By property, the first of each that a seed's runs have found. */
    private record Breaches(Map<String, Violation> violations, Map<String, String> notes) {}

    /** Tells these draws from the check's others. */
    private static final long PURPOSE = 0x5010;
    /** The steps after which a run ends, so that an answer with a fast timer stays cheap. */
    private static final long LONGEST = 5_000;

    private final long stepsPerSeed;
    private final BiFunction<Settings, Draws, Environment> environments;

    /**
     * @param stepsPerSeed a seed begins new runs until all its nodes have handled this many events
     * @param environments draws an environment, whose settings are based on the given ones
     */
    public SoloRuns(long stepsPerSeed, BiFunction<Settings, Draws, Environment> environments) {
        this.stepsPerSeed = stepsPerSeed;
        this.environments = environments;
    }

    /**
     * For {@link Trials#andThen}: throws the violation, or sets the note, that the referee has for
     * this property. All properties share the runs. The note replaces one that {@code each} has
     * set, so set none after {@code each} returns.
     */
    public <T> Consumer<Trial<T>> judging(Trials<T> trials, String property) {
        return trial -> {
            Breaches found = trial.once(this, () -> play(trial));
            if (found.violations().containsKey(property)) throw found.violations().get(property);
            if (found.notes().containsKey(property)) trials.note(found.notes().get(property));
        };
    }

    private Breaches play(Trial<?> trial) {
        var found = new Breaches(new HashMap<>(), new HashMap<>());
        Draws draws = trial.draws(PURPOSE);
        for (long steps = 0; steps < stepsPerSeed; ) {
            Settings base = trial.settings().withSeed(draws.nextInt(Integer.MAX_VALUE))
                    .withEvents(LONGEST).withStrict(false);
            Environment environment = environments.apply(base, draws);
            var nodes = new ArrayList<Supplier<? extends Node<?>>>(List.of(trial.nodes()));
            nodes.addAll(environment.others());
            Outcome<Node<?>> outcome = trial.run(environment.settings(), nodes);
            environment.referee().apply(outcome.trace())
                    .judge(found.violations()::putIfAbsent, found.notes()::putIfAbsent);
            steps += outcome.handled();
        }
        return found;
    }
}
