package distsys.see.cast;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.Tone;
import java.util.List;
import java.util.Map;

/**
 * One entry of a log, as all pictures draw it. {@code play/cards.js} does the same on a board.
 *
 * @param term        negative if it has none
 * @param icon        null for none; it is left out where it has no room
 * @param isCommitted otherwise it is dashed and hollow
 */
public record LogEntry(long term, String words, Icon icon, Tone tone, boolean isCommitted) {

    /** From term 1 on. Red is missing, since it means a violation. */
    private static final List<Tone> TERMS = List.of(Tone.ID1, Tone.ID2, Tone.ID3, Tone.FAULT,
            Tone.WAIT, Tone.LEAD, Tone.REST, Tone.DONE);
    private static final int CORNER = 7;

    public static Tone toneOf(long term) {
        return term <= 0 ? Tone.REST : TERMS.get((int) ((term - 1) % TERMS.size()));
    }

    /** Draws it from its upper left corner. Sizes are in pixels. */
    public void draw(Canvas canvas, int x, int y, int width, int height) {
        Sheet sheet = canvas.sheet();
        String number = term < 0 ? "" : Long.toString(term);
        // Where there is room, so that the number does not read as a part of the words.
        if (sheet.width("word", "term " + number + words) + 40 <= width) number = "term " + number;
        int baseline = height / 2 + 5;
        canvas.open("c", tone.key(), x, y, Map.of());
        canvas.rectangle(isCommitted ? "tint" : "unsafe", 0, 0, width, height, CORNER);
        int start = words.isEmpty() ? (width - sheet.width("word", number)) / 2 : CORNER;
        if (term >= 0) {
            canvas.text("word", start, baseline, number);
            start += sheet.width("word", number) + (number.startsWith("term") ? 14 : 5);
        } else if (icon != null && sheet.width("lb", words) + 32 <= width) {
            Cast.icon(canvas, icon, "solid", "tint", start + 8, height / 2, 16);
            start += 21;
        }
        if (!words.isEmpty()) {
            canvas.text("lb", start, baseline, sheet.fit("lb", words, width - 3 - start));
        }
        canvas.close();
    }

    /** Marks an entry with a sign on its corner, and with a frame if it is a violation. */
    public static void flag(Canvas canvas, String sign, Tone tone, int x, int y, int width,
                            int height) {
        if (tone == Tone.HARM) frame(canvas, tone, x, y, width, height);
        Cast.badge(canvas, tone, null, sign, x + width - 4, y + 1, 7);
    }

    public static void frame(Canvas canvas, Tone tone, int x, int y, int width, int height) {
        canvas.open(tone);
        canvas.rectangle("outline", x, y, width, height, CORNER);
        canvas.close();
    }
}
