package distsys.trace.hidden;

import java.util.HexFormat;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * How a canonical text shows {@linkplain HiddenState hidden state}: as a first part in curly quotes, such as {@code Locale(“de_AT”)}, or
 * as {@code “?”} if it cannot be read.
 */
public final class ContentMarks {

    private static final char OPENING = '“', CLOSING = '”';
    private static final String UNKNOWN = "“?”";
    /** What separates the parts of a text, or the columns of a trace file. */
    private static final String RESERVED = "\"\\()[]{},=|?";
    /** A string, in which nothing is a mark; or a type's name and its mark. */
    private static final Pattern STRING_OR_MARK =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|(?<type>[\\w$]*+)\\((?<mark>“[^”]*+”)");

    private ContentMarks() {}

    /** @param content null if it is unknown */
    public static String of(String content) {
        if (content == null) return UNKNOWN;
        var mark = new StringBuilder().append(OPENING);
        for (char c : content.toCharArray()) {
            if (c < ' ' || c > '~' || RESERVED.indexOf(c) >= 0) mark.append("\\u").append(HexFormat.of().toHexDigits(c));
            else mark.append(c);
        }
        return mark.append(CLOSING).toString();
    }

    /** False if the text has no mark. For a text in Latin-1, as most are, this takes constant time. */
    public static boolean mayBeIn(String text) {
        return text.indexOf(OPENING) >= 0;
    }

    /** Whether the text has a value whose content is unknown. */
    public static boolean hasUnknown(String text) {
        return mayBeIn(text) && firstUnknown(text) != null;
    }

    private static MatchResult firstUnknown(String text) {
        if (!text.contains(UNKNOWN)) return null;
        return STRING_OR_MARK.matcher(text).results().filter(found -> UNKNOWN.equals(found.group("mark"))).findFirst().orElse(null);
    }

    /** @throws IllegalArgumentException naming the type, if the text has a value whose content is unknown */
    public static void requireKnown(String text) {
        MatchResult found = firstUnknown(text);
        if (found == null) return;
        throw new IllegalArgumentException("values of type " + found.group("type") + " cannot be compared, because their content is"
                + " in transient fields; use a record, a number, a string, an enum, or a collection of those");
    }
}
