package distsys.see.view;

import distsys.see.text.Value;
import distsys.see.text.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Values for the story of a failure. A long one loses its inner names and its middle elements, and a change keeps only what differs. */
final class ValueText {

    /** In characters: up to the first, a value is written as it is; no part of one is longer than the second. */
    private static final int SHORT = 60, LONGEST = 240;
    private static final int MOST_ELEMENTS = 8, MOST_DEPTH = 4;
    /** A time with digits below a microsecond, which come from random latencies. Strings are matched so that they are left alone. */
    private static final Pattern FINE_TIME =
            Pattern.compile("(\"[^\"]*\")|\\b([1-9]\\d*\\.\\d{3}|0\\.[1-9]\\d\\d)\\d{2,}(?= m?s\\b)");

    private ValueText() {}

    /** @param text a canonical text */
    static String of(String text) {
        return FINE_TIME.matcher(write(Value.of(text), 0)).replaceAll("$1$2");
    }

    private static String write(Value value, int depth) {
        String text = value.text();
        if (depth == 0 && text.length() <= SHORT || depth > MOST_DEPTH || value.parts().isEmpty()) return cut(text);
        boolean isRecord = !value.name().isEmpty();
        if (isRecord && depth > 0 && text.length() <= LONGEST) return Words.brief(text);
        List<String> parts = value.parts().stream()
                .map(part -> (part.name().isEmpty() ? "" : part.name() + (isRecord ? "=" : ": ")) + write(part.value(), depth + 1))
                .toList();
        return text.substring(0, value.name().length() + 1) + (isRecord ? String.join(", ", parts) : ends(parts))
                + text.charAt(text.length() - 1);
    }

    private static String ends(List<String> elements) {
        String all = String.join(", ", elements);
        if (elements.size() <= 3 || all.length() <= (elements.size() <= MOST_ELEMENTS ? LONGEST : SHORT)) return all;
        return elements.getFirst() + ", … " + (elements.size() - 2) + " more …, " + elements.getLast();
    }

    static String cut(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, text.offsetByCodePoints(LONGEST, -1)) + "…";
    }

    /**
     * Such as {@code term: 1 → 2}. A long record or map gives one for each part that differs, and a long list {@code log: added x}.
     *
     * @param before null for a new field
     */
    static List<String> changes(String field, String before, String after) {
        if (after.equals(before)) return List.of();
        Value now = Memory.value(after), old = before == null ? null : Memory.value(before);
        String note = now.text().equals(after) ? "" : " (not synced)";
        if (old == null) return List.of(field + " = " + of(now.text()) + note);
        if (old.text().equals(now.text())) return List.of(field + (note.isEmpty() ? " synced" : note));
        var changes = new ArrayList<>(differences(field, old, now, 0));
        // An earlier write of the same step may have synced some of the parts. The note comes first, since a long list loses its end.
        if (changes.size() == 1) changes.set(0, changes.getFirst() + note);
        else if (!note.isEmpty()) changes.addFirst("the last write of " + field + " was not synced");
        return changes;
    }

    private static List<String> differences(String field, Value old, Value now, int depth) {
        var parts = new ArrayList<String>();
        boolean isLong = old.text().length() + now.text().length() > SHORT && depth < MOST_DEPTH;
        if (isLong && now.name().equals(old.name()) && keys(now).equals(keys(old)) && !keys(now).contains("")) {
            for (int i = 0; i < now.parts().size(); i++) {
                Value.Part was = old.parts().get(i), is = now.parts().get(i);
                String name = field + (now.name().isEmpty() ? "[" + cut(is.name()) + "]" : "." + is.name());
                if (!was.value().text().equals(is.value().text())) parts.addAll(differences(name, was.value(), is.value(), depth + 1));
            }
        } else if (isLong && isCollection(old) && isCollection(now)) {
            List<String> removed = missingFrom(now, old), added = missingFrom(old, now);
            if (!removed.isEmpty()) parts.add(field + ": removed " + ends(removed));
            if (!added.isEmpty()) parts.add(field + ": added " + ends(added));
            if (now.isList() && !common(old, now).equals(common(now, old))) parts.add(field + ": reordered");
        }
        if (!parts.isEmpty()) return parts;
        boolean lookEqual = of(old.text()).equals(of(now.text()));
        if (lookEqual && isLong) return List.of(field + " changed");
        return List.of(field + ": " + (lookEqual ? old.text() + " → " + now.text() : of(old.text()) + " → " + of(now.text())));
    }

    private static List<String> keys(Value value) {
        return value.parts().stream().map(Value.Part::name).toList();
    }

    /** The elements that both lists have exactly once, in the order of the first. */
    private static List<String> common(Value list, Value other) {
        return unique(list).stream().filter(Set.copyOf(unique(other))::contains).toList();
    }

    private static List<String> unique(Value list) {
        return Narrator.grouped(list.parts(), part -> part.value().text()).entrySet().stream()
                .filter(copies -> copies.getValue().size() == 1).map(Map.Entry::getKey).toList();
    }

    private static boolean isCollection(Value value) {
        return value.isList() && value.text().endsWith("]") || value.text().startsWith("{") && value.text().endsWith("}");
    }

    private static List<String> missingFrom(Value other, Value collection) {
        // Copies are counted, because a second one is often the mistake.
        var copies = new HashMap<String, Integer>();
        for (Value.Part part : other.parts()) copies.merge(part.name() + part.value().text(), 1, Integer::sum);
        return collection.parts().stream().filter(part -> copies.merge(part.name() + part.value().text(), -1, Integer::sum) < 0)
                .map(part -> (part.name().isEmpty() ? "" : part.name() + ": ") + of(write(part.value(), 1))).toList();
    }
}
