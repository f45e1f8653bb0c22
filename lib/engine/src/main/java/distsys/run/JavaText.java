package distsys.run;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells Java code from its comments and literals: strings, text blocks and characters. It does not
 * parse, so it also works on code that is wrong or half typed.
 */
public final class JavaText {

    /** Leaves an unclosed comment or literal as code, so that advice can point to it. */
    private static final Pattern CLOSED = pattern("");
    /** An unclosed string ends with its line, and a comment or text block with the text. */
    private static final Pattern CLOSED_OR_NOT = pattern("?");

    private JavaText() {}

    /** Possessive, because a greedy loop uses stack for each character of a recorded run. */
    private static Pattern pattern(String closing) {
        String lineComment = "//[^\n]*";
        String blockComment = "/\\*(?:[^*]++|\\*(?!/))*+(?:\\*/)" + closing;
        String textBlock = "\"{3}(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+(?:\"{3})" + closing;
        String string = "\"(?:[^\"\\\\\n]++|\\\\.)*+\"" + closing;
        String character = "'(?:[^'\\\\\n]++|\\\\.)++'";
        return Pattern.compile(
                String.join("|", lineComment, blockComment, textBlock, string, character),
                Pattern.DOTALL);
    }

    /** The comments and literals, in order. */
    public static List<MatchResult> commentsAndLiterals(String text) {
        return CLOSED.matcher(text).results().toList();
    }

    /** Replaces each comment and literal with what {@code mask} makes of it. */
    public static String masked(String text, UnaryOperator<String> mask) {
        return CLOSED.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(mask.apply(found.group())));
    }

    /** With a space for each comment and literal, so that every word left is the program's. */
    public static String code(String text) {
        return CLOSED.matcher(text).replaceAll(" ");
    }

    /** Like {@link #code}, for a text that may break off inside a comment or a string. */
    public static String codeSoFar(String text) {
        return CLOSED_OR_NOT.matcher(text).replaceAll(" ");
    }

    /** Keeps the literals. A comment that is never closed takes the rest of the text with it. */
    public static String withoutComments(String text) {
        return CLOSED_OR_NOT.matcher(text)
                .replaceAll(found -> text.charAt(found.start()) == '/' ? "" : "$0");
    }
}
