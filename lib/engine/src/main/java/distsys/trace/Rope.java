package distsys.trace;

import java.util.Arrays;

/**
 * An immutable text that is made of slices of strings, so that the versions of a long value can
 * share them. Where two ropes share a slice, comparing it costs nothing.
 */
public final class Rope {

    /** In characters. A shorter text is cheaper to copy than to share. */
    public static final int LONG = 2_000;

    private final String[] strings;
    /** For each slice, where it begins in its string, and where it ends in the rope. */
    private final int[] offsets, ends;

    private Rope(String[] strings, int[] offsets, int[] ends) {
        this.strings = strings;
        this.offsets = offsets;
        this.ends = ends;
    }

    public static Rope of(String text) {
        return new Rope(new String[] {text}, new int[1], new int[] {text.length()});
    }

    public int length() {
        return ends[ends.length - 1];
    }

    public char charAt(int index) {
        int slice = sliceAt(index);
        return strings[slice].charAt(index + shift(slice));
    }

    /** The part from {@code from} up to {@code to}, which is excluded. */
    public Rope slice(int from, int to) {
        return new Builder(0).append(this, from, to).rope();
    }

    /** The same as a string. It stops at the rope's end, if that comes first. */
    public String substring(int from, int to) {
        int end = Math.min(to, length());
        if (from >= end) return "";
        if (strings.length == 1) return strings[0].substring(offsets[0] + from, offsets[0] + end);
        var out = new StringBuilder(end - from);
        for (int slice = sliceAt(from), at = from; at < end; at = ends[slice++]) {
            int shift = shift(slice);
            out.append(strings[slice].substring(at + shift, Math.min(end, ends[slice]) + shift));
        }
        return out.toString();
    }

    /** Where this word first stands; -1 if nowhere. */
    public int indexOf(String word) {
        for (int slice = 0, start = 0; slice < ends.length; start = ends[slice++]) {
            int shift = shift(slice), edge = Math.max(start, ends[slice] - word.length() + 1);
            int inside = strings[slice].indexOf(word, start + shift, ends[slice] + shift);
            if (inside >= 0) return inside - shift;
            int across = substring(edge, ends[slice] + word.length() - 1).indexOf(word);
            if (across >= 0) return edge + across;
        }
        return -1;
    }

    /** How many characters from {@code from} on equal those of the other from {@code theirs} on. */
    public int common(int from, Rope other, int theirs) {
        int most = Math.min(length() - from, other.length() - theirs), same = 0;
        for (int i = sliceAt(from), j = other.sliceAt(theirs); same < most;) {
            int size = Math.min(ends[i] - from, other.ends[j] - theirs) - same;
            int equal = common(strings[i], from + same + shift(i),
                    other.strings[j], theirs + same + other.shift(j), size);
            same += equal;
            if (equal < size) break;
            if (from + same == ends[i]) i++;
            if (theirs + same == other.ends[j]) j++;
        }
        return same;
    }

    private static int common(String one, int i, String other, int j, int most) {
        if (one == other && i == j) return most;
        int same = 0, stride = 256;
        while (same + stride <= most && one.regionMatches(i + same, other, j + same, stride)) {
            same += stride;
        }
        while (same < most && one.charAt(i + same) == other.charAt(j + same)) same++;
        return same;
    }

    private int sliceAt(int index) {
        int found = Arrays.binarySearch(ends, index);
        return found >= 0 ? found + 1 : -found - 1;
    }

    /** What to add to an index of the rope to get that of the slice's string. */
    private int shift(int slice) {
        return offsets[slice] - (slice == 0 ? 0 : ends[slice - 1]);
    }

    @Override public String toString() {
        return substring(0, length());
    }

    /** Copies short texts and shares long ones. */
    static final class Builder {

        private static final int SHORTEST_SLICE = 512;

        private final StringBuilder loose;
        private String[] strings = {};
        private int[] offsets = {}, ends = {};
        private int slices;

        Builder(int expectedLength) {
            loose = new StringBuilder(Math.min(expectedLength, LONG));
        }

        Builder append(char c) {
            loose.append(c);
            return this;
        }

        Builder append(String text) {
            if (text.length() < LONG) loose.append(text);
            else append(text, 0, text.length());
            return this;
        }

        Builder append(Rope rope, int from, int to) {
            for (int slice = rope.sliceAt(from), at = from; at < to; at = rope.ends[slice++]) {
                int shift = rope.shift(slice);
                append(rope.strings[slice], at + shift, Math.min(to, rope.ends[slice]) + shift);
            }
            return this;
        }

        private void append(String text, int from, int to) {
            if (to - from < SHORTEST_SLICE) {
                loose.append(text, from, to);
            } else {
                flush();
                add(text, from, to);
            }
        }

        int length() {
            return (slices == 0 ? 0 : ends[slices - 1]) + loose.length();
        }

        private void flush() {
            String text = loose.toString();
            loose.setLength(0);
            if (!text.isEmpty()) add(text, 0, text.length());
        }

        private void add(String text, int from, int to) {
            if (slices == strings.length) resize(2 * slices + 8);
            strings[slices] = text;
            offsets[slices] = from;
            ends[slices] = length() + to - from;
            slices++;
        }

        private void resize(int size) {
            strings = Arrays.copyOf(strings, size);
            offsets = Arrays.copyOf(offsets, size);
            ends = Arrays.copyOf(ends, size);
        }

        /**
         * Each version has its own table of slices, and joining them copies the text. The limit
         * makes both cost about the square root of the length.
         */
        Rope rope() {
            Rope rope = unjoined();
            return slices > 8 + Math.sqrt(rope.length()) / 8 ? of(rope.toString()) : rope;
        }

        /** However many slices it has: for a text that is compared, but is not the next's base. */
        Rope unjoined() {
            flush();
            if (slices == 0) return of("");
            resize(slices);
            return new Rope(strings, offsets, ends);
        }

        @Override public String toString() {
            return slices == 0 ? loose.toString() : rope().toString();
        }
    }
}
