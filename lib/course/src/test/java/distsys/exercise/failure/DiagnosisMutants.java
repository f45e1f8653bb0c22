package distsys.exercise.failure;

import distsys.algo.failure.Answer;
import distsys.algo.failure.Diagnosis;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import java.util.List;

/** Wrong diagnoses. */
@Mutants(value = "14-diagnosis", shows = {
        "none", "crash", "omission", "timing", "byzantine", "an answer that overtook another", "an answer just in time"})
final class DiagnosisMutants {

    private DiagnosisMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    abstract static class Base implements Diagnosis {
        boolean wrong(List<Answer> answers) {
            return answers.stream().anyMatch(a -> !a.right());
        }

        boolean late(List<Answer> answers, int bound) {
            return answers.stream().anyMatch(a -> a.millis() > bound);
        }

        boolean gap(List<Answer> answers) {
            return answers.size() < last(answers);
        }

        int last(List<Answer> answers) {
            return answers.stream().mapToInt(Answer::question).max().orElse(0);
        }

        @Override public String of(int questions, int bound, List<Answer> answers) {
            if (wrong(answers)) return "byzantine";
            if (late(answers, bound)) return "timing";
            if (gap(answers)) return "omission";
            return last(answers) < questions ? "crash" : "none";
        }
    }

    @Mutant(value = "does not look at what the answers say", fails = "byzantine", hints = {
            "Read the answers again. Which one would a process without failures not have given?",
            "If right() is false for any answer, the failure is Byzantine. Look at that first."})
    static final class Trusting extends Base {
        @Override boolean wrong(List<Answer> answers) {
            return false;
        }
    }

    @Mutant(value = "calls every failure byzantine", fails = "byzantine", hints = {
            "Every answer that arrived is right. Does it take a liar to explain the rest?",
            "The smallest class counts. Say \"byzantine\" only if right() is false for some answer."})
    static final class Paranoid extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            return super.of(questions, bound, answers).equals("none") ? "none" : "byzantine";
        }
    }

    @Mutant(value = "lets the weaker symptom decide: late comes before wrong", fails = "byzantine", hints = {
            "Some answers are late, and one is wrong. Can a process that is only slow give a wrong answer?",
            "Check all answers for wrong ones first, then all for late ones."})
    static final class LateFirst extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            return late(answers, bound) ? "timing" : super.of(questions, bound, answers);
        }
    }

    @Mutant(value = "lets the first symptom in the list decide", fails = "byzantine", hints = {
            "Some answers are late, and one is wrong. Can a process that is only slow give a wrong answer?",
            "Check all answers for wrong ones first, then all for late ones."})
    static final class FirstSymptom extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            for (Answer a : answers) {
                if (!a.right()) return "byzantine";
                if (a.millis() > bound) return "timing";
            }
            return super.of(questions, bound, answers);
        }
    }

    @Mutant(value = "does not look at what a late answer says", fails = "byzantine", hints = {
            "Some answers are late, and one is wrong. Can a process that is only slow give a wrong answer?",
            "Check all answers for wrong ones first, then all for late ones."})
    static final class LateHidesWrong extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            if (wrong(answers.stream().filter(a -> a.millis() <= bound).toList())) return "byzantine";
            return late(answers, bound) ? "timing" : super.of(questions, bound, answers);
        }
    }

    @Mutant(value = "takes a late answer for none", fails = "timing", hints = {
            "One answer took longer than the bound. Is it missing?",
            "A late answer did arrive, so a crash or an omission does not explain it: that is a timing failure."})
    static final class LateIsMissing extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            return super.of(questions, bound, answers.stream().filter(a -> a.millis() <= bound).toList());
        }
    }

    @Mutant(value = "calls late what takes more than 50 ms, whatever the bound is", fails = "timing", hints = {
            "Which bound holds on this run? Which one did you compare with?",
            "Compare millis() with boundMillis, which can differ from run to run."})
    static final class OneBound extends Base {
        @Override boolean late(List<Answer> answers, int bound) {
            return super.late(answers, 50);
        }
    }

    @Mutant(value = "calls an answer late that comes after exactly the bound", fails = "timing", hints = {
            "Look at the slowest answer and at the bound. By how much is it too late?",
            "The process may take boundMillis. Only millis() > boundMillis is late."})
    static final class JustTooLate extends Base {
        @Override boolean late(List<Answer> answers, int bound) {
            return super.late(answers, bound - 1);
        }
    }

    @Mutant(value = "takes the last answer for that to the last question", fails = "crash", hints = {
            "The last answer to arrive belongs to which question? Did a later question get its answer earlier?",
            "Answers can overtake each other. Take the largest question() of all answers, not that of the last one in the list."})
    static final class InOrder extends Base {
        @Override int last(List<Answer> answers) {
            return answers.isEmpty() ? 0 : answers.getLast().question();
        }
    }

    @Mutant(value = "has no clock", fails = "timing", hints = {
            "All answers are right. How long did each of them take, and how long may it take?",
            "If any answer has more than boundMillis, and none is wrong, it is a timing failure."})
    static final class Patient extends Base {
        @Override boolean late(List<Answer> answers, int bound) {
            return false;
        }
    }

    @Mutant(value = "lets missing answers decide before late ones", fails = "timing", hints = {
            "Answers are missing here, and another one is late. Which class explains both?",
            "A missing answer can be taken for an infinitely late one, but a late one is not missing. So look for late answers "
                    + "before you look for missing ones."})
    static final class MissingFirst extends Base {
        @Override boolean late(List<Answer> answers, int bound) {
            return !gap(answers) && super.late(answers, bound);
        }
    }

    @Mutant(value = "treats silence as proof of a crash, and hears nothing after it", fails = "omission", hints = {
            "An answer is missing, and then the process answered again. Has it crashed?",
            "After a crash nothing more arrives. If any later question was answered, it is an omission."})
    static final class SilenceIsDeath extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            String said = super.of(questions, bound, answers);
            return said.equals("omission") ? "crash" : said;
        }
    }

    @Mutant(value = "calls a crash an omission, which it is, but not the smallest class", fails = "crash", hints = {
            "The process answered everything up to some question, and nothing after it. Which is the smallest class that explains "
                    + "that?",
            "If no question after the first missing one was answered, it is a crash: the smallest class but for \"none\"."})
    static final class Vague extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            String said = super.of(questions, bound, answers);
            return said.equals("crash") ? "omission" : said;
        }
    }

    @Mutant(value = "finds no failure in a process that never answered", fails = "crash", hints = {
            "How many questions were asked, and how many were answered?",
            "A process can be silent from the first question on. Then the list is empty, and it is a crash."})
    static final class NoAnswersNoFailure extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            return answers.isEmpty() ? "none" : super.of(questions, bound, answers);
        }
    }

    @Mutant(value = "does not see that the last questions were not answered", fails = "crash", hints = {
            "How many questions were asked? What became of the last ones?",
            "Compare the last question that was answered with questions, the number of all that were asked."})
    static final class LooksBetween extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            return super.of(last(answers), bound, answers);
        }
    }

    @Mutant(value = "has its own word for no failure", fails = "crash", hints = {
            "Compare what your method returned with the five words in the text.",
            "Without a failure, return \"none\"."})
    static final class OwnWord extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            return super.of(questions, bound, answers).replace("none", "ok");
        }
    }

    @Mutant(value = "compares two Integers with ==", fails = "crash", hints = {
            "How many questions were asked, and how many were answered? How does your method compare the two?",
            "Above 127, equal Integers are different objects. Compare ints, or use equals(…)."})
    static final class Boxed extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            String word = super.of(questions, bound, answers);
            Integer asked = questions, answered = answers.size();
            return word.equals("none") && asked != answered ? "crash" : word;
        }
    }

    @Mutant(value = "compares two Integers with != to find a gap", fails = "crash", hints = {
            "How many answers arrived, and which is the last question that has one? How does your method compare such numbers?",
            "Above 127, equal Integers are different objects. Compare ints, or use equals(…)."})
    static final class BoxedGap extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            String word = super.of(questions, bound, answers);
            Integer last = last(answers), answered = answers.size();
            return word.equals("crash") && last != answered ? "omission" : word;
        }
    }

    @Mutant(value = "marks the answered questions in the bits of a long", fails = "omission", hints = {
            "Which questions have no answer, and which later ones have one? Does your method see all of them?",
            "There can be any number of questions, and a long has 64 bits. Use a set, or count."})
    static final class Bits extends Base {
        @Override boolean gap(List<Answer> answers) {
            long bits = 0;
            for (Answer a : answers) bits |= 1L << a.question() - 1;
            return (bits & bits + 1) != 0;
        }
    }

    @Mutant(value = "looks for a wrong answer only among the last thousand", fails = "byzantine", hints = {
            "How many answers are there, and which of them is wrong?",
            "Look at every answer, however many there are."})
    static final class LastThousand extends Base {
        @Override boolean wrong(List<Answer> answers) {
            return super.wrong(answers.subList(Math.max(0, answers.size() - 1_000), answers.size()));
        }
    }

    @Mutant(value = "takes an answer that is a minute late for a missing one", fails = "timing", hints = {
            "One answer took very long, but it did arrive. Is it missing?",
            "An answer after more than boundMillis is a timing failure, however late it is."})
    static final class TooLateToCount extends Base {
        @Override public String of(int questions, int bound, List<Answer> answers) {
            return super.of(questions, bound, answers.stream().filter(a -> a.millis() - bound < 60_000).toList());
        }
    }
}
