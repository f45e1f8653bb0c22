package distsys.exercise.store;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.store.Classifier;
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
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** Sort a store into PACELC's quadrants by what its clients saw. */
@Asks(id = "52-pacelc", title = "52 · which quadrant?", type = Classifier.class, answer = "MyClassifier",
        explanation = "The two halves look at different times, and only the first one counts requests without a response. If you look at "
                + "responses alone, every store is available.",
        visible = @Runs(seeds = 60, length = 12, nodes = 1), submission = @Runs(seeds = 600, length = 40, nodes = 1))
@Stage(id = "partition", title = "During the partition", checks = {"exampleCut", "cut", "rareCuts", "endOfCut"}, seeds = 30,
        task = "Start the label with `PC` if a request sent during the partition was never answered, and otherwise with `PA`. "
                + "For now, end it with `/EL`.",
        calls = {
                "request.at(): when it was sent; the partition lasts from cut, inclusive, to healed, exclusive",
                "request.took(): how long the response took, or null if none came",
                "duration.toNanos(): a Duration as a long"},
        rules = {
            @Rule(value = "An unanswered request during the partition means PC", mutant = "AnswersOnly"),
            @Rule(value = "One is enough", mutant = "ThreeNines"),
            @Rule(value = "The partition includes the moment of the cut", mutant = "AfterTheCut"),
            @Rule(value = "It excludes the moment of healing", mutant = "IncludesHealed"),
            @Rule(value = "Requests sent outside it do not count", mutant = "AlwaysCut"),
            @Rule(value = "Otherwise the label starts with PA", mutant = "NeedsARequest"),
            @Rule(value = "The label has both halves", mutant = "FirstHalfOnly")})
@Stage(id = "latency", title = "The latency", checks = {"exampleCalm", "calm", "startOfCalm"}, seeds = 30,
        task = "End the label with `/EL` if the answered requests that were sent outside the partition took less than `far` on average, "
                + "and otherwise with `/EC`. Don't round to milliseconds.",
        calls = "far: the shortest round trip to another region",
        rules = {
            @Rule(value = "The average decides", mutant = "Median"),
            @Rule(value = "Only answered requests count", mutant = "DividesByAll"),
            @Rule(value = "Only those sent outside the partition count", mutant = "AllTimes"),
            @Rule(value = "That includes those sent after it", mutant = "BeforeOnly"),
            @Rule(value = "It includes one sent at the moment of healing", mutant = "SkipsHealed"),
            @Rule(value = "EL needs an average of less than far", mutant = "AtMost"),
            @Rule(value = "Times are not rounded to milliseconds", mutant = "WholeMillis")})
public final class ClassifierExercise implements Exercise {

    private static final Set<String> QUADRANTS = Set.of("PA/EL", "PA/EC", "PC/EL", "PC/EC");

    /** Judges one half of the label. */
    private interface Half {
        void check(Trial<Classifier> trial, Classifier sorter, Watched it);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "PA if every request that was sent during the cut was answered: one without a response is enough for PC",
                    mutant = "Most"),
            @Rule(value = "That is so even if it is one in a thousand", mutant = "ThreeNines"),
            @Rule(value = "A request that was sent before the cut, and whose response the cut swallowed, does not count",
                    mutant = "AlwaysCut"),
            @Rule(value = "A request that was sent at the very moment of the cut was sent during it", mutant = "AfterTheCut"),
            @Rule(value = "If no request was sent during the cut, none went unanswered", mutant = "NeedsARequest"),
            @Rule(value = "The cut lasts from cut to healed", mutant = "KnowsTheCut")},
            hints = {
                "List the requests that were sent during the cut. Does any of them lack a response, and what does letters(…) return?",
                "One unanswered request that was sent during the cut makes a store PC. Otherwise it is PA, even if there were no "
                        + "requests.",
                "Look for a request whose took() is null and whose at() is at or after cut, and before healed. Use only local "
                        + "variables, and return both halves, as in PC/EL."})
    @DisplayName("PA if every request that was sent during the cut was answered, else PC")
    void cut(Trials<Classifier> trials) {
        trials.andOnce(trial -> edges(trial, ClassifierExercise::firstHalf)).each(trial -> {
            var it = Watched.of(trial, 1);
            trial.saw(it.isAvailable() ? "an available store" : "a store that leaves requests open");
            firstHalf(trial, trial.make(), it);
            firstHalf(trial, trial.make(), CloseCalls.of(trial, 3));
        });
    }

    private static void firstHalf(Trial<Classifier> trial, Classifier sorter, Watched it) {
        String letters = letters(sorter, it), expected = it.isAvailable() ? "PA" : "PC";
        if (letters.startsWith(expected)) return;
        throw broken("first-half-pa", "The first half, PA or PC, is wrong.", "The cable was cut from " + it.text(it.cut()) + " to "
                + it.text(it.healed()) + ". Requests sent during the cut:" + it.lines(true))
                .expected(expected, letters.substring(0, 2)).becauseOfCall(trial.lastCall(), it.availability());
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "EL if the responses took less than far on average, however different they are", mutant = "First"),
            @Rule(value = "Each response counts the same, whichever client got it", mutant = "MeanOfClients"),
            @Rule(value = "A response counts however long it took", mutant = "DropsSlow"),
            @Rule(value = "Only requests that were sent outside the cut count", mutant = "AllTimes"),
            @Rule(value = "A request without a response has no time to count", mutant = "DividesByAll"),
            @Rule(value = "An average of exactly far is not less than far", mutant = "AtMost")},
            hints = {
                "Work out the mean of the response times in the report. Which requests does your code add up, and what does it divide "
                        + "by?",
                "Only answered requests that were sent outside the cut count, all equally. EL needs a mean strictly below far.",
                "Skip requests with a null took(), or sent from cut until just before healed. Sum the rest in nanoseconds, in a local "
                        + "long. The result ends in /EL if the sum is below their count times far, else in /EC."})
    @DisplayName("EL if the responses to all other requests took less than a round trip to another region on average, else EC")
    void calm(Trials<Classifier> trials) {
        trials.andOnce(trial -> edges(trial, ClassifierExercise::secondHalf)).each(trial -> {
            var it = Watched.of(trial, 2);
            trial.saw(it.isQuick() ? "a quick store" : "a slow store");
            secondHalf(trial, trial.make(), it);
            secondHalf(trial, trial.make(), CloseCalls.of(trial, 4));
        });
    }

    private static void secondHalf(Trial<Classifier> trial, Classifier sorter, Watched it) {
        String letters = letters(sorter, it), expected = it.isQuick() ? "EL" : "EC";
        if (letters.endsWith(expected)) return;
        throw broken("second-half-el", "The second half, EL or EC, is wrong.",
                "A round trip to another region takes at least " + it.text(it.far())
                + ". The cable was cut from " + it.text(it.cut()) + " to " + it.text(it.healed())
                + ". The responses to other requests took " + it.text(it.mean()) + " on average:" + it.lines(false))
                .expected(expected, letters.substring(3)).becauseOfCall(trial.lastCall(), it.latency());
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the requests between the two upright lines. Does any lack a response, and what does `letters` return?",
            "One unanswered request that was sent during the partition makes a store PC. Otherwise it is PA.",
            "Look for a request whose `took()` is null and whose `at()` is at or after `cut`, and before `healed`. Return both halves, "
                    + "as in PC/EL."})
    @DisplayName("A store that leaves two requests unanswered during the partition is PC")
    void exampleCut(Trials<Classifier> trials) {
        trials.each(trial -> example(trial, ClassifierExercise::firstHalf, "PC: two requests got no response"));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Look at the requests outside the two upright lines. Is their average below `far`, and what does `letters` return?",
            "Only answered requests that were sent outside the partition count, all equally. EL needs an average below `far`.",
            "Sum their `took()` in nanoseconds. End with /EL if the sum is below their count times `far`, and otherwise with /EC."})
    @DisplayName("A store whose responses take longer than far on average is EC")
    void exampleCalm(Trials<Classifier> trials) {
        trials.each(trial -> example(trial, ClassifierExercise::secondHalf, "EC: the average is above far"));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Which request decides the result, if any? Does `letters` keep anything from an earlier call?",
            "One unanswered request that was sent during the partition is enough, however many others were answered.",
            "Compare `at()` with `cut` and `healed` without rounding, look at every request, and use only local variables."})
    @DisplayName("A single request can decide, and earlier calls don't matter")
    void rareCuts(Trials<Classifier> trials) {
        // A stage skips andOnce, and these cases are too large to repeat for every seed.
        trials.each(trial -> {
            if (trial.seed() == 1) edges(trial, ClassifierExercise::firstHalf);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "When was the unanswered request sent? Compare that with `healed`.",
            "The partition lasts until `healed`, exclusive: at that moment it is already over.",
            "A request counts only if its `at()` is strictly before `healed`: use `<`, not `<=`."})
    @DisplayName("A request sent exactly at healed is outside the partition")
    void endOfCut(Trials<Classifier> trials) {
        trials.each(trial -> atHealing(trial, ClassifierExercise::firstHalf, null));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "When was the slowest request sent? Is it in your average?",
            "The partition lasts until `healed`, exclusive: at that moment it is already over.",
            "Include the requests whose `at()` equals `healed`: use `>=`, not `>`."})
    @DisplayName("A request sent exactly at healed counts toward the average")
    void startOfCalm(Trials<Classifier> trials) {
        trials.each(trial -> atHealing(trial, ClassifierExercise::secondHalf, Duration.ofMillis(700)));
    }

    private static void atHealing(Trial<Classifier> trial, Half half, Duration took) {
        Watched it = Watched.atHealing(took);
        trial.illustrate(() -> it.picture("One request is sent just as the partition heals"));
        half.check(trial, trial.make(), it);
    }

    private static void example(Trial<Classifier> trial, Half half, String finding) {
        Watched it = Watched.example();
        trial.illustrate(() -> it.picture("The requests that your classifier must judge"));
        half.check(trial, trial.make(), it);
        trial.illustrate(() -> it.picture("Your classifier says " + finding));
    }

    private static void edges(Trial<Classifier> trial, Half half) {
        for (Watched it : Watched.edges()) half.check(trial, trial.make(), it);
        for (Watched it : CloseCalls.rare(trial)) half.check(trial, trial.make(), it);
        Classifier used = trial.make();
        try {
            for (Watched it : Watched.edges().reversed()) half.check(trial, used, it);
        } catch (Violation wrong) {
            throw broken("result-depends-earlier-call", "The result depends on an earlier call.",
                    "Your classifier was right about this store when it was new, and "
                    + "wrong after it had been asked about others. " + wrong.detail()).expected(wrong.expected(), wrong.got())
                    .becauseOfCall(trial.lastCall(), "A new classifier gave the right result for these arguments.");
        }
    }

    private static String letters(Classifier sorter, Watched it) {
        String letters = sorter.letters(it.all(), it.cut(), it.healed(), it.far());
        if (letters != null && QUADRANTS.contains(letters)) return letters;
        throw broken("no-quadrant", "That is no quadrant.",
                "letters(…) returned " + (letters == null ? "null" : "\"" + letters + "\"") + ".")
                .expected("PA/EL, PA/EC, PC/EL or PC/EC", letters);
    }
}
