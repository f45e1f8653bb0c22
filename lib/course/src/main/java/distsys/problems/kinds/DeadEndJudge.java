package distsys.problems.kinds;

import distsys.see.problem.Ordering;
import distsys.see.problem.Ordering.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Judges an {@link Ordering}, and refuses the first step after which no order of the others reaches
 * the goal. That shows the learner where the run went astray, and keeps the table of endings small.
 *
 * @param steps how many are offered
 * @param rules judges a run as it stands, without looking ahead
 * @param state says why a run has become a dead end, in whole sentences
 */
record DeadEndJudge(int steps, Function<List<Integer>, Verdict> rules, Function<List<Integer>, String> state)
        implements Function<List<Integer>, Verdict> {

    /** Like {@link Ordering#of}, but dead ends are refused, each with its cause. */
    static <T> Ordering ordering(String question, List<T> steps, Function<T, String> label,
            Function<List<T>, Verdict> rules, Function<List<T>, String> cause, String explanation) {
        Function<List<Integer>, List<T>> chosen = order -> order.stream().map(steps::get).toList();
        var judge = new DeadEndJudge(steps.size(), chosen.andThen(rules), chosen.andThen(cause));
        return new Ordering(question, steps.stream().map(label).toList(), judge, explanation);
    }

    @Override public Verdict apply(List<Integer> taken) {
        Verdict verdict = rules.apply(taken);
        if (verdict.isFinal() || canBeSolved(taken)) return verdict;
        return Verdict.refused(state.apply(taken) + " From here, the remaining steps cannot reach the goal.");
    }

    private boolean canBeSolved(List<Integer> taken) {
        Verdict verdict = rules.apply(taken);
        if (verdict.isFinal()) return verdict.equals(Verdict.SOLVED);
        for (int step = 0; step < steps; step++) {
            if (taken.contains(step)) continue;
            var longer = new ArrayList<>(taken);
            longer.add(step);
            if (canBeSolved(longer)) return true;
        }
        return false;
    }
}
