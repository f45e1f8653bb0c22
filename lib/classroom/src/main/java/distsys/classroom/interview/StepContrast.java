package distsys.classroom.interview;

import distsys.see.text.Value;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the original code does differently in one step of two runs that are equal up to it. */
final class StepContrast {

    private static final int MOST_FIELDS = 8, LONGEST_VALUE = 160, CONTEXT = 12, END = 30;

    private StepContrast() {}

    /**
     * Sentences about the original; empty if the step shows no difference.
     *
     * @param inherited the names of fields that are not in the printed code
     */
    static String of(Event step, Trace original, Trace changed, Set<String> inherited) {
        List<Event> right = effects(step, original), wrong = effects(step, changed);
        boolean isCutShort = right.getLast().kind() == Kind.CRASH;
        // The original only seems not to send, since it has crashed between its sync and its send.
        if (isCutShort && syncs(right) && sent(right).isEmpty() && !syncsFirst(wrong)
                && !sent(wrong).isEmpty()) {
            return "It saves its state, and syncs, before it sends.";
        }
        var sentences = new ArrayList<String>();
        boolean crashes = isCutShort || wrong.getLast().kind() == Kind.CRASH;
        // A crash, not the code, may have cut one run's broadcast shorter than the other's.
        output("send", sent(crashes ? unlike(wrong, right) : right),
                sent(crashes ? unlike(right, wrong) : wrong)).ifPresent(sentences::add);
        if (syncs(right) && !syncs(wrong)) {
            sentences.add("It saves its state, and syncs.");
        } else if (syncsFirst(right) && !syncsFirst(wrong)) {
            sentences.add("It syncs before it sends.");
        }
        if (crashes) return String.join(" ", sentences);        // a crashed node has no fields
        Map<String, String> after = original.state(step.node(), right.getLast().seq());
        Map<String, String> instead = changed.state(step.node(), wrong.getLast().seq());
        List<String> fields = new TreeSet<>(after.keySet()).stream()
                .filter(field -> !after.get(field).equals(instead.get(field))).toList();
        // The student's own field says it better than its copy on the disk, or one of ours.
        List<String> own = fields.stream()
                .filter(name -> !name.startsWith("disk") && !inherited.contains(name)).toList();
        output("log", logged(right), logged(wrong)).ifPresent(sentences::add);
        List<String> left = (own.isEmpty() && sentences.isEmpty() ? fields : own).stream()
                .flatMap(field -> differences(field, Value.of(after.get(field)),
                        Value.of(instead.getOrDefault(field, "unset"))))
                .limit(MOST_FIELDS + 1).collect(Collectors.toCollection(ArrayList::new));
        if (left.size() > MOST_FIELDS) left.set(MOST_FIELDS, "and more");
        if (!left.isEmpty()) sentences.add("It leaves " + String.join("; ", left) + ".");
        return String.join(" ", sentences);
    }

    /** Leaves out what both have. */
    static Optional<String> output(String verb, List<String> right, List<String> wrong) {
        String own = without(wrong, right), instead = without(right, wrong);
        if (own.isEmpty() && instead.isEmpty()) return Optional.empty();
        if (own.isEmpty()) return Optional.of("It does not " + verb + " " + brief(instead) + ".");
        return Optional.of("It " + verb + "s "
                + (instead.isEmpty() ? brief(own) : contrast(own, instead)) + ".");
    }

    private static String without(List<String> others, List<String> all) {
        return String.join(" and ", all.stream().filter(one -> !others.contains(one)).toList());
    }

    /** Goes into records, maps and arrays of the same shape. */
    static Stream<String> differences(String name, Value right, Value wrong) {
        if (right.text().equals(wrong.text())) return Stream.empty();
        List<String> keys = keys(right);
        if (keys.isEmpty() || !keys.equals(keys(wrong)) || !right.name().equals(wrong.name())
                || keys.contains("") && !(right.isList() && right.text().endsWith("]"))) {
            return Stream.of(name + " = " + contrast(right.text(), wrong.text()));
        }
        return IntStream.range(0, keys.size()).boxed().flatMap(at -> {
            String key = keys.get(at).isEmpty() ? at.toString() : keys.get(at);
            return differences(name + (right.name().isEmpty() ? "[" + key + "]" : "." + key),
                    right.parts().get(at).value(), wrong.parts().get(at).value());
        });
    }

    private static List<String> keys(Value value) {
        return value.parts().stream().map(Value.Part::name).toList();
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

    /** The sends of messages that the others do not send to anyone. */
    private static List<Event> unlike(List<Event> others, List<Event> effects) {
        List<String> known = others.stream().filter(e -> e.kind() == Kind.SEND)
                .map(Event::payload).toList();
        return effects.stream().filter(e -> e.kind() == Kind.SEND && !known.contains(e.payload()))
                .toList();
    }

    /** Each message once, with all its receivers. */
    private static List<String> sent(List<Event> effects) {
        var receivers = new LinkedHashMap<String, Set<String>>();
        effects.stream().filter(e -> e.kind() == Kind.SEND).forEach(e ->
                receivers.computeIfAbsent(e.payload(), _ -> new TreeSet<>()).add(e.to().name()));
        return receivers.entrySet().stream()
                .map(one -> one.getKey() + " to " + String.join(" and ", one.getValue())).toList();
    }

    private static List<String> logged(List<Event> effects) {
        return effects.stream().filter(e -> e.kind() == Kind.LOG)
                .map(e -> "“" + Words.said(e.payload()) + "”").distinct().toList();
    }

    private static boolean syncs(List<Event> effects) {
        return effects.stream().anyMatch(e -> e.kind() == Kind.SYNC);
    }

    private static boolean syncsFirst(List<Event> effects) {
        return syncs(effects)
                && !syncs(effects.stream().dropWhile(e -> e.kind() != Kind.SEND).toList());
    }

    /** The end stays, since it names a message's receiver. */
    private static String brief(String value) {
        return value.length() <= LONGEST_VALUE ? value
                : value.substring(0, LONGEST_VALUE - END) + "…"
                        + value.substring(value.length() - END);
    }
}
