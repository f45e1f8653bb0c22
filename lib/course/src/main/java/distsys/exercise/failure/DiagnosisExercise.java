package distsys.exercise.failure;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.failure.Answer;
import distsys.algo.failure.Diagnosis;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.trace.Plural;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Tell from its answers how a process fails.
 *
 * <p>What a diagnosis must say: the smallest class that explains all of what was seen.
 */
@Asks(id = "14-diagnosis", title = "14 · the diagnosis", type = Diagnosis.class, answer = "MyDiagnosis",
        explanation = "The classes are nested, so one strong symptom decides: a single wrong answer makes the failure Byzantine, however "
                + "many answers are missing. And a crash is always a guess: if the next answer does arrive, it was an omission.",
        visible = @Runs(seeds = 60, length = 6, nodes = 2), submission = @Runs(seeds = 300, length = 12, nodes = 2))
public final class DiagnosisExercise implements Exercise {

    private static final String OTHER = "anything else";
    /** A report lists so many answers; of more, only those that stand out. */
    private static final int LISTED = 20;

    /** An answer may search all the answers for each of a thousand questions. */
    @Override public long steps(Scope scope) {
        return 3 * Exercise.super.steps(scope);
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A wrong answer is a Byzantine failure, whatever else is late or missing", mutant = "LateFirst"),
            @Rule(value = "That also holds if the wrong answer itself is late", mutant = "LateHidesWrong"),
            @Rule(value = "That holds however many answers there are", mutant = "LastThousand"),
            @Rule(value = "Nothing but a wrong answer is one", mutant = "Paranoid")},
            hints = {
                "Is any answer in the report marked as wrong? Which of your branches returns first?",
                "One wrong answer makes the failure Byzantine, whatever else happened. Nothing else does.",
                "Go through all answers before you decide. Return \"byzantine\" first, if right() is false for one of them."})
    @DisplayName("It says \"byzantine\" if and only if some answer is wrong")
    void byzantine(Trials<Diagnosis> trials) {
        judge(trials, "byzantine");
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A right answer after more than boundMillis is a timing failure, whatever is missing", mutant = "MissingFirst"),
            @Rule(value = "An answer after exactly boundMillis is in time", mutant = "JustTooLate"),
            @Rule(value = "The bound is the one that is passed", mutant = "OneBound"),
            @Rule(value = "An answer is late, not missing, however long it takes", mutant = "TooLateToCount")},
            hints = {
                "Compare each answer's time with the bound. Is any answer also wrong?",
                "A late answer outranks missing ones, but not a wrong one. An answer exactly at the bound is in time.",
                "Once you know that no answer is wrong, return \"timing\" if any millis() is greater than boundMillis."})
    @DisplayName("It says \"timing\" if and only if all answers are right and some are late")
    void timing(Trials<Diagnosis> trials) {
        judge(trials, "timing");
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules =
            @Rule(value = "A missing answer before one that arrived is an omission", mutant = "SilenceIsDeath"),
            hints = {
                "List the questions without an answer. Was a later question answered?",
                "A process that answers a later question has not crashed. Wrong and late answers outrank missing ones.",
                "After ruling out wrong and late answers, find the highest question() answered. It is an omission if there are fewer "
                        + "answers than that."})
    @DisplayName("It says \"omission\" if and only if an answer is missing, one to a later question is not, and all are right and in time")
    void omission(Trials<Diagnosis> trials) {
        judge(trials, "omission");
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "Answers that are missing from some question on, up to the last one, are a crash", mutant = "LooksBetween"),
            @Rule(value = "If nothing is missing or wrong, the word is \"none\"", mutant = "OwnWord"),
            @Rule(value = "Answers can overtake each other", mutant = "InOrder"),
            @Rule(value = "It is a crash however many answers came before it", mutant = "BoxedGap")},
            hints = {
                "Sort the answers by question. Are any missing, and only at the end?",
                "A crash means right, timely answers up to some question, and none after it. Answers can arrive in any order.",
                "Rule out the other three failures first. Return \"crash\" if the highest question answered (0 if none) is below "
                        + "questions, and otherwise \"none\"."})
    @DisplayName("It says \"crash\" if and only if the answers are missing from some question on, and nothing else is wrong")
    void crash(Trials<Diagnosis> trials) {
        judge(trials, "crash");
    }

    private static void judge(Trials<Diagnosis> trials, String word) {
        trials.andOnce(trial -> everyCase(trial, word)).each(trial -> {
            var seen = Examination.of(trial);
            String truth = seen.truth();
            trial.saw(truth);
            if (seen.overtaken()) trial.saw("an answer that overtook another");
            if (seen.isJustInTime()) trial.saw("an answer just in time");
            String said = trial.make().of(seen.questions(), seen.bound(), seen.answers());
            // No property is about "none", so the last one sees to it that this word, too, is the right one.
            if (word.equals("crash") && truth.equals("none") && named(said).equals(OTHER)) {
                throw broken("none-five-words", "That is none of the five words.", "Every question was answered correctly and in time.")
                        .expected(truth, said).in(seen.trace());
            }
            if (word.equals(truth) == word.equals(said)) return;
            throw broken("wrong-diagnosis",
                    "The answers show " + named(truth) + ", not " + named(said) + ".", Plural.of(seen.questions(), "question")
                    + ", bound " + seen.bound() + " ms. " + told(seen.questions(), seen.bound(), seen.answers()) + ".")
                    .expected(truth, said).in(seen.trace());
        });
    }

    private static void everyCase(Trial<Diagnosis> trial, String word) {
        for (Cases.Case one : Cases.all()) {
            String truth = Examination.truth(one.questions(), one.bound(), one.answers());
            String said = trial.make().of(one.questions(), one.bound(), one.answers());
            boolean isNoWord = word.equals("crash") && truth.equals("none") && named(said).equals(OTHER);
            if (!isNoWord && word.equals(truth) == word.equals(said)) continue;
            throw broken("wrong-diagnosis",
                    "The answers show " + named(truth) + ", not " + named(said) + ".", Plural.of(one.questions(), "question")
                    + ", bound " + one.bound() + " ms. " + told(one.questions(), one.bound(), one.answers()) + ".").expected(truth, said);
        }
    }

    private static String named(String diagnosis) {
        return switch (diagnosis) {
            case "none" -> "no failure";
            case "crash" -> "a crash";
            case "omission" -> "an omission";
            case "timing" -> "a timing failure";
            case "byzantine" -> "a Byzantine failure";
            case null, default -> OTHER;
        };
    }

    private static String told(int questions, int bound, List<Answer> answers) {
        if (answers.size() <= LISTED) return "Answers in the order of arrival: " + listed(answers.stream());
        var answered = answers.stream().map(Answer::question).collect(Collectors.toSet());
        var missing = IntStream.rangeClosed(1, questions).filter(q -> !answered.contains(q)).boxed().toList();
        return "Questions without an answer: " + (missing.isEmpty() ? "none" : missing) + ". Late or wrong answers: "
                + listed(answers.stream().filter(a -> !a.right() || a.millis() > bound));
    }

    private static String listed(Stream<Answer> answers) {
        String text = answers.map(DiagnosisExercise::told).collect(Collectors.joining(", "));
        return text.isEmpty() ? "none" : text;
    }

    private static String told(Answer a) {
        return "to question " + a.question() + " after " + a.millis() + " ms" + (a.right() ? "" : " (wrong)");
    }
}
