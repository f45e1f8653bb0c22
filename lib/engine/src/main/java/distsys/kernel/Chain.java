package distsys.kernel;

import java.util.LinkedList;
import java.util.List;

/** The names of a chain of calls, read backwards: {@code cluster}, {@code seed}, {@code run} of {@code cluster(3, A::new).seed(7).run}. */
final class Chain {

    private Chain() {}

    /** The chain whose last name is the end of {@code text}; empty if it begins with anything but a call. */
    static List<String> at(String text) {
        var names = new LinkedList<String>();
        int end = text.length();
        while (true) {
            int from = nameStart(text, end);
            if (from == end) return List.of();
            names.addFirst(text.substring(from, end));
            end = blanks(text, from);
            if (end == 0 || text.charAt(end - 1) != '.') return names;
            end = blanks(text, end - 1);
            if (end == 0 || text.charAt(end - 1) != ')') return List.of();
            end = blanks(text, opening(text, end - 1));
        }
    }

    /** Where the name that ends at {@code end} begins; {@code end} if there is none. */
    static int nameStart(String text, int end) {
        int from = end;
        while (from > 0 && Character.isJavaIdentifierPart(text.charAt(from - 1))) from--;
        return from;
    }

    /** Where the name of the call ends whose arguments the end of {@code text} is in; 0 if there is none. */
    static int callee(String text) {
        return blanks(text, opening(text, text.length()));
    }

    /** The chain of the call whose arguments the end of {@code text} is in. */
    static List<String> around(String text) {
        return at(text.substring(0, callee(text)));
    }

    /** Just behind a call, the end of its name: whoever has written {@code run.spaceTime()} asks about that. Elsewhere {@code cursor}. */
    static int called(String text, int cursor) {
        boolean behind = cursor > 0 && text.charAt(cursor - 1) == ')';
        int open = behind ? opening(text, cursor - 1) : 0;
        return open == 0 ? cursor : blanks(text, open);
    }

    /** Where the bracket opens that closes at {@code at}, or is still open there; 0 if none is, or if a statement begins in between. */
    private static int opening(String text, int at) {
        int depth = 1;
        for (int i = at - 1; i >= 0; i--) {
            char c = text.charAt(i);
            if (c == ')') depth++;
            else if (c == '(' && --depth == 0) return i;
            else if (c == ';' && depth == 1) return 0;
        }
        return 0;
    }

    private static int blanks(String text, int end) {
        while (end > 0 && Character.isWhitespace(text.charAt(end - 1))) end--;
        return end;
    }
}
