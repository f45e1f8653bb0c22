package distsys.see.problem;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A question that is answered by building a run or a history from given steps, each used at most once. Every right order is accepted. */
public final class Ordering extends Part {

    private static final int MOST_STEPS = 7;
    /** A sentence lists all right orders if there are no more than this. A printed key has all of them. */
    private static final int MOST_LISTED = 3;

    /** What the steps so far amount to. */
    public record Verdict(boolean isFinal, String objection) {

        /** Nothing is wrong yet, but the goal has not been reached. */
        public static final Verdict OPEN = new Verdict(false, "");
        /** The goal has been reached. */
        public static final Verdict SOLVED = new Verdict(true, "");

        /** The last step is impossible, or puts the goal out of reach. */
        public static Verdict refused(String objection) {
            return new Verdict(true, objection);
        }
    }

    private final List<String> steps;
    private final String explanation;
    private final Map<List<Integer>, Verdict> endings = new LinkedHashMap<>();
    /** Null if the learner's run is only listed. */
    private Function<List<Integer>, SequencedMap<String, ? extends List<?>>> state;

    /**
     * Tries every order, so it takes up to {@code steps.size()!} calls of the judge, and as much room in the output. Refuse early.
     *
     * @param steps       at most seven, in an order that gives nothing away
     * @param judge       gets the indexes of the steps taken so far, once all shorter prefixes have been found open
     * @param explanation what all right orders have in common, so that a person can mark an answer on paper
     * @throws IllegalArgumentException if there are too many steps or two equal ones, or the judge leaves an order of all steps open
     */
    public Ordering(String question, List<String> steps, Function<List<Integer>, Verdict> judge, String explanation) {
        super(question);
        if (steps.size() > MOST_STEPS || steps.stream().distinct().count() < steps.size()) {
            throw new IllegalArgumentException("An ordering has at most " + MOST_STEPS + " steps, and they must differ.");
        }
        this.steps = List.copyOf(steps);
        this.explanation = explanation;
        extend(List.of(), judge);
    }

    /** The same for steps of any type, which the judge gets instead of their indexes. */
    public static <T> Ordering of(String question, List<T> steps, Function<T, String> label, Function<List<T>, Verdict> judge,
            String explanation) {
        return new Ordering(question, steps.stream().map(label).toList(), taken -> judge.apply(taken.stream().map(steps::get).toList()),
                explanation);
    }

    /**
     * Draws the state after each step of the learner's run, as named rows of blocks, such as logs.
     *
     * @param steps as they were given to {@link #of}
     * @param state is given the steps so far, which may be none, and may end with one that the judge has refused
     */
    public <T> Ordering drawing(List<T> steps, Function<List<T>, SequencedMap<String, ? extends List<?>>> state) {
        this.state = taken -> state.apply(taken.stream().map(steps::get).toList());
        return this;
    }

    /** Whether clicking from top to bottom solves it. */
    public boolean isSolvedAsOffered() {
        return solutions().stream().anyMatch(order -> order.equals(IntStream.range(0, order.size()).boxed().toList()));
    }

    private void extend(List<Integer> taken, Function<List<Integer>, Verdict> judge) {
        if (taken.size() == steps.size()) throw new IllegalArgumentException("The judge has no verdict on the order " + taken + ".");
        for (int step = 0; step < steps.size(); step++) {
            if (taken.contains(step)) continue;
            List<Integer> longer = Stream.concat(taken.stream(), Stream.of(step)).toList();
            Verdict verdict = judge.apply(longer);
            if (verdict.isFinal()) endings.put(longer, verdict);
            else extend(longer, judge);
        }
    }

    /** All right orders, as indexes of steps, the shortest first. */
    public List<List<Integer>> solutions() {
        return endings.keySet().stream().filter(order -> endings.get(order).equals(Verdict.SOLVED))
                .sorted((a, b) -> a.size() - b.size()).toList();
    }

    @Override public List<String> answer() {
        if (solutions().isEmpty()) throw new IllegalStateException("\"" + question() + "\" has no solution.");
        return solutions().getFirst().stream().map(steps::get).toList();
    }

    @Override String answerText() {
        List<List<Integer>> solutions = solutions();
        if (solutions.isEmpty() || solutions.size() > MOST_LISTED) return "for example, " + String.join("; then ", answer());
        return solutions.stream().map(order -> order.stream().map(steps::get).collect(Collectors.joining("; then ")))
                .collect(Collectors.joining(". Or: "));
    }

    @Override String explanation() {
        return explanation;
    }

    @Override List<String> offered() {
        return steps;
    }

    @Override String instruction() {
        return hasSpareSteps() ? "Number the steps that you need, each at most once." : "Number all the steps, in order.";
    }

    /** Whether some right order leaves a step out. */
    boolean hasSpareSteps() {
        return answer().size() < steps.size();
    }

    @Override public String partialCredit() {
        return !hasSpareSteps() ? "" : "If a part says “Number the steps that you need”, your run ends as soon as it reaches the goal. "
                + "Any later steps are ignored.";
    }

    @Override int weight() {
        return 4;
    }

    @Override void describe(ObjectNode part) {
        // Many orders share an objection, so each is written once. The first, which is empty, stands for a solution.
        List<String> reasons = Stream.concat(Stream.of(""), endings.values().stream().map(Verdict::objection)).distinct().toList();
        reasons.forEach(part.put("form", "order").putArray("reasons")::add);
        ObjectNode table = part.putObject("endings");
        endings.forEach((order, verdict) -> table.put(keyOf(order), reasons.indexOf(verdict.objection())));
        if (state != null) describeStates(part.putArray("states"), part.putObject("stateAfter"));
    }

    /** Many orders lead to the same state, so each is written once. */
    private void describeStates(ArrayNode states, ObjectNode stateAfter) {
        var known = new HashMap<ArrayNode, Integer>();
        for (List<Integer> order : endings.keySet()) {
            for (int length = 0; length <= order.size(); length++) {
                List<Integer> taken = order.subList(0, length);
                if (stateAfter.has(keyOf(taken))) continue;
                ArrayNode rows = states.arrayNode();
                state.apply(taken).forEach((name, blocks) ->
                        blocks.stream().map(String::valueOf).forEach(rows.addArray().add(name).addArray()::add));
                if (known.putIfAbsent(rows, states.size()) == null) states.add(rows);
                stateAfter.put(keyOf(taken), known.get(rows));
            }
        }
    }

    private static String keyOf(List<Integer> order) {
        return order.stream().map(String::valueOf).collect(Collectors.joining());
    }
}
