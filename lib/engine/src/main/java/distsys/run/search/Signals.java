package distsys.run.search;

import distsys.model.Draws;
import distsys.trace.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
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
    private final List<Integer> logLines = new ArrayList<>();
    private int count;

    /** {@link #NONE} if there are too many already. */
    int of(Kind kind, String name) {
        Map<String, Integer> ofKind = numbers.computeIfAbsent(kind, _ -> new HashMap<>());
        Integer known = ofKind.get(name);
        if (known != null) return known;
        if (count == MOST) return NONE;
        if (kind == Kind.LOG) logLines.add(count);
        ofKind.put(name, count);
        return count++;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** @param prefersLogLines programs log their milestones, such as a won election */
    int draw(Draws draws, boolean prefersLogLines) {
        return prefersLogLines && !logLines.isEmpty() ? draws.pick(logLines) : draws.nextInt(count);
    }

    /** Up to the first character that is no letter. */
    static String firstWord(String line) {
        int end = 0;
        while (end < line.length() && Character.isLetter(line.charAt(end))) end++;
        return line.substring(0, end);
    }
}
