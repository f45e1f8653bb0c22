package distsys.see.view;

import distsys.see.text.Value;
import distsys.see.text.Words;
import distsys.trace.Plural;
import java.util.Set;

/** Values as a card writes them: without class names, brackets and quotes. {@code [Vote(term=1, by=A), …]} becomes {@code 1 A, …}. */
final class Shorthand {

    /** No card or caption has room for more characters, and a value may have millions. */
    static final int LONGEST = 100;

    private static final Set<String> EMPTY = Set.of("null", "none", "[]", "{}", "\"\"", "");

    private Shorthand() {}

    static boolean isEmpty(Value value) {
        return value == null || value.length() <= 4 && EMPTY.contains(value.text());
    }

    /** An empty string for null and for an empty collection. */
    static String of(Value value) {
        return text(value, false);
    }

    /** The same with the names of records' fields: {@code term=1 by=A, …}. */
    static String named(Value value) {
        return text(value, true);
    }

    private static String text(Value value, boolean withNames) {
        if (isEmpty(value)) return "";
        var out = new StringBuilder();
        write(value, withNames, out);
        return cut(out.toString());
    }

    static String cut(String text) {
        String line = text.length() <= LONGEST ? text : text.substring(0, text.offsetByCodePoints(LONGEST, -1)) + "…";
        return line.replace('\n', ' ');
    }

    /** What can be said of a collection that is too long to be written: {@code 12 items}; empty for anything else. */
    static String count(Value value) {
        return value == null || !value.name().isEmpty() || value.parts().size() < 2 ? "" : Plural.of(value.parts().size(), "item");
    }

    private static void write(Value value, boolean withNames, StringBuilder out) {
        if (value.parts().isEmpty()) {
            out.append(isEmpty(value) ? "–" : value.text().startsWith("\"") ? Words.said(value.text()) : value.text());
            return;
        }
        boolean isRecord = !value.name().isEmpty();
        String separator = "";
        for (Value.Part part : value.parts()) {
            if (out.length() > LONGEST) return;
            if (isRecord && isEmpty(part.value())) continue;
            out.append(separator);
            if (!isRecord && !part.name().isEmpty()) {
                write(Value.of(part.name()), withNames, out);
                out.append(':');
            }
            boolean isNamed = withNames && isRecord && !part.name().isEmpty();
            boolean isNested = isNamed && !part.value().parts().isEmpty();
            if (isNamed) out.append(part.name()).append(isNested ? "=(" : "=");
            write(part.value(), withNames, out);
            if (isNested) out.append(')');
            separator = isRecord ? " " : ", ";
        }
        if (separator.isEmpty()) out.append('–');
    }
}
