package distsys.run.search;

import distsys.trace.Kind;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * Numbers the kinds of event that a search has seen: the sending, arrival or firing of each type, a
 * sync, a restart, and the first word of a log line. A fault that waits for one of them, drawn
 * uniformly, hits a rare message as often as a heartbeat.
 */
final class Signals {

    static final int NONE = -1;
    /** A program may log a different word every time. */
    private static final int MOST = 64;

    private final Map<Kind, Map<String, Integer>> numbers = new EnumMap<>(Kind.class);
    private final int[] occurrences = new int[MOST];
    private int count;

    /** {@link #NONE} if there are too many already. */
    int of(Kind kind, String name) {
        Map<String, Integer> ofKind = numbers.computeIfAbsent(kind, _ -> new HashMap<>());
        Integer known = ofKind.get(name);
        if (known != null) {
            occurrences[known]++;
            return known;
        }
        if (count == MOST) return NONE;
        ofKind.put(name, count);
        return count++;
    }

    int ofLog(distsys.model.Draws draws, int otherwise) {
        var all = numbers.getOrDefault(Kind.LOG, Map.of()).values().stream().sorted().toList();
        return all.isEmpty() ? otherwise : draws.pick(all);
    }

    /** The rarer of two. */
    int rare(distsys.model.Draws draws) {
        int one = draws.nextInt(count), other = draws.nextInt(count);
        return occurrences[one] <= occurrences[other] ? one : other;
    }

    int count() {
        return count;
    }

    /** Up to the first character that is no letter. */
    static String firstWord(String line) {
        int end = 0;
        while (end < line.length() && Character.isLetter(line.charAt(end))) end++;
        return line.substring(0, end);
    }
}
