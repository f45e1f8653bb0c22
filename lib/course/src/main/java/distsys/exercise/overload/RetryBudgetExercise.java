package distsys.exercise.overload;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.overload.OverloadPolicy;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Keyed;
import distsys.see.view.Description;
import distsys.see.view.MessagePattern;
import distsys.see.view.Template;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A retry budget and an admission rule. Bronson and others, "Metastable Failures in Distributed Systems", 2021. */
@Asks(id = "19b-retry-budget", title = "19b · a retry budget and an admission rule", type = OverloadPolicy.class, answer = "MyPolicy",
        explanation = "Each half cuts the feedback loop in a different place. The budget keeps failures from multiplying the queries, "
                + "and the admission rule spends the server's time only on queries whose clients will still be waiting.",
        visible = @Runs(seeds = 6, length = 1, nodes = 1), submission = @Runs(seeds = 24, length = 1, nodes = 1))
@Stage(id = "admit", title = "Admission control", in = RetryBudgetStages.class, seeds = 2, checks = {"shedsBacklog", "admits"},
        task = "Write `admit`. The server must first finish `ahead` other queries. Each of them, and the new one, takes `serviceTime`. "
                + "Admit the new query if it would finish within `timeLeft`, and otherwise refuse it.",
        rules = {@Rule(value = "A query that would not finish in time is refused", mutant = "OnlyExpired"),
                @Rule(value = "The queries ahead of it count", mutant = "IgnoresQueue"),
                @Rule(value = "So does its own service time", mutant = "ForgetsItself"),
                @Rule(value = "A query that would easily finish in time is admitted", mutant = "Timid")})
@Stage(id = "budget", title = "A retry budget", in = RetryBudgetStages.class,
        checks = {"stopsRetrying", "hides", "pauses", "budget", "longRun"},
        task = "Write `succeeded` and `failed` as a token bucket. Retry rare failures (one in 25, sometimes two together) after 100 ms. "
                + "Allow at most three attempts per request, and 20 + n/5 retries for any n requests in a row.",
        calls = {"return GIVE_UP: makes no retry", "return 100: retries after 100 ms", "attempt: the attempt that failed, from 1"},
        rules = {@Rule(value = "Rare failures are retried", mutant = "NeverRetries"),
                @Rule(value = "Two may come together", mutant = "OneToken"),
                @Rule(value = "They may come after an outage", mutant = "InDebt"),
                @Rule(value = "A retry comes after a pause", mutant = "Immediately"),
                @Rule(value = "No pause is longer than 1,000 ms", mutant = "LongPause"),
                @Rule(value = "A request gets at most three attempts", mutant = "FourAttempts"),
                @Rule(value = "A burst has at most 20 retries", mutant = "Hoards"),
                @Rule(value = "Beyond that, n requests get at most n/5 retries", mutant = "Generous"),
                @Rule(value = "That holds for any n requests in a row", mutant = "ResetsOnStreak")})
@Stage(id = "jitter", title = "Spread the retries", in = RetryBudgetStages.class, seeds = 2,
        checks = {"scatters", "ceiling", "spreads", "fromZero", "doubles", "recovers"},
        task = "Clients that fail together must not retry together. In `failed`, draw the pause from zero up to a ceiling that doubles "
                + "with each attempt. Keep the ceiling between 100 and 1,000 ms.",
        calls = "random: a fresh number from 0 up to 1",
        rules = {@Rule(value = "Clients that fail together do not retry together", mutant = "NoJitter"),
                @Rule(value = "The pause is drawn at random during outages, too", mutant = "CapsLast"),
                @Rule(value = "The range of a pause begins at zero", mutant = "EqualJitter"),
                @Rule(value = "The ceiling doubles with each attempt", mutant = "FixedCeiling"),
                @Rule(value = "The ceiling is at least 100 ms", mutant = "LowCeiling")})
public final class RetryBudgetExercise implements Exercise {

    private static final int BURST = 20, REQUESTS_PER_RETRY = 5;
    private static final int FEWEST_PAUSES = 18;
    static final int WINDOW = 10;

    static int allowedRetries(int requests) {
        return BURST + requests / REQUESTS_PER_RETRY;
    }

    @Override public Description view() {
        var labels = List.of(label("Query", "query {request}, attempt {attempt}"), label("Reply", "reply {query.request}"),
                label("Refused", "refused {query.request}"));
        Description plain = Description.NONE;
        return new Description(null, "n0 is the database, and serves a query in 200 ms. A client waits for 1 s.", plain.cards(),
                new Description.Messages(labels, List.of(), List.of(), List.of(), null),
                new Description.Places(List.of(), Map.of(), List.of(), Map.of("n0", "database")), plain.focus(), List.of());
    }

    private static Description.Rule label(String message, String words) {
        return new Description.Rule(MessagePattern.of(message), Template.of(words));
    }

    private static void onEachClient(Trials<OverloadPolicy> trials, BiConsumer<Trial<OverloadPolicy>, Spells> property) {
        trials.andOnce(trial -> Spells.scripted(trial).forEach(run -> property.accept(trial, run)))
                .each(trial -> property.accept(trial, Spells.of(trial)));
    }

    @Order(1)
    @Property(kind = Kind.GOAL, points = 2, rules = {
            @Rule(value = "Rare failures are retried", mutant = "NeverRetries"),
            @Rule(value = "They may come two in a row", mutant = "OneToken"),
            @Rule(value = "They are retried after an outage, too", mutant = "StaysOpen"),
            @Rule(value = "That holds even after a long outage", mutant = "InDebt")},
            hints = {
                "Work out your fields after 200 successes. What does failed(1, …) return then, and again right afterwards?",
                "Successes earn retries. The savings must cover two failures in a row, and must recover after any outage.",
                "Let succeeded() earn a tenth of a retry, up to about ten retries. In failed(…), pay only for a retry that you make, so "
                        + "that the savings never fall below 0."})
    @DisplayName("The client hides rare failures, before and after an outage")
    void hides(Trials<OverloadPolicy> trials) {
        var lost = new LongSummaryStatistics();
        onEachClient(trials, (_, run) -> {
            for (Spells.Losses losses : run.losses) {
                lost.accept(losses.count());
                if (losses.count() <= 1) continue;
                var wrong = broken("rare-failures-reach-users", "Rare failures reach the users.",
                        losses.when() + ", at least " + Spells.CALM + " requests in a row "
                        + "succeeded. Then " + 2 * Spells.BLOCKS + " of " + Spells.BLOCKS * Spells.BLOCK + " failed at the first attempt, "
                        + "and your client gave up on " + losses.count() + " of them.").expected("at most 1", losses.count());
                throw RetryStory.gaveUp(wrong, losses);
            }
        });
        if (lost.getCount() > 0) {
            trials.note("Your worst result: gave up on " + lost.getMax() + " of " + 2 * Spells.BLOCKS + " failures; the limit is 1.");
        }
    }

    @Order(2)
    @Property(kind = Kind.BUDGET, points = 3, rules = {
            @Rule(value = "The budget covers all of a client's requests", mutant = "PerRequest"),
            @Rule(value = "Longer pauses are no substitute for it", mutant = "BackoffOnly"),
            @Rule(value = "A burst has at most 20 retries, however long all went well", mutant = "Hoards"),
            @Rule(value = "Beyond that, there is at most one retry per five requests", mutant = "Generous"),
            @Rule(value = "That holds when only some attempts fail, too", mutant = "ResetsOnSuccess"),
            @Rule(value = "It holds when outages come and go", mutant = "ResetsOnStreak"),
            @Rule(value = "A request gets at most three attempts", mutant = "FourAttempts")},
            hints = {
                "Follow your fields through the requests in the report. What allows each retry, and when do you return GIVE_UP?",
                "All requests share one budget: at most 20 saved retries, and one more per five requests. No request gets a fourth "
                        + "attempt.",
                "Add a tenth of a retry for each success, up to about ten retries. Give up if attempt is 3 or more, or less than one "
                        + "retry is saved. Otherwise subtract one and retry."})
    @DisplayName("Any n requests in a row get at most 20 + n / 5 retries, and none gets more than three attempts")
    void budget(Trials<OverloadPolicy> trials) {
        var bursts = new LongSummaryStatistics();
        onEachClient(trials.ifNever("did your client retry"), (trial, run) -> withinBudget(trial, run, bursts));
        if (bursts.getCount() > 0) {
            trials.note("Your worst result: " + bursts.getMax() + " + n / 5 retries; the limit is " + BURST + " + n / 5.");
        }
    }

    static void withinBudget(Trial<OverloadPolicy> trial, Spells run, LongSummaryStatistics bursts) {
        // Of the stretches that end here, the one from `first` is furthest over its allowance.
        int first = 0, retries = 0;
        for (int last = 0; last < run.requests.size(); last++) {
            Spells.Request request = run.requests.get(last);
            retries += request.pauses().size();
            if (retries > 0) trial.acted();
            int count = last - first + 1, allowed = allowedRetries(count);
            bursts.accept(retries - count / REQUESTS_PER_RETRY);
            if (retries > allowed) {
                var wrong = broken("client-retries-too-much", "The client retries too much.",
                        "For " + count + " requests in a row, your client made " + retries
                        + " retries. This stretch ended in a spell in which " + request.spell() + ".")
                        .expected("at most " + allowed, retries);
                throw RetryStory.tooMany(wrong, run.requests.subList(first, last + 1));
            }
            if (retries * REQUESTS_PER_RETRY <= count) {
                first = last + 1;
                retries = 0;
            }
        }
    }

    @Order(3)
    @Property(kind = Kind.GOAL, points = 1, rules = {
            @Rule(value = "A failed attempt is not always retried immediately", mutant = "Immediately"),
            @Rule(value = "Pauses after the same attempt differ", mutant = "NoJitter"),
            @Rule(value = "They differ by well over 10 ms", mutant = "TinyJitter"),
            @Rule(value = "They differ during outages, too", mutant = "CapsLast"),
            @Rule(value = "A pause lasts at most a second", mutant = "LongPause")},
            hints = {
                "What does failed(…) return when random is 0.1, 0.5 and 0.9? Try attempts 1 and 2, during an outage too.",
                "Clients that fail together must not retry together. Their pauses need jitter, and must lie between 0 and 1,000 ms.",
                "For each retry, choose a range of 100 to 1,000 ms and multiply it by random. Cap the range before you multiply, and "
                        + "cast to long afterwards."})
    @DisplayName("The client's pauses are spread out, and last at most a second")
    void spreads(Trials<OverloadPolicy> trials) {
        var ranges = new LongSummaryStatistics();
        onEachClient(trials.ifNever("did your client retry often enough to compare its pauses"), (trial, run) -> {
            for (int attempt = 1; attempt < Caller.ATTEMPTS; attempt++) {
                List<Long> pauses = pausesAfter(attempt, run);
                if (pauses.size() < FEWEST_PAUSES) continue;
                trial.acted();
                int half = pauses.size() / 2;
                for (int i = 0; i + half < pauses.size(); i++) {
                    long least = pauses.get(i), most = pauses.get(i + half);
                    ranges.accept(most - least);
                    if (most - least > WINDOW) continue;
                    var wrong = broken("retries-would-arrive-together", "Retries would arrive together.",
                            "Of " + pauses.size() + " pauses after attempt " + attempt
                            + ", more than half lasted " + (least == most ? "exactly " : least + " to ") + most
                            + " ms. Clients that fail together would come back together.")
                            .expected("a spread of over " + WINDOW + " ms", most - least + " ms");
                    throw RetryStory.bunched(wrong, run, attempt, least, most);
                }
            }
        });
        if (ranges.getCount() > 0) {
            trials.note("Your worst result: half of the pauses span " + ranges.getMin() + " ms; the goal is over " + WINDOW + " ms.");
        }
    }

    private static List<Long> pausesAfter(int attempt, Spells run) {
        return run.requests.stream().map(Spells.Request::pauses).filter(pauses -> pauses.size() >= attempt)
                .map(pauses -> pauses.get(attempt - 1)).sorted().toList();
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A query that would finish after its deadline is refused", mutant = "OnlyExpired"),
            @Rule(value = "Its own service time counts", mutant = "ForgetsItself"),
            @Rule(value = "Service times and deadlines vary", mutant = "FixedBound"),
            @Rule(value = "A query whose deadline has passed is refused even by an idle server", mutant = "IdleTakesAll"),
            @Rule(value = "A query that needs at most half of its time is admitted", mutant = "Timid")},
            hints = {
                "Take the arguments of admit(…) in the report. When would this query finish, and when is its deadline?",
                "A query waits for all those ahead of it, and then needs its own service time. It is useful only if it finishes in "
                        + "time.",
                "Admit a query if and only if ahead + 1 service times fit into timeLeft. An idle server needs no special case."})
    @DisplayName("The server refuses what it cannot finish in time, and admits what it easily can")
    void admits(Trials<OverloadPolicy> trials) {
        trials.each(trial -> {
            OverloadPolicy server = trial.make();
            Keyed draws = trial.draws(3);
            for (int i = 0; i < 25; i++) {
                int ahead = draws.pick(List.of(0, 1, draws.nextInt(50), draws.nextInt(10_001)));
                long service = draws.pick(List.of(1, 1 + draws.nextInt(20), 1 + draws.nextInt(1_000))), needed = (ahead + 1) * service;
                List<Long> times = List.of(needed - 1, needed / 2, 0L, -1L, -2 * needed, 2 * needed, 2 * needed + draws.nextInt(5_000));
                for (long left : draws.shuffled(times)) {
                    try {
                        judge(server.admit(ahead, service, left), ahead, service, left);
                    } catch (Violation wrong) {
                        throw wrong.becauseOfCall(trial.lastCall(), "This query needed " + needed + " ms, and had " + left + " ms.");
                    }
                }
            }
        });
    }

    static void judge(boolean admitted, int ahead, long service, long left) {
        long needed = (ahead + 1) * service;
        if (admitted == needed <= left) return;
        throw broken(admitted ? "server-useless-work" : "server-refuses-useful-work",
                admitted ? "The server does useless work." : "The server refuses useful work.",
                "admit(" + ahead + ", " + service
                + ", " + left + ") returned " + admitted + ". This query would be finished in " + needed + " ms, and its deadline "
                + (left < 0 ? "passed " + -left + " ms ago." : "is in " + left + " ms."))
                .expected(!admitted, admitted);
    }

    @Order(5)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "Two seconds after the outage, nine requests in ten succeed", mutant = "AdmitsAll")},
            hints = {
                "Five seconds of queries arrive at once after the repair. Which of them does admit(…) accept, and which of the fresh "
                        + "ones?",
                "Work on a query whose client has given up delays the next query too. That can sustain an overload even without "
                        + "retries.",
                "In admit(…), accept exactly the queries that will finish within timeLeft, counting the queue and the query itself. "
                        + "Keep the retries within the budget too."})
    @DisplayName("Client and server recover within two seconds of an outage")
    void recovers(Trials<OverloadPolicy> trials) {
        var percent = new LongSummaryStatistics();
        trials.each(trial -> {
            var storm = new Storm(trial);
            if (storm.requests > 0) percent.accept(100L * storm.successes / storm.requests);
            if (storm.successes * 10 >= storm.requests * 9) return;
            var wrong = broken("outage-outlives-cause", "The outage outlives its cause.",
                    "Of the " + storm.requests + " requests that began 2 to 5 s after the repair, "
                    + storm.successes + " succeeded. Of all the queries that your server admitted, it finished " + storm.wasted
                    + " too late.").expected("at least 90%", 100 * storm.successes / storm.requests + "%");
            throw storm.firstWasted == null ? wrong
                    : wrong.becauseOfCall(storm.firstWasted, "This was the first query that was admitted and finished too late.");
        });
        if (percent.getCount() > 0) {
            trials.note("Your worst result: " + percent.getMin() + "% of the requests succeeded; the goal is 90%.");
        }
    }
}
