package distsys.judge.grade;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An exercise's fault search: many short runs under faults that nobody has scripted, each of which
 * ends with everything healed. It runs once a property's other runs have passed, and not in
 * stages. A failure is shown with only the faults that it needs.
 *
 * {@snippet :
 * @Override public Search<?, ?> search() {
 *     return Search.of(Bank::underFaults).checking("balance", Bank::addsUp)
 *             .checking("answers", Bank::hasAnsweredAll);
 * }
 * }
 *
 * <p>All properties share its runs. To write a good scenario:
 *
 * <ul>
 *   <li>Allow only what the task states. For a promise that a model cannot express, {@link #onlyIf}
 *       discards the runs that break it.
 *   <li>Don't demand progress of a run that has used up its events early. An answer that retries
 *       very often breaks no rule.
 *   <li>End a run as soon as the system has recovered, with {@link Trial#endingWhen}.
 *   <li>Limit outages with {@link distsys.run.FaultModel#lastingAtMost} if a right answer's
 *       messages grow during one, as in lab 60. {@code ./course grade} ends a submission that sends
 *       64 MB in one run.
 *   <li>Aim the requests with {@link distsys.run.FaultModel#cueing} if their timing matters.
 *   <li>Set {@link distsys.run.FaultModel#timingOutAfter} if an answer may count ticks instead of
 *       setting one timer.
 *   <li>If nodes can crash for good, ask {@link Trial#isDead} before you demand anything of one.
 *   <li>Read only the messages that you need, because their text is written when an event is first
 *       read. {@code ofKind(Kind.LOG)} writes none.
 * </ul>
 *
 * <p>Script a scenario only for what the search cannot find: an exact deadline or a large size.
 *
 * @param <T> what the learner's class is
 * @param <R> what a run leaves behind for the claims
 */
public final class Search<T, R> {

    static final Predicate<Object> ANY_RUN = _ -> true;
    private static final long STEPS = 60_000;

    final Function<Trial<T>, R> scenario;
    final Predicate<? super R> isFair;
    /** By property. */
    final Map<String, BiConsumer<Trial<T>, R>> claims;
    /** In the visible check. */
    final long steps;

    private Search(Function<Trial<T>, R> scenario, Predicate<? super R> isFair,
                   Map<String, BiConsumer<Trial<T>, R>> claims, long steps) {
        this.scenario = scenario;
        this.isFair = isFair;
        this.claims = claims;
        this.steps = steps;
    }

    /**
     * @param scenario calls {@link Trial#underFaults}, and then makes one run. Each run has a trial
     *                 with a seed of its own, from which it may draw its workload and its latencies
     */
    public static <T, R> Search<T, R> of(Function<Trial<T>, R> scenario) {
        return new Search<>(scenario, ANY_RUN, Map.of(), STEPS);
    }

    /**
     * The property with this method name fails if {@code claim} throws a {@link Violation} for some
     * run. At least one claim should demand progress after {@link Trial#healed}.
     */
    public Search<T, R> checking(String property, Consumer<R> claim) {
        return checking(property, (_, run) -> claim.accept(run));
    }

    /** The same for a claim that also takes the run's trial. */
    public Search<T, R> checking(String property, BiConsumer<Trial<T>, R> claim) {
        var all = new LinkedHashMap<>(claims);
        all.merge(property, claim, BiConsumer::andThen);
        return new Search<>(scenario, isFair, all, steps);
    }

    /**
     * Other runs are not judged. It is for promises of the task that a model cannot express. If the
     * answer throws, it is asked about the run up to there.
     */
    public Search<T, R> onlyIf(Predicate<R> keepsThePromises) {
        Predicate<R> both = run -> isFair.test(run) && keepsThePromises.test(run);
        return new Search<>(scenario, both, claims, steps);
    }

    /**
     * How many deliveries, losses and timers the visible check's search takes in all; 60,000 if not
     * set. The check that counts takes six times as many, if it has enough seeds.
     */
    public Search<T, R> steps(long visible) {
        if (visible < 1) throw new IllegalArgumentException("a search takes at least 1 step");
        return new Search<>(scenario, isFair, claims, visible);
    }
}
