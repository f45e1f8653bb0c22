package distsys.problems.kinds;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Draws from lists, and puts them into words. */
final class Lists {

    private Lists() {}

    static <T> T pick(List<T> options, Random random) {
        return options.get(random.nextInt(options.size()));
    }

    static <T> List<T> shuffled(Collection<? extends T> values, Random random) {
        var copy = new ArrayList<T>(values);
        Collections.shuffle(copy, random);
        return copy;
    }

    /** "a, b and c"; empty for no values. */
    static String inWords(Collection<?> values) {
        List<String> words = values.stream().map(String::valueOf).toList();
        if (words.size() < 2) return String.join("", words);
        return String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast();
    }
}
