package distsys.kernel;

import distsys.run.JavaText;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The header of a class around the cursor. It is found by counting braces, because code that is being typed rarely parses.
 *
 * @param name       empty for an anonymous class
 * @param supertypes as written, without type arguments
 */
record Enclosing(String name, List<String> supertypes) {

    private static final Pattern NAMED =
            Pattern.compile("(?<![\\w.])(?:class|interface|enum|record)\\s+(\\w+)\\s*(?:\\([^)]*\\))?([\\w\\s.,]*)$");
    private static final Pattern ANONYMOUS = Pattern.compile("\\bnew\\s+([\\w.]+)\\s*\\((?:[^()]++|\\([^()]*\\))*+\\)\\s*$");

    /** The classes that are open at the end of {@code text}, innermost first; none if it ends inside a comment or a string. */
    static List<Enclosing> atEndOf(String text) {
        String code = JavaText.codeSoFar(text + ";");
        if (!code.endsWith(";")) return List.of();
        var open = new ArrayDeque<String>();
        for (int at = 0, start = 0; at < code.length(); at++) {
            char c = code.charAt(at);
            if (c == '{') open.push(code.substring(start, at));
            if (c == '}') open.poll();
            if (c == '{' || c == '}' || c == ';') start = at + 1;
        }
        return open.stream().map(Enclosing::of).filter(one -> !one.name.isEmpty() || !one.supertypes.isEmpty()).toList();
    }

    /** Reads the text before a brace. If that opens no class, the result has neither a name nor supertypes. */
    static Enclosing of(String header) {
        String plain = Described.erased(header);
        Matcher named = NAMED.matcher(plain), anonymous = ANONYMOUS.matcher(plain);
        if (!named.find()) return new Enclosing("", anonymous.find() ? List.of(anonymous.group(1)) : List.of());
        return new Enclosing(named.group(1), Arrays.stream(named.group(2).split("[\\s,]+")).takeWhile(word -> !word.equals("permits"))
                .filter(word -> !word.matches("|extends|implements")).toList());
    }
}
