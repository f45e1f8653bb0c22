package distsys.see.text;

import distsys.trace.Rope;
import java.util.ArrayList;
import java.util.List;

/**
 * A value as a trace writes it ({@link distsys.trace.Canon}), taken apart again without its class: {@code Entry(term=1, command=Put(x=1))},
 * {@code [1, 2]}, {@code {S1: 3}}. Each level is taken apart when it is first asked for, in time proportional to its length.
 */
public final class Value {

    /** One thing inside another. */
    public record Part(String name, Value value) {}

    private static final String OPENING = "([{", CLOSING = ")]}";

    /** Null for a long one until somebody asks for it. */
    private String text;
    /** Null unless it is long. */
    final LongValue whole;
    /** Where its opening bracket is; -1 if it has no parts. */
    private final int open;
    private List<Part> parts;

    private Value(String text, LongValue whole, int open) {
        this.text = text;
        this.whole = whole;
        this.open = open;
    }

    /** Reads a text; one that is no such text is one value without parts. */
    public static Value of(String text) {
        return new Value(text, null, text.isEmpty() ? -1 : opening(text, text.charAt(text.length() - 1)));
    }

    /**
     * The same for one version of a value that may be long. Only what differs is taken apart again.
     *
     * @param earlier an earlier version, or null
     */
    public static Value of(Rope text, Value earlier) {
        int open = text.length() < Rope.LONG ? -1 : opening(text.substring(0, LongValue.HEAD), text.charAt(text.length() - 1));
        return open < 0 ? of(text.toString()) : new Value(null, new LongValue(text, open, earlier == null ? null : earlier.whole), open);
    }

    private static int opening(String head, char last) {
        if (head.charAt(0) == '"' || CLOSING.indexOf(last) < 0) return -1;
        int open = 0;
        while (open < head.length() && OPENING.indexOf(head.charAt(open)) < 0) open++;
        return open == head.length() ? -1 : open;
    }

    /** All of it. */
    public String text() {
        if (text == null) text = whole.text.toString();
        return text;
    }

    /** That of its text, which need not be written for this. */
    public int length() {
        return whole == null ? text.length() : whole.text.length();
    }

    /** The class of a record or object; empty for everything else. */
    public String name() {
        return whole != null ? whole.text.substring(0, open) : text.substring(0, Math.max(0, open));
    }

    /** What it holds, in order: components with their names, entries of a map with their keys, elements with empty names. */
    public List<Part> parts() {
        if (parts == null) parts = open < 0 ? List.of() : whole != null ? whole.parts() : readParts();
        return parts;
    }

    private List<Part> readParts() {
        var all = new ArrayList<Part>();
        for (String part : split(text.substring(open + 1, text.length() - 1))) all.add(readPart(part, text.charAt(open)));
        return List.copyOf(all);
    }

    /** @param part stripped of blanks */
    static Part readPart(String part, char bracket) {
        int at = endOfName(part, bracket);
        return at < 0 ? new Part("", of(part)) : new Part(part.substring(0, at).strip(), of(part.substring(at + 1).strip()));
    }

    /** -1 if the part has no name. */
    static int endOfName(String part, char bracket) {
        return bracket == '[' ? -1 : top(part, 0, bracket == '(' ? '=' : ':');
    }

    public boolean isList() {
        return whole != null ? whole.text.charAt(0) == '[' : text.startsWith("[");
    }

    /** The component with this name, or null. */
    Value part(String name) {
        for (Part p : parts()) if (p.name().equalsIgnoreCase(name)) return p.value();
        return null;
    }

    /** As a whole number, also that of a record around a single one, {@code Term(value=3)}; -1 if it is none. */
    public long number() {
        if (whole == null && text.matches("\\d{1,18}")) return Long.parseLong(text);
        return open > 0 && parts().size() == 1 ? parts().getFirst().value().number() : -1;
    }

    /** What stands between commas that are inside nothing. */
    private static List<String> split(String inside) {
        var all = new ArrayList<String>();
        int from = 0;
        for (int comma = top(inside, 0, ','); comma >= 0; comma = top(inside, from, ',')) {
            all.add(inside.substring(from, comma).strip());
            from = comma + 1;
        }
        if (!inside.substring(from).isBlank()) all.add(inside.substring(from).strip());
        return all;
    }

    /** Where, {@code from} there on, this sign first stands outside of brackets and quotes; -1 if nowhere. */
    private static int top(String text, int from, char sign) {
        return top(text, from, sign, 0);
    }

    /** @param brackets how many are open at {@code from} */
    static int top(CharSequence text, int from, char sign, int brackets) {
        int depth = brackets;
        boolean quoted = false;
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quoted) {
                if (c == '\\') i++;
                else if (c == '"') quoted = false;
            } else if (c == '"') {
                quoted = true;
            } else if (depth == 0 && c == sign) {
                return i;
            } else if (OPENING.indexOf(c) >= 0) {
                depth++;
            } else if (CLOSING.indexOf(c) >= 0) {
                depth--;
            }
        }
        return -1;
    }
}
