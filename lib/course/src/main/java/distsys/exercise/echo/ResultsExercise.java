package distsys.exercise.echo;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.echo.Reading;
import distsys.algo.echo.Results;
import distsys.algo.echo.Targets;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Draws;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Say what a table of results says.
 *
 * <p>What a reading must say: the most serious thing that a table shows.
 */
@Asks(id = "02-results", title = "02 · reading results", type = Reading.class, answer = "MyReading",
        explanation = "Lost, stale and never read are three things. A lost value was known, and is gone. A stale one arrived late, which "
                + "costs only latency. If a value was never read, you cannot tell. And a table in which no value became stable has shown "
                + "nothing, good or bad.",
        visible = @Runs(seeds = 80, length = 4, nodes = 1), submission = @Runs(seeds = 600, length = 8, nodes = 1))
public final class ResultsExercise implements Exercise {

    private static final Set<String> WORDS = Set.of("lost", "unknown", "availability", "messages", "latency", "nothing");

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "A stale value is not lost", mutant = "StaleIsLost"),
            @Rule(value = "A value that was never read is not lost", mutant = "NeverReadIsLost"),
            @Rule(value = "A lost value is the most serious failure", mutant = "UnknownFirst")},
            hints = {
                "Find the number of lost values in this table. Which of your branches returns first?",
                "A lost value outranks every other failure. Values that are stale or were never read are not lost.",
                "Make results.lost() your first test, and return \"lost\" exactly when it is above zero."})
    @DisplayName("It says \"lost\" if and only if a value was lost")
    void lost(Trials<Reading> trials) {
        judge(trials, "lost");
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "If no value became stable, nothing was shown", mutant = "NothingIsWell"),
            @Rule(value = "A stale value became stable late, but it did", mutant = "StaleIsUnknown"),
            @Rule(value = "Nothing shown is more serious than low availability", mutant = "AvailabilityFirst"),
            @Rule(value = "A test without any request has shown nothing", mutant = "EmptyIsWell")},
            hints = {
                "Look at lost and stable in this table. Which of your branches returns first?",
                "If no value became stable, the test has shown nothing. Only a lost value is more serious.",
                "Right after the test for lost values, return \"unknown\" exactly when results.stable() is zero."})
    @DisplayName("It says \"unknown\" if and only if nothing was lost and nothing became stable")
    void unknown(Trials<Reading> trials) {
        judge(trials, "unknown");
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "All requests count, including those of unknown fate", mutant = "WithoutInfo"),
            @Rule(value = "A request of unknown fate has not succeeded", mutant = "InfoIsOk"),
            @Rule(value = "The fraction is compared exactly", mutant = "Rounds"),
            @Rule(value = "Requests that failed count as well", mutant = "WithoutFail"),
            @Rule(value = "Just as many as the target are enough", mutant = "JustEnough"),
            @Rule(value = "One request too few is too few, however many there are", mutant = "Tolerant"),
            @Rule(value = "Low availability is more serious than many messages", mutant = "MessagesFirst")},
            hints = {
                "Work out by hand what share of all requests succeeded. Is anything more serious wrong?",
                "All requests count: ok, fail and info. Only ok is a success, and exactly meeting the target is enough.",
                "After \"lost\" and \"unknown\", divide ok by the sum of the three as a double, without rounding. Test whether that is "
                        + "below asked.okFraction()."})
    @DisplayName("It says \"availability\" if and only if nothing more serious is wrong and too few of all requests succeeded")
    void availability(Trials<Reading> trials) {
        judge(trials, "availability");
    }

    @Order(4)
    @Property(kind = Kind.BUDGET, points = 1, rules = {
            @Rule(value = "The messages per request must be below the target", mutant = "JustAsMany"),
            @Rule(value = "The messages per request are compared with their fraction", mutant = "WholeMessages"),
            @Rule(value = "A number just below the target is below it", mutant = "TwoDecimals"),
            @Rule(value = "Too many messages are more serious than latency", mutant = "LatencyFirst")},
            hints = {
                "Compare messagesPerOp in the table and in the targets. Is anything more serious wrong?",
                "The number must be strictly below its target. This failure ranks after availability and before latency.",
                "As your fourth test, compare the two messagesPerOp() values with >=, without rounding."})
    @DisplayName("It says \"messages\" if and only if nothing more serious is wrong and the messages per request are not below the target")
    void messages(Trials<Reading> trials) {
        judge(trials, "messages");
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "The slowest value counts as well as the median", mutant = "MedianOnly"),
            @Rule(value = "The median counts as well as the slowest value", mutant = "SlowestOnly"),
            @Rule(value = "Both must be below their targets", mutant = "JustAsSlow"),
            @Rule(value = "A target of zero is a target like any other", mutant = "ZeroIsNoTarget"),
            @Rule(value = "If all is well, it returns \"nothing\"", mutant = "SaysOk")},
            hints = {
                "Compare both the median and the slowest time with their targets. Is anything more serious wrong?",
                "Both must be strictly below their targets. Latency counts only if all other tests pass.",
                "Last of all, return \"latency\" if medianMillis() or slowestMillis() reaches its target, and otherwise \"nothing\"."})
    @DisplayName("If nothing else is wrong, it says \"latency\" if the median or the slowest is not below its target, else \"nothing\"")
    void latency(Trials<Reading> trials) {
        judge(trials, "latency");
    }

    private static void judge(Trials<Reading> trials, String word) {
        trials.each(trial -> {
            Draws draws = trial.draws(1), fine = trial.draws(2);
            for (int i = 0; i < 2 * trial.length(); i++) {
                boolean whole = i < trial.length();
                Targets asked = whole ? asked(draws, 1, 0.99, 0.95, 0.9, 0.5) : asked(fine, 0.999, 0.995, 0.975, 0.625);
                Results results = drawn(whole ? draws : fine, asked);
                if (isClear(results, asked)) judge(trial, trial.make(), word, results, asked);
            }
            // One object reads them all, as it would in a night of tests.
            Reading reading = trial.make();
            for (int i = 0; i < trial.length(); i++) {
                var table = ExtremeTable.drawn(trial.draws(3 + i));
                if (isClear(table.results(), table.asked())) judge(trial, reading, word, table.results(), table.asked());
            }
        });
    }

    private static void judge(Trial<Reading> trial, Reading reading, String word, Results results, Targets asked) {
        String truth = truth(results, asked), said = reading.failed(results, asked);
        trial.saw(truth);
        // No property is about "nothing", so the last one also sees to it that no other word stands in for it.
        if (word.equals("latency") && truth.equals("nothing") && !WORDS.contains(String.valueOf(said))) {
            throw broken("none-six-words", "That is none of the six words.",
                    "All is well in " + results + ", with the targets " + asked + ".")
                    .expected("\"nothing\"", said == null ? "null" : "\"" + said + "\"")
                    .becauseOfCall(trial.lastCall(), new TableFacts(results, asked).comparing(truth, said));
        }
        if (word.equals(truth) == word.equals(said)) return;
        throw broken("not-what-table-says", "That is not what the table says.",
                results + ", and the targets are " + asked + ".").expected(truth, said)
                .becauseOfCall(trial.lastCall(), new TableFacts(results, asked).comparing(truth, said));
    }

    private static Targets asked(Draws draws, double... shares) {
        int median = 400 + draws.nextInt(7) * 100;
        double messages = 20 + draws.nextInt(21) / 2.0;
        return new Targets(shares[draws.nextInt(shares.length)], messages, median, median + (1 + draws.nextInt(12)) * 100);
    }

    /** Numbers near the targets, on both sides and on them: a table a week has more of those than chance would give. */
    private static Results drawn(Draws draws, Targets asked) {
        int all = 100 * (1 + draws.nextInt(20)), allowed = near(draws, (int) Math.round(all * (1 - asked.okFraction())));
        int missing = Math.clamp(draws.chance(0.6) ? 0 : allowed, 0, all), info = draws.nextInt(missing + 1);
        int stable = draws.nextInt(6) == 0 ? 0 : 1 + draws.nextInt(all);
        return new Results(all - missing, missing - info, info, stable, stable == 0 ? 0 : draws.nextInt(stable + 1), draws.nextInt(6) == 0
                ? 1 + draws.nextInt(9) : 0,
                draws.nextInt(4), asked.messagesPerOp() + (draws.chance(0.6) ? -(1 + draws.nextInt(9)) / 4.0 : draws.nextInt(3) / 4.0),
                asked.medianMillis() + (draws.chance(0.7) ? -1 - draws.nextInt(200) : draws.nextInt(2)), asked.slowestMillis()
                        + (draws.chance(0.7) ? -1 - draws.nextInt(50) : draws.nextInt(2)));
    }

    private static int near(Draws draws, int value) {
        return value - 1 + draws.nextInt(3);
    }

    /** Whether the fraction is on one side of its target however it is computed: that 0.9 is no exact double is no matter here. */
    private static boolean isClear(Results r, Targets asked) {
        int all = r.ok() + r.fail() + r.info();
        double target = asked.okFraction();
        boolean below = (double) r.ok() / all < target;
        return below == r.ok() < target * all && below == 100.0 * r.ok() / all < 100 * target
                && below == (double) (all - r.ok()) / all > 1 - target;
    }

    private static String truth(Results r, Targets asked) {
        if (r.lost() > 0) return "lost";
        if (r.stable() == 0) return "unknown";
        if ((double) r.ok() / (r.ok() + r.fail() + r.info()) < asked.okFraction()) return "availability";
        if (r.messagesPerOp() >= asked.messagesPerOp()) return "messages";
        return r.medianMillis() >= asked.medianMillis() || r.slowestMillis() >= asked.slowestMillis() ? "latency" : "nothing";
    }
}
