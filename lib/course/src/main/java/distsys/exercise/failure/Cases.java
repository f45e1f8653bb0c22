package distsys.exercise.failure;

import distsys.algo.failure.Answer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Made-up examinations: random faults seldom hit the same answer, or only the first one, or miss the bound by a millisecond. */
final class Cases {

    /** @param answers in the order of arrival */
    record Case(int questions, int bound, List<Answer> answers) {}

    private enum Fate { MISSING, JUST_IN_TIME, JUST_TOO_LATE, WRONG, LATE_AND_WRONG, IMMEDIATE, HOURS_LATE }

    /** In milliseconds. With the last one, which a short cannot hold, an answer is in time even if all the others overtake it. */
    private static final List<Integer> BOUNDS = List.of(80, 1, 250, 200_001);
    /** More questions than a window of 1,024 holds. */
    private static final int FEW = 3, MANY = 1_100;

    private Cases() {}

    /** Every combination of fates for a few questions, and a single symptom among many. */
    static List<Case> all() {
        var cases = new ArrayList<Case>();
        Fate[] fates = Fate.values();
        for (int bound : BOUNDS) {
            for (int questions = 1; questions <= FEW; questions++) {
                for (int code : IntStream.range(0, Math.powExact(fates.length, questions)).toArray()) {
                    cases.add(of(questions, bound, q -> fates[code / Math.powExact(fates.length, q - 1) % fates.length]));
                }
            }
        }
        int bound = BOUNDS.getLast();
        for (Fate fate : List.of(Fate.MISSING, Fate.JUST_TOO_LATE, Fate.WRONG)) {
            for (int odd : List.of(1, MANY - 1, MANY)) cases.add(of(MANY, BOUNDS.getFirst(), q -> q == odd ? fate : Fate.IMMEDIATE));
        }
        cases.add(of(MANY, bound, q -> q == 1 ? Fate.JUST_IN_TIME : Fate.IMMEDIATE));
        cases.add(of(MANY, bound, q -> q == 1 || q == MANY ? Fate.IMMEDIATE : Fate.MISSING));
        cases.add(of(MANY, bound, q -> q == 1 ? Fate.IMMEDIATE : Fate.MISSING));
        return cases;
    }

    private static Case of(int questions, int bound, IntFunction<Fate> fates) {
        var answers = new ArrayList<Answer>();
        for (int question = 1; question <= questions; question++) {
            Fate fate = fates.apply(question);
            if (fate == Fate.MISSING) continue;
            int millis = switch (fate) {
                case IMMEDIATE -> 0;
                case JUST_TOO_LATE, LATE_AND_WRONG -> bound + 1;
                case HOURS_LATE -> 10_000_000;
                default -> bound;
            };
            answers.add(new Answer(question, millis, fate != Fate.WRONG && fate != Fate.LATE_AND_WRONG));
        }
        answers.sort(Comparator.comparingInt(a -> 100 * a.question() + a.millis()));
        return new Case(questions, bound, List.copyOf(answers));
    }
}
