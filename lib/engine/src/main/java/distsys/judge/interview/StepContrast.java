package distsys.judge.interview;

import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** What the original code does differently in one step of two runs that are equal up to it. */
final class StepContrast {

    private static final int MOST_FIELDS = 4, LONGEST_VALUE = 160, CONTEXT = 12;

    private StepContrast() {}

    /** Sentences about the original; empty if the step shows no difference. */
    static String of(Event step, Trace original, Trace changed) {
        List<Event> right = effects(step, original), wrong = effects(step, changed);
        var sentences = new ArrayList<String>();
        if (!sent(right).equals(sent(wrong))) {
            sentences.add("It sends " + (sent(right).isEmpty() ? "nothing"
                    : brief(String.join(" and ", sent(right)))) + ".");
        }
        if (syncs(right) != syncs(wrong)) {
            sentences.add(syncs(right) ? "It syncs its disk." : "It does not sync.");
        } else if (syncsFirst(right) && !syncsFirst(wrong)) {
            sentences.add("It syncs before it sends.");
        }
        if (wrong.getLast().kind() == Kind.CRASH || right.getLast().kind() == Kind.CRASH) {
            return String.join(" ", sentences);         // a crashed node has no fields
        }
        Map<String, String> after = original.state(step.node(), right.getLast().seq());
        Map<String, String> instead = changed.state(step.node(), wrong.getLast().seq());
        // A field in memory says it better than its copy on the disk.
        List<String> fields = new TreeSet<>(after.keySet()).stream()
                .filter(field -> !after.get(field).equals(instead.get(field))).toList();
        List<String> inMemory = fields.stream().filter(name -> !name.startsWith("disk")).toList();
        (inMemory.isEmpty() && sentences.isEmpty() ? fields : inMemory).stream().limit(MOST_FIELDS)
                .forEach(field -> sentences.add("It leaves " + field + " = "
                        + contrast(after.get(field), instead.getOrDefault(field, "unset")) + "."));
        return String.join(" ", sentences);
    }

    /** Two long values, such as logs, are shown from shortly before their first difference. */
    private static String contrast(String right, String wrong) {
        int same = Arrays.mismatch(right.toCharArray(), wrong.toCharArray());
        int from = Math.max(right.length(), wrong.length()) <= LONGEST_VALUE ? 0
                : right.lastIndexOf(' ', same - CONTEXT) + 1;
        String gap = from == 0 ? "" : "…";
        return gap + brief(right.substring(from)) + ", not " + gap + brief(wrong.substring(from));
    }

    /** The step's event, and all that its node did before the next handler ran anywhere. */
    private static List<Event> effects(Event step, Trace trace) {
        return trace.events().stream().dropWhile(e -> e.seq() < step.seq())
                .takeWhile(e -> e.seq() == step.seq()
                        || e.time() == step.time() && !e.kind().runsHandler())
                .filter(e -> step.node().equals(e.node())).toList();
    }

    private static List<String> sent(List<Event> effects) {
        return effects.stream().filter(e -> e.kind() == Kind.SEND).map(Event::payload).distinct()
                .toList();
    }

    private static boolean syncs(List<Event> effects) {
        return effects.stream().anyMatch(e -> e.kind() == Kind.SYNC);
    }

    private static boolean syncsFirst(List<Event> effects) {
        return syncs(effects) && !syncs(effects.stream().dropWhile(e -> e.kind() != Kind.SEND).toList());
    }

    private static String brief(String value) {
        return value.length() <= LONGEST_VALUE ? value : value.substring(0, LONGEST_VALUE) + "…";
    }
}
