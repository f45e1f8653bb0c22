package distsys.exercise.incremental;

import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Wrong answers to 24-split. The check compares with every possible cut, so mechanical changes would add nothing. */
@Mutants(value = "24-split", mechanical = false)
final class SplitMutants {

    private SplitMutants() {}

    private static String mostEven(List<String> requests, ToIntFunction<String> staying) {
        return Collections.min(requests, Comparator.comparingInt(cut -> Math.abs(2 * staying.applyAsInt(cut) - requests.size())));
    }

    @Mutant(value = "cuts at the middle request, as the lesson does", fails = "balanced", hints = {
            "The name in the middle was requested more than once. Where do its other requests go?",
            "All of them move. Compare that with a cut at the next name, where all of them stay."})
    static final class MiddleRequest implements Function<List<String>, String> {
        @Override public String apply(List<String> requests) {
            return requests.stream().sorted().toList().get(requests.size() / 2);
        }
    }

    @Mutant(value = "gives each master half of the names", fails = "balanced", hints = {
            "Both masters have about as many names. How many requests does each have?",
            "Count a name as often as it was requested."})
    static final class MiddleName implements Function<List<String>, String> {
        @Override public String apply(List<String> requests) {
            List<String> names = requests.stream().distinct().sorted().toList();
            return names.get(names.size() / 2);
        }
    }

    @Mutant(value = "returns the last name that stays", fails = "balanced", hints = {
            "Which master gets the name that you return?",
            "Return the first name that moves. Only names strictly before it stay."})
    static final class CutStays implements Function<List<String>, String> {
        @Override public String apply(List<String> requests) {
            List<String> sorted = requests.stream().sorted().toList();
            return mostEven(sorted, cut -> sorted.lastIndexOf(cut) + 1);
        }
    }

    @Mutant(value = "assumes that the requests are sorted", fails = "balanced", hints = {
            "In which order did your method get the requests?",
            "A range holds names that sort next to each other. Sort a copy of the list before you count positions."})
    static final class Unsorted implements Function<List<String>, String> {
        @Override public String apply(List<String> requests) {
            return mostEven(requests, requests::indexOf);
        }
    }

    @Right("takes the later of two equally good cuts")
    static final class LaterCut implements Function<List<String>, String> {
        @Override public String apply(List<String> requests) {
            List<String> sorted = requests.stream().sorted().toList();
            return mostEven(sorted.reversed(), sorted::indexOf);
        }
    }
}
