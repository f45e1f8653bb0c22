package distsys.slips;

import java.util.ArrayDeque;

/** Finds an unmatched bracket or quote. The compiler notices a missing brace only at the end, so we go by the indentation. */
final class Brackets {

    private static final String OPENING = "([{", CLOSING = ")]}";

    private Brackets() {}

    /** Null if all of them match. */
    static Slip check(String source, int firstLine) {
        String code = SyntaxSlips.masked(source);
        if (code.contains("#")) return SyntaxSlips.onLine(source, code, code.indexOf('#'));
        if (code.contains("/*")) return at(source, code.indexOf("/*"), "this comment never ends: add */");
        var open = new ArrayDeque<Integer>();
        Slip unclosed = null, unopened = null;
        for (int i = 0; i < code.length(); i++) {
            char c = code.charAt(i);
            if (c == '"') {
                int close = code.indexOf('"', i + 1);
                if (close < 0 || !code.substring(i + 1, close).matches("_*")) return at(source, i, "this string never ends: add a \"");
                i = close;
            }
            boolean startsLine = !Character.isWhitespace(c) && i == Slip.lineStart(code, i) + indent(code, i);
            if (startsLine && !open.isEmpty() && code.charAt(open.peek()) == '{') {
                int depth = indent(code, i) - indent(code, statementStart(code, open.peek()));
                if (unclosed == null && (depth < 0 || depth == 0 && c != '}')) {
                    String next = "line " + (firstLine - 1 + at(source, i, "").line());
                    unclosed = at(source, open.peek(), "this { is never closed: add a }, probably before " + next);
                }
                if (unopened == null && c == '}' && depth > 0) unopened = unopened(source, code, i);
            }
            if (OPENING.indexOf(c) >= 0) open.push(i);
            if (CLOSING.indexOf(c) < 0) continue;
            char partner = OPENING.charAt(CLOSING.indexOf(c));
            if (open.isEmpty() || code.charAt(open.peek()) != partner) {
                if (count(code, c) <= count(code, partner) && !open.isEmpty()) {
                    return unclosed != null && code.charAt(open.peek()) == '{' ? unclosed : neverClosed(source, open.peek());
                }
                return c == '}' && unopened != null ? unopened : extra(source, i);
            }
            int opened = open.pop();
            if (unopened == null && c == '}' && indent(code, i) > indent(code, opened) && !startsLine) unopened = extra(source, i);
        }
        if (open.isEmpty()) return null;
        return unclosed != null && code.charAt(open.peek()) == '{' ? unclosed : neverClosed(source, open.peek());
    }

    /** A closing brace that is indented too far: the line above at the same depth may lack its opening brace. */
    private static Slip unopened(String source, String code, int brace) {
        for (int end = Slip.lineStart(code, brace) - 1; end > 0; end = Slip.lineStart(code, end) - 1) {
            String line = code.substring(Slip.lineStart(code, end), end).stripTrailing();
            if (line.isEmpty() || indent(code, end) > indent(code, brace)) continue;
            if (line.matches(".*[;{}]")) break;
            return at(source, Slip.lineStart(code, end) + line.length() - 1, "a block seems to start here: end this line with {");
        }
        return extra(source, brace);
    }

    /** Goes back over a condition or parameter list, which may span lines. */
    private static int statementStart(String code, int brace) {
        int at = brace;
        for (int depth = 0; at > 0 && (depth > 0 || code.charAt(at - 1) != '\n'); at--) {
            if (code.charAt(at - 1) == ')') depth++;
            if (code.charAt(at - 1) == '(') depth--;
        }
        return at;
    }

    private static Slip neverClosed(String source, int at) {
        char c = source.charAt(at);
        return at(source, at, "this " + c + " is never closed: add a " + CLOSING.charAt(OPENING.indexOf(c)));
    }

    private static Slip extra(String source, int at) {
        char c = source.charAt(at);
        return at(source, at, "this " + c + " closes nothing: remove it, or add the missing " + OPENING.charAt(CLOSING.indexOf(c)));
    }

    private static long count(String code, char bracket) {
        return code.chars().filter(c -> c == bracket).count();
    }

    private static int indent(String code, int at) {
        String line = code.substring(Slip.lineStart(code, at), Slip.lineEnd(code, at));
        return line.length() - line.stripLeading().length();
    }

    private static Slip at(String source, int at, String advice) {
        return new Slip(source, at, at + 1, advice, "");
    }
}
