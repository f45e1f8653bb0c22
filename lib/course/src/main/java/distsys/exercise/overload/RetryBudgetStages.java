package distsys.exercise.overload;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.overload.OverloadPolicy;
import distsys.exercise.overload.SmallSite.Client;
import distsys.exercise.overload.SmallSite.Database;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: one rule of {@link RetryBudgetExercise} each, on a site that is small enough to watch. */
final class RetryBudgetStages {

    private static Outcome<Node<?>> run(Trial<OverloadPolicy> trial, Fault fault, List<Supplier<Client>> clients) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(clients);
        nodes.addFirst(() -> new Database(trial.make()));
        return trial.run(trial.settings().withLatency(Distribution.constant(SmallSite.LATENCY)).withFaults(List.of(fault)), nodes);
    }

    /** A client's policy after enough successes to have earned its retries. */
    private static Caller afterSuccesses(Trial<OverloadPolicy> trial, double random) {
        var caller = new Caller(trial.make(), random);
        for (int i = 0; i < Spells.CALM; i++) caller.succeeded();
        return caller;
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Take the arguments of `admit` in the report. When would this query finish, and when is its deadline?",
            "A query waits for all those ahead of it, and then needs its own service time.",
            "In `admit`, return whether `ahead + 1` service times fit into `timeLeft`."})
    @DisplayName("After an outage, the server admits only the queries that it can finish in time")
    void shedsBacklog(Trials<OverloadPolicy> trials) {
        var outage = new Fault.Clog(Duration.ofMillis(240), Duration.ofMillis(1_300), List.of(1), List.of(0));
        trials.each(trial -> run(trial, outage, List.of(() -> new Client(null, 5))));
    }

    @Property(kind = Kind.BUDGET, points = 0, hints = {
            "The database is down, so nothing succeeds. What makes `failed` return `GIVE_UP`?",
            "All requests share the savings. `succeeded` adds to them, up to a maximum, and each retry is paid from them. No request "
                    + "gets a fourth attempt, and no pause exceeds 1,000 ms.",
            "In `succeeded`, add 1 to `savings`, up to 100. In `failed`, give up if `attempt >= 3` or `savings < 10`. Otherwise "
                    + "subtract 10 and return the pause."})
    @DisplayName("While the database is down, the client runs out of retries")
    void stopsRetrying(Trials<OverloadPolicy> trials) {
        int requests = 15, allowed = RetryBudgetExercise.allowedRetries(requests);
        trials.each(trial -> {
            var outcome = run(trial, new Fault.Crash(Duration.ofMillis(480), null, 0),
                    List.of(() -> new Client(afterSuccesses(trial, 0.5), requests)));
            if (outcome.nodes().get(1) instanceof Client client && client.retries > allowed) {
                var wrong = broken("client-retries-too-much", "The client retries too much.",
                        "The database crashed, and your client made " + client.retries
                        + " retries for " + requests + " requests.").expected("at most " + allowed, client.retries).in(outcome.trace());
                throw RetryStory.retries(wrong, allowed + 1, requests + " requests allow only " + allowed + ".");
            }
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Each client gets a different `random`. What does `failed` return for 0.1, and for 0.9?",
            "Full jitter draws the pause from zero up to a ceiling, which doubles with each attempt and is at most 1,000 ms.",
            "In `failed`, multiply a ceiling such as `100 << attempt` by `random`, and only then cast to `long`."})
    @DisplayName("Clients that fail together do not retry together")
    void scatters(Trials<OverloadPolicy> trials) {
        trials.each(trial -> {
            var outcome = run(trial, new Fault.Crash(Duration.ofMillis(10), Duration.ofMillis(500), 0), DoubleStream.of(0, 0.25, 0.5, 0.75)
                    .<Supplier<Client>>mapToObj(random -> () -> new Client(afterSuccesses(trial, random), 1)).toList());
            var pauses = outcome.nodes().stream().mapToLong(node -> node instanceof Client client ? client.firstPause : -1)
                    .filter(pause -> pause >= 0).summaryStatistics();
            if (pauses.getCount() > 2 && pauses.getMax() - pauses.getMin() <= RetryBudgetExercise.WINDOW) {
                var wrong = broken("retries-arrive-together", "The retries arrive together.",
                        pauses.getCount() + " clients timed out at the same moment, and all "
                        + "paused for about " + pauses.getMin() + " ms.").in(outcome.trace())
                        .expected("a spread of over " + RetryBudgetExercise.WINDOW + " ms", pauses.getMax() - pauses.getMin() + " ms");
                throw RetryStory.retries(wrong, (int) pauses.getCount(), "Every first pause was about " + pauses.getMin() + " ms.");
            }
        });
    }

    @Property(kind = Kind.BUDGET, points = 0, hints = {
            "How much does each success add to your savings? Does anything else refill them?",
            "Five requests may earn at most one retry, however successes and failures alternate.",
            "In `succeeded`, add a tenth of a retry, up to about ten retries. In `failed`, pay for every retry."})
    @DisplayName("The budget holds over thousands of requests, and when outages come and go")
    void longRun(Trials<OverloadPolicy> trials) {
        trials.each(trial -> {
            for (Spells run : Spells.scripted(trial)) RetryBudgetExercise.withinBudget(trial, run, new LongSummaryStatistics());
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "What does `failed` return when it allows a retry?",
            "The result is the pause in milliseconds, so 0 retries immediately.",
            "Return 100 from `failed`. If you already use `random`, multiply first, and cast to `long` afterwards."})
    @DisplayName("A retry comes after a pause")
    void pauses(Trials<OverloadPolicy> trials) {
        trials.each(trial -> canPause(trial, 1, "client-retries-without-pause", "The client retries without a pause."));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "What does `failed` return after attempt 1, when `random` is nearly 1?",
            "A narrow range leaves the retries close together. The ceiling must be between 100 and 1,000 ms.",
            "In `failed`, multiply a ceiling such as `100 << attempt` by `random`."})
    @DisplayName("The ceiling of a pause is at least 100 ms")
    void ceiling(Trials<OverloadPolicy> trials) {
        // A little below 100, since random never reaches 1 and an answer may round down to slots of 10 ms.
        trials.each(trial -> canPause(trial, 90, "pauses-too-short", "The pauses are too short."));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "What does `failed` return when `random` is nearly 0?",
            "Full jitter uses the whole range from zero. The minimum of 100 ms applies to the ceiling, not to the pause.",
            "In `failed`, multiply the ceiling by `random`, and add nothing."})
    @DisplayName("The range of a pause begins at zero")
    void fromZero(Trials<OverloadPolicy> trials) {
        trials.each(trial -> Backoff.of(trial).ifPresent(Backoff::beginsAtZero));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "With `random` nearly 1, what does `failed` return after attempt 1, and after attempt 2?",
            "Each failed attempt doubles the ceiling, up to 1,000 ms.",
            "In `failed`, use a ceiling such as `100 << attempt`. In Java, `^` is not a power."})
    @DisplayName("The ceiling doubles with each attempt")
    void doubles(Trials<OverloadPolicy> trials) {
        trials.each(trial -> Backoff.of(trial).ifPresent(Backoff::doubles));
    }

    /** Tries both ends of the range, because an answer may just as well use {@code 1 - random}. */
    private static void canPause(Trial<OverloadPolicy> trial, long millis, String id, String headline) {
        long longest = 0;
        for (double random : new double[] {0.001, 0.5, 0.999}) {
            OverloadPolicy policy = trial.make();
            for (int i = 0; i < Spells.CALM; i++) policy.succeeded();
            long pause = policy.failed(1, random);
            if (pause < 0 || pause >= millis) return;               // giving up is judged by another check
            longest = Math.max(longest, pause);
        }
        String detail = "With random near 0, at 0.5 and near 1, the longest pause after attempt 1 was " + longest + " ms.";
        throw broken(id, headline, detail).expected("about 100 ms or more", longest + " ms").becauseOfCall(trial.lastCall(), detail);
    }
}
