package distsys.exercise.routing;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.routing.Picker;
import distsys.algo.routing.Picker.Loads;
import distsys.exercise.routing.Site.Request;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A balancer for stale load figures and failing servers. Mitzenmacher, "How useful is old information?", 2000. */
@Asks(id = "19c-balancer", title = "19c · a balancer for bad days", type = Picker.class, answer = "MyPicker",
        constructor = {int.class, long.class},
        explanation = "Randomness limits what a stale or misleading figure can do to one server. Errors count against a server, but "
                + "only for a while, and only as long as enough other servers remain to do its work.",
        visible = @Runs(seeds = 2, length = 1, nodes = 1), submission = @Runs(seeds = 3, length = 1, nodes = 1))
@Stage(id = "two-choices", title = "Two choices", seeds = 2, checks = {"spreads"},
        task = "In `pick`, choose the less loaded of two random servers. A server's load is its reported queue plus your own "
                + "open requests. Keep `open` up to date in all four methods.",
        calls = {"latest.queues().get(s): the queue length that server s last reported",
                "Collections.shuffle(list, random): puts a list in random order"})
@Stage(id = "eject", title = "Eject", seeds = 2, checks = {"avoids"},
        task = "A broken server looks idle. Stop choosing a server after about three errors or timeouts in a row. If that leaves "
                + "no server, choose among all of them.")
@Stage(id = "readmit", title = "Readmit", seeds = 2, checks = {"readmits"},
        task = "Servers get repaired. End each ejection after about half a second. If the server fails again before it has had a "
                + "success, eject it again immediately.",
        calls = {"backAt.put(server, time): remembers when an ejection ends, in ms"})
@Stage(id = "slow-start", title = "Slow start", seeds = 2, checks = {"warms"},
        task = "A returning server is cold. In each `pick`, make it a candidate with a probability that rises from 0, when its "
                + "ejection ends, to 1 about four seconds later.",
        calls = {"random.nextDouble() < p: true with probability p"})
@Stage(id = "panic", title = "Panic", seeds = 2, checks = {"keepsCapacity"},
        task = "When the database fails, ejections overload the remaining servers. Six would be fully busy. If too few "
                + "candidates remain to carry the load, draw your two choices from all servers.")
public final class BalancerExercise implements Exercise {

    private static final int LOST_PERCENT = 3, P99_MS = 400, COLD_RUNS = 5, COLD_REQUESTS = 25, BACK_MS = 6_000, BACK_REQUESTS = 30;
    private static final int REPLAYED_PICKS = 40;

    private static Site run(Trial<Picker> trial, Scenario scenario) {
        trial.illustrate(null);       // if the picker throws, the previous scenario's picture would mislead
        Site site = trial.once(scenario, () -> new Site(scenario, trial.draws(scenario.ordinal()), seed -> trial.make(Site.SERVERS, seed)));
        trial.illustrate(site::picture);
        return site;
    }

    /** Names the server that had most of these requests. */
    private static String worst(Site site, Predicate<Request> test) {
        int server = IntStream.range(0, Site.SERVERS).boxed()
                .max(Comparator.comparingLong(s -> site.count(test.and(r -> r.server() == s)))).orElseThrow();
        return site.count(test.and(r -> r.server() == server)) + " of them on server " + server;
    }

    /** Other seeds give other results, so a learner who passes needs to see by what margin. */
    private static void noteWorst(Trials<Picker> trials, String format, double result) {
        trials.note("Your worst result: " + String.format(Locale.ROOT, format, result) + ".");
    }

    /** Returns the percentage of lost requests, if it meets the target. */
    private static double losesFew(Site site, String situation) {
        Predicate<Request> lost = r -> !r.succeeded();
        if (site.percent(lost) <= LOST_PERCENT) return site.percent(lost);
        throw broken("too-many-requests-lost", "Too many requests were lost.",
                situation + " Of " + site.requests.size() + " requests, " + site.count(lost)
                + " failed or timed out, " + worst(site, lost) + ".")
                .expected("at most " + site.requests.size() * LOST_PERCENT / 100, site.count(lost));
    }

    /** What a balancer picks among idle servers, while another balancer makes this many picks before each of its own. */
    private static List<Integer> picks(Trial<Picker> trial, int others) {
        Picker picker = trial.make(Site.SERVERS, trial.seed()), other = trial.make(Site.SERVERS, trial.seed() + 1);
        var idle = new Loads(0, Collections.nCopies(Site.SERVERS, 0));
        var picks = new ArrayList<Integer>();
        for (int now = 0; now < REPLAYED_PICKS; now++) {
            for (int i = 0; i < others; i++) other.pick(now, idle);
            picks.add(picker.pick(now, idle));
        }
        return picks;
    }

    private static void sharesNothing(Trial<Picker> trial) {
        if (picks(trial, 0).equals(picks(trial, 1))) return;
        throw broken("picker-depends-something-outside-itself", "A picker depends on something outside itself.",
                "Two pickers got the same seed and the same calls, but chose "
                + "different servers. Use no static fields, and draw all random numbers from the seed.");
    }

    @Order(1)
    @Property(kind = Kind.GOAL, points = 2, rules = {
            @Rule(value = "Stale figures do not cause a herd", mutant = "LeastLoaded"),
            @Rule(value = "That is so even though each balancer sees only its own requests", mutant = "LeastLoadedPlusOwn"),
            @Rule(value = "A slow server gets fewer requests", mutant = "IgnoresLoad"),
            @Rule(value = "That is so even if a balancer's own requests are too few to notice it", mutant = "OwnCountOnly"),
            @Rule(value = "Balancers share nothing but the figures", mutant = "SharesItsCount")},
            hints = {
                "If the report names a server, why did pick(…) keep choosing it? Imagine 40 copies of your picker reading the same "
                        + "figures.",
                "Always taking the shortest queue causes a herd, and ignoring the queues swamps a slow server. Combine load with "
                        + "randomness.",
                "Draw two servers with your seeded random. Take the one with the smaller sum of its figure in latest.queues() and your "
                        + "own open requests. Use no static fields."})
    @DisplayName("With 40 balancers and stale figures, at most 3% of the requests are lost, even if one server is slow")
    void spreads(Trials<Picker> trials) {
        var results = new DoubleSummaryStatistics();
        trials.each(trial -> {
            Site stale = run(trial, Scenario.STALE);
            results.accept(losesFew(stale,
                    "The figures were refreshed once a second, and only server " + stale.odd + " was idle at first."));
            Site slow = run(trial, Scenario.SLOW);
            results.accept(losesFew(slow, "Server " + slow.odd + " was ten times as slow as the others."));
            sharesNothing(trial);
        });
        noteWorst(trials, "%.1f%% lost", results.getMax());
    }

    @Order(2)
    @Property(kind = Kind.GOAL, points = 3, rules = {
            @Rule(value = "A server that fails fast is avoided", mutant = "ErrorsAreResponses"),
            @Rule(value = "It is avoided for as long as it fails", mutant = "EjectsOnce"),
            @Rule(value = "A server that never responds is avoided", mutant = "TrustsTheSilent")},
            hints = {
                "A broken server's figure stays at 0. What do your own fields say about it, and does pick(…) use them?",
                "Errors reveal a server that fails fast. Your own open requests reveal a silent one, long before the first timeout.",
                "Add open requests to the load of two random candidates. After about three errors or timeouts in a row, eject a server "
                        + "for a while, and again at each further one."})
    @DisplayName("If one server fails fast or is silent, at most 3% of the requests are lost")
    void avoids(Trials<Picker> trials) {
        var results = new DoubleSummaryStatistics();
        trials.each(trial -> {
            Site failing = run(trial, Scenario.BROKEN);
            results.accept(losesFew(failing, "Server " + failing.odd + " responded to every request with an error."));
            Site silent = run(trial, Scenario.SILENT);
            results.accept(losesFew(silent, "Server " + silent.odd + " never responded, and its load figure stayed at 0."));
        });
        noteWorst(trials, "%.1f%% lost", results.getMax());
    }

    @Order(3)
    @Property(kind = Kind.GOAL, points = 2, rules = {
            @Rule(value = "A repaired server is used again", mutant = "NeverReadmits"),
            @Rule(value = "That is so after errors, which end a request", mutant = "ErrorStaysOpen"),
            @Rule(value = "That is so after timeouts, which end a request too", mutant = "TimeoutStaysOpen")},
            hints = {
                "Work out your fields for the repaired server at 6 s. What still keeps pick(…) from choosing it?",
                "Only a request can show that a server works again, so every penalty must expire. Errors and timeouts end a request "
                        + "too.",
                "Eject a server for about half a second at a time, and end any slow start within about 4 s. Decrease open in all three "
                        + "callbacks, and reset errors on a success."})
    @DisplayName("A server that is repaired at 2 s gets at least 30 requests between 6 s and 8 s")
    void readmits(Trials<Picker> trials) {
        var results = new DoubleSummaryStatistics();
        trials.each(trial -> {
            results.accept(isBack(run(trial, Scenario.BROKEN_THEN_REPAIRED), "responded with errors"));
            results.accept(isBack(run(trial, Scenario.SILENT_THEN_REPAIRED), "was silent"));
        });
        noteWorst(trials, "%.0f requests", results.getMin());
    }

    /** Returns how many requests the repaired server got, if that meets the target. */
    private static long isBack(Site site, String fault) {
        long got = site.count(r -> r.server() == site.odd && r.sent() >= BACK_MS);
        if (got >= BACK_REQUESTS) return got;
        throw broken("repaired-server-hardly-used", "A repaired server is hardly used.",
                "Server " + site.odd + " " + fault + " until 2 s, and was healthy from then on. "
                + "Between 6 s and 8 s it got " + got + " of " + site.count(r -> r.sent() >= BACK_MS) + " requests.")
                .expected("at least " + BACK_REQUESTS, got);
    }

    @Order(4)
    @Property(kind = Kind.GOAL, points = 1, rules = @Rule(value = "A cold server does not get its full share", mutant = "NoSlowStart"),
            hints = {
                "How likely is pick(…) to choose the repaired server just after its ejection ends?",
                "A returning server has an empty queue, so it looks best while it is cold. Slow start raises its share gradually.",
                "Keep the end of the ejection in backAt. From then on, make the server a candidate with a probability that grows from 0 "
                        + "to 1 over about 4 s."})
    @DisplayName("After its errors, a repaired server gets on average at most 25 requests in its first second of work")
    void warms(Trials<Picker> trials) {
        var results = new DoubleSummaryStatistics();
        trials.ifNever("did the repaired server get a request").each(trial -> {
            // In a single run, chance blurs the difference between a short slow start and none.
            var counts = new ArrayList<Long>();
            for (int i = 0; i < COLD_RUNS; i++) {
                var site = new Site(Scenario.COLD, trial.draws(Scenario.values().length + i), seed -> trial.make(Site.SERVERS, seed));
                long got = site.count(r -> r.server() == site.odd && r.sent() >= Scenario.REPAIR_MS);
                if (got == 0) continue;
                counts.add(got);
                trial.illustrate(site::picture);
            }
            if (counts.isEmpty()) return;
            trial.acted();
            double mean = counts.stream().mapToLong(got -> got).average().orElseThrow();
            results.accept(mean);
            if (mean <= COLD_REQUESTS) return;
            throw broken("cold-server-got", "A cold server got too much work.",
                    "In the second that began with its first request after the repair, it got "
                    + "these numbers of requests, one for each run: " + counts + ".")
                    .expected("at most " + COLD_REQUESTS + " on average", Math.round(10 * mean) / 10.0);
        });
        noteWorst(trials, "%.1f requests on average", results.getMax());
    }

    @Order(5)
    @Property(kind = Kind.GOAL, points = 2, rules = {
            @Rule(value = "pick always returns a server", mutant = "GivesUp"),
            @Rule(value = "When all servers fail, the work is still spread", mutant = "KeepsTheLast"),
            @Rule(value = "It is spread when only a few look healthy, too", mutant = "PanicsTooLate")},
            hints = {
                "While the database is down, how many servers does pick(…) still consider? Can they serve 300 requests a second?",
                "When most servers fail, the cause is probably shared. Ejecting them only overloads the rest.",
                "If fewer than about 70% of the servers are usable, consider all of them again. Still take the less loaded of two "
                        + "random candidates."})
    @DisplayName("When the shared database fails, 99% of the requests still get a response within 400 ms")
    void keepsCapacity(Trials<Picker> trials) {
        var results = new DoubleSummaryStatistics();
        trials.each(trial -> {
            Site site = run(trial, Scenario.DATABASE);
            Predicate<Request> late = r -> r.took() > P99_MS;
            results.accept(100 - site.percent(late));
            if (site.percent(late) <= 1) return;
            throw broken("requests-piled-up", "Requests piled up.",
                    "The database failed at 1 s. Server " + site.odd + " alone kept working until 3 s, and "
                    + "then it returned errors too. Of " + site.requests.size() + " requests, " + site.count(late)
                    + " had no response within " + P99_MS + " ms, " + worst(site, late) + ".")
                    .expected("at most " + site.requests.size() / 100, site.count(late));
        });
        noteWorst(trials, "%.1f%% in time", results.getMin());
    }
}
