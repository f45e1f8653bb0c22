package distsys.judge.grade;

import distsys.model.Keyed;
import distsys.trace.Event;
import distsys.trace.Trace;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What came of the runs of a property, in little room: a point for each run on which it held, and three letters for each on which it did
 * not, one for the kind of violation and two for its details.
 */
final class Outcomes {

    private static final String LETTERS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz-_";
    private static final char HELD = '.';
    private static final Pattern NUMBER = Pattern.compile("-?\\d+");
    /** What two violations of a kind count that differ in their details; equal ones count 1, and two of different kinds {@link #OTHER}. */
    private static final double KIND = 0.7, OTHER = 0.2;

    private Outcomes() {}

    /**
     * Of one run. Rewording a violation does not change it, as long as the same numbers are named.
     *
     * @param broken null if the property held
     * @param calls  how often the run has called the answer
     */
    static String of(Error broken, long calls) {
        if (broken == null) return String.valueOf(HELD);
        long details = broken instanceof Violation v ? place(v.trace(), v.marked(), calls) + values(v)
                : place(((LearnersFault) broken).trace(), List.of(), calls);
        int hash = (int) Keyed.mix(details);
        return "" + letter(idOf(broken).hashCode()) + letter(hash) + letter(hash >>> 6);
    }

    /** When and where it broke. Two answers with the same mistake agree on that, even if their runs have different events. */
    private static long place(Trace trace, List<Long> marked, long calls) {
        if (trace == null) return calls;
        long place = marked.isEmpty() ? trace.end() : 0;
        for (long seq : marked) {
            if (!trace.has(seq)) continue;
            Event e = trace.event(seq);
            place = Keyed.mix(place + e.time()) + (e.node() == null ? 0 : e.node().index());
        }
        return place;
    }

    /** The numbers that it names, in whatever order. Further lines of the detail only retell the run. */
    private static long values(Violation broken) {
        String text = broken.detail().lines().findFirst().orElse("") + " " + broken.got();
        return NUMBER.matcher(text).results().map(MatchResult::group).distinct().mapToLong(number -> Keyed.mix(number.hashCode())).sum();
    }

    static String idOf(Error broken) {
        return broken instanceof Violation v ? v.id() : ((LearnersFault) broken).reason().name();
    }

    /** Whether one of these runs has a violation with this id, as far as one letter can tell. */
    static boolean shows(String runs, String id) {
        for (int i = 0; i < runs.length(); i += width(runs, i)) {
            if (runs.charAt(i) == letter(id.hashCode())) return true;
        }
        return false;
    }

    static int runs(String outcomes) {
        int runs = 0;
        for (int i = 0; i < outcomes.length(); i += width(outcomes, i)) runs++;
        return runs;
    }

    private static char letter(int hash) {
        return LETTERS.charAt(Math.floorMod(hash, LETTERS.length()));
    }

    /**
     * How alike two answers behave, from 0 to 1: the mean over all runs on which at least one of them fails. Where fewer runs were made for
     * one of them, only those that both made count.
     */
    static double likeness(Map<String, String> a, Map<String, String> b) {
        var properties = new TreeSet<>(a.keySet());
        properties.addAll(b.keySet());
        double like = 0, runs = 0;
        for (String property : properties) {
            String one = a.get(property), other = b.get(property);
            for (int i = 0, j = 0; more(one, i) && more(other, j); i += width(one, i), j += width(other, j)) {
                boolean fails = width(one, i) > 1, failsToo = width(other, j) > 1;
                if (!fails && !failsToo) continue;
                runs++;
                if (!fails || !failsToo) continue;
                if (one.charAt(i) != other.charAt(j)) like += OTHER;
                else like += one.regionMatches(i, other, j, 3) ? 1 : KIND;
            }
        }
        return runs == 0 ? 0 : like / runs;
    }

    /** Null stands for a property that held on each run. */
    private static boolean more(String runs, int at) {
        return runs == null || at < runs.length();
    }

    private static int width(String runs, int at) {
        return runs == null || runs.charAt(at) == HELD ? 1 : 3;
    }
}
