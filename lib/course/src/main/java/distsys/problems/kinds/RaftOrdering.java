package distsys.problems.kinds;

import distsys.see.problem.Ordering;
import distsys.see.problem.Ordering.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;

/** Makes an {@link Ordering} whose explanation follows the very run that its key prints. */
final class RaftOrdering {

    private RaftOrdering() {}

    /** Like {@link Ordering#of}, for steps that have a solution. Each order is judged only once. */
    static <T> Ordering of(String question, List<T> steps, Function<T, String> label, Function<List<T>, Verdict> judge,
            Function<List<T>, String> explanation) {
        var verdicts = new HashMap<List<T>, Verdict>();
        Function<List<T>, Verdict> remembering = order -> verdicts.computeIfAbsent(order, judge);
        // An Ordering wants its explanation before it has found its solutions.
        List<Integer> example = Ordering.of(question, steps, label, remembering, "").solutions().getFirst();
        return Ordering.of(question, steps, label, remembering, explanation.apply(example.stream().map(steps::get).toList()));
    }
}
