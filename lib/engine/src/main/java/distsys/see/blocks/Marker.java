package distsys.see.blocks;

import distsys.see.canvas.Tone;

/** Points at a place in a log, such as a match index, an offset or the entry that a read finds. */
public record Marker(Shape shape, int position, String words, Tone tone) {

    enum Shape { AFTER, AROUND, BELOW }

    /** A pointer to the end of the first so many entries. */
    public static Marker after(int entries, String words, Tone tone) {
        return new Marker(Shape.AFTER, entries, words, tone);
    }

    /** A frame around an entry, counting from 1. The words may be empty. */
    public static Marker around(int entry, String words, Tone tone) {
        return new Marker(Shape.AROUND, entry - 1, words, tone);
    }

    /** Only words, below an entry, counting from 1. */
    public static Marker below(int entry, String words, Tone tone) {
        return new Marker(Shape.BELOW, entry - 1, words, tone);
    }
}
