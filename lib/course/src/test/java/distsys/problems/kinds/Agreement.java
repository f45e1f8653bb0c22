package distsys.problems.kinds;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import distsys.Depth;
import distsys.see.problem.Ordering;
import distsys.see.problem.Part;
import distsys.see.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** What every kind of problem must pass. */
final class Agreement {

    private static final int SEEDS = Depth.of(40, 1_000);

    private Agreement() {}

    /** @param secondMethod works the answers out from the instance, without the generator's code, and asserts that the parts have them */
    static <I> void check(Generator<I> generator, BiConsumer<I, List<Part>> secondMethod) {
        var wins = new TreeMap<String, Integer>();
        var texts = new HashSet<String>();
        for (int seed = 1; seed <= SEEDS; seed++) {
            var posed = generator.generate(seed);
            Problem problem = posed.problem();
            assertAll("seed " + seed + ": " + problem.text(), () -> secondMethod.accept(posed.instance(), problem.parts()));
            winningGuesses(problem).forEach(guess -> wins.merge(guess, 1, Integer::sum));
            texts.add(problem.text());
        }
        wins.forEach((guess, count) -> assertTrue(count <= 0.6 * SEEDS, guess + " is right for " + count + " of " + SEEDS + " seeds"));
        assertTrue(texts.size() >= SEEDS / 2, "only " + texts.size() + " different problems");
        assertEquals(generator.generate(1).problem().json(), generator.generate(1).problem().json());
    }

    /** Give a set's values in the order of their texts. */
    static void assertAnswer(Collection<?> expected, Part part) {
        assertEquals(expected.stream().map(String::valueOf).toList(), part.answer());
    }

    /** All orders of the numbers from 0 to {@code count - 1}. */
    static List<List<Integer>> orders(int count) {
        if (count == 0) return List.of(List.of());
        var all = new ArrayList<List<Integer>>();
        for (List<Integer> shorter : orders(count - 1)) {
            for (int at = 0; at < count; at++) {
                var order = new ArrayList<>(shorter);
                order.add(at, count - 1);
                all.add(order);
            }
        }
        return all;
    }

    /** A fixed guess names values, or clicks positions whatever they say. */
    private static List<String> winningGuesses(Problem problem) {
        var guesses = new ArrayList<String>();
        JsonNode written = problem.json().get("parts");
        for (int at = 0; at < written.size(); at++) {
            Part part = problem.parts().get(at);
            String name = "in part " + at + ", ";
            List<String> offered = new ArrayList<>();
            written.get(at).get("offered").forEach(option -> offered.add(option.asText()));
            if (part instanceof Ordering ordering) {
                for (List<Integer> order : ordering.solutions()) {
                    guesses.add(name + "clicking " + order);
                    guesses.add(name + order.stream().map(offered::get).toList());
                }
                continue;
            }
            guesses.add(name + (offered.isEmpty() ? part.answer() : part.answer().stream().sorted().toList()));
            if (!offered.isEmpty()) guesses.add(name + "clicking " + part.answer().stream().map(offered::indexOf).toList());
        }
        return guesses;
    }
}
