package distsys.slips;

import java.util.List;

/**
 * A mistake at the characters from {@code start} up to {@code end} of {@code source}.
 *
 * @param advice   what is wrong and what to write instead; null if we have nothing to add to the compiler's message
 * @param compiler the compiler's message, or an empty string
 */
public record Slip(String source, int start, int end, String advice, String compiler) {

    /** The line in the source, counted from 1. */
    public int line() {
        return 1 + (int) source.substring(0, start).chars().filter(c -> c == '\n').count();
    }

    /** The line's text, and a row of carets under the mistake. {@code web/page/editor.js} reads this format. */
    public List<String> excerpt() {
        int from = lineStart(source, start), to = lineEnd(source, start);
        return List.of("    " + source.substring(from, to),
                "    " + source.substring(from, start).replaceAll("[^\t]", " ") + "^".repeat(Math.max(1, Math.min(end, to) - start)));
    }

    static int lineStart(String text, int at) {
        return text.lastIndexOf('\n', at - 1) + 1;
    }

    static int lineEnd(String text, int at) {
        int end = text.indexOf('\n', at);
        return end < 0 ? text.length() : end;
    }
}
