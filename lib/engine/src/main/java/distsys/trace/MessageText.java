package distsys.trace;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A message taken apart again from its text in a trace: {@code Commit(transaction="a", others=[1, 2])}. {@link Event#message()} gives it.
 * Everything takes time in proportion to the length of the text.
 */
public final class MessageText {

    private final String type;
    private final Map<String, String> fields = new LinkedHashMap<>();

    private MessageText(String text) {
        int open = text.indexOf('('), quote = text.indexOf('"');
        boolean isObject = open > 0 && (quote < 0 || open < quote) && text.endsWith(")");
        type = isObject ? text.substring(0, open) : text;
        if (!isObject) return;
        for (String part : split(text, open + 1, text.length() - 1)) {
            int equals = part.indexOf('=');
            if (equals > 0) fields.put(part.substring(0, equals), part.substring(equals + 1));
        }
    }

    /** Reads the text of a record, as a trace shows it. A text of another form has no fields. */
    public static MessageText of(String text) {
        return new MessageText(text);
    }

    /** The message's type: {@code Commit}. */
    public String type() {
        return type;
    }

    /** The names of the fields, in order. */
    public Set<String> names() {
        return java.util.Collections.unmodifiableSet(fields.keySet());
    }

    /** Without the names of its fields, and without quotes: {@code Commit(a, [1, 2])}. */
    public String brief() {
        if (fields.isEmpty()) return plain(type);
        return fields.values().stream().map(value -> of(value).brief())
                .collect(Collectors.joining(", ", type + "(", ")"));
    }

    /** Whether there is such a field. */
    public boolean has(String field) {
        return fields.containsKey(field);
    }

    /**
     * A field's value: a string without its quotes, and everything else as the trace shows it.
     *
     * @throws IllegalArgumentException if there is no such field
     */
    public String text(String field) {
        return plain(written(field));
    }

    /** @throws IllegalArgumentException if there is no such field, or if its value is no whole number between ±2⁶³ */
    public long number(String field) {
        try {
            return Long.parseLong(written(field));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(field + "=" + written(field) + " is not a whole number", e);
        }
    }

    /**
     * The elements of a list or set, each as {@link #text} gives it.
     *
     * @throws IllegalArgumentException if there is no such field, or if it holds something else
     */
    public List<String> list(String field) {
        String value = written(field);
        if (!value.startsWith("[") && !value.startsWith("{")) throw new IllegalArgumentException(field + "=" + value + " is not a list");
        return split(value, 1, value.length() - 1).stream().map(MessageText::plain).toList();
    }

    /** A field that holds a record. @throws IllegalArgumentException if there is no such field */
    public MessageText part(String field) {
        return of(written(field));
    }

    /** A field that holds a list of records. @throws IllegalArgumentException if there is no such field, or if it holds no list */
    public List<MessageText> parts(String field) {
        return list(field).stream().map(MessageText::of).toList();
    }

    private String written(String field) {
        String value = fields.get(field);
        if (value == null) throw new IllegalArgumentException(type + " has no field " + field + "; it has " + fields.keySet());
        return value;
    }

    private static String plain(String value) {
        return value.startsWith("\"") ? Canon.unquote(value) : value;
    }

    /** What stands between the commas that are in no string and no inner brackets. */
    private static List<String> split(String text, int from, int to) {
        var parts = new ArrayList<String>();
        int start = from, depth = 0;
        boolean quoted = false;
        for (int i = from; i < to; i++) {
            char c = text.charAt(i);
            if (quoted) {
                if (c == '\\') i++;
                else if (c == '"') quoted = false;
                continue;
            }
            switch (c) {
                case '"' -> quoted = true;
                case '(', '[', '{' -> depth++;
                case ')', ']', '}' -> depth--;
                case ',' -> {
                    if (depth > 0) continue;
                    parts.add(text.substring(start, i));
                    start = i + 2;                                                  // a comma is followed by a space
                }
                default -> { }
            }
        }
        if (start < to) parts.add(text.substring(start, to));
        return parts;
    }

    @Override public String toString() {
        return fields.isEmpty() ? type : type + fields;
    }
}
