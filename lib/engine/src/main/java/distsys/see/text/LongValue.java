package distsys.see.text;

import distsys.see.text.Value.Part;
import distsys.trace.Rope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Takes a long {@link Value} apart, and skips what an earlier version has shown already. */
final class LongValue {

    /** A class's or a part's name is looked for in so many characters. */
    static final int HEAD = 200;
    private static final int WINDOW = 1_024;

    final Rope text;
    private final int open;
    /** One that has been taken apart; null if there is none, or once this one has been. */
    private LongValue earlier;
    private List<Part> parts;
    /** Where each part begins, just after its bracket or comma, and then the text's length. */
    private int[] starts;

    LongValue(Rope text, int open, LongValue earlier) {
        this.text = text;
        this.open = open;
        this.earlier = earlier == null || earlier.parts != null ? earlier : earlier.earlier;
    }

    List<Part> parts() {
        if (parts == null) read();
        return Collections.unmodifiableList(parts);
    }

    private void read() {
        int same = earlier == null ? 0 : text.common(0, earlier.text, 0);
        int kept = same > open ? earlier.partAt(Math.min(same, text.length() - 1)) : 0;
        parts = new ArrayList<>(kept == 0 ? List.of() : earlier.parts.subList(0, kept));
        starts = kept == 0 ? new int[] {open + 1, 0} : Arrays.copyOf(earlier.starts, kept + 8);
        var inside = new Inside();
        for (int i = kept; starts[i] < text.length(); i++) {
            boolean hasGuide = earlier != null && i < earlier.parts.size();
            Value guide = hasGuide ? earlier.parts.get(i).value() : null;
            int comma = commaAfter(i, guide, inside), end = comma < 0 ? inside.length() : comma;
            if (i + 1 == starts.length) starts = Arrays.copyOf(starts, 2 * starts.length);
            starts[i + 1] = end + 1;
            if (comma >= 0 || end - starts[i] >= Rope.LONG
                    || !text.substring(starts[i], end).isBlank()) {
                parts.add(part(starts[i], end, guide));
            }
        }
        earlier = null;
    }

    /** The last part that begins at or before this index, which must be behind the bracket. */
    private int partAt(int index) {
        int found = Arrays.binarySearch(starts, 0, parts.size(), index);
        return Math.max(0, found >= 0 ? found : -found - 2);
    }

    /** As far as the part reads like its guide, it has the same brackets, and no such comma. */
    private int commaAfter(int part, Value guide, Inside inside) {
        int from = starts[part], brackets = 0;
        if (guide != null && guide.whole != null) {
            int sameUntil = from + text.common(from, earlier.text, earlier.starts[part]);
            int base = from - earlier.starts[part] + earlier.startOfValue(part);
            for (LongValue value = guide.whole; value != null && base + value.open < sameUntil
                    && !value.parts().isEmpty(); brackets++) {
                int within = value.partAt(sameUntil - base);
                from = base + value.starts[within];
                base += value.startOfValue(within);
                value = value.parts.get(within).value().whole;
            }
        }
        return Value.top(inside, from, ',', brackets);
    }

    private int startOfValue(int part) {
        return starts[part + 1] - 1 - parts.get(part).value().length();
    }

    private Part part(int from, int to, Value guide) {
        char bracket = text.charAt(open);
        String head = to - from < Rope.LONG ? "" : text.substring(from, from + HEAD);
        int name = Value.endOfName(head, bracket);
        if (head.isEmpty() || name < 0 && bracket != '['
                || Character.isWhitespace(text.charAt(to - 1))) {
            return Value.readPart(text.substring(from, to).strip(), bracket);
        }
        int start = from + name + 1;
        while (Character.isWhitespace(text.charAt(start))) start++;
        return new Part(head.substring(0, Math.max(0, name)).strip(),
                Value.of(text.slice(start, to), guide));
    }

    /** The text without its closing bracket, for reading from left to right. */
    private final class Inside implements CharSequence {

        private String window = "";
        private int start;

        @Override public int length() {
            return text.length() - 1;
        }

        @Override public char charAt(int index) {
            if (index < start || index >= start + window.length()) {
                start = index;
                window = text.substring(index, index + WINDOW);
            }
            return window.charAt(index - start);
        }

        @Override public CharSequence subSequence(int from, int to) {
            return text.substring(from, to);
        }
    }
}
