package distsys.see.canvas;

import java.util.Map;

/** The legend of a picture: signs with their words, line by line. A page breaks the lines again at its own width. */
public final class Legend {

    private static final int NOTE = 18;

    private final Canvas canvas;
    private final int left, right;
    private int x, y, lineHeight = 20;

    /** @param middle of the first line */
    public Legend(Canvas canvas, int left, int right, int middle) {
        this.canvas = canvas;
        this.left = left;
        this.right = right;
        x = left;
        y = middle;
    }

    /** @param sign draws it from 0 to {@code width}, around the height 0 */
    public void item(String words, int width, Runnable sign) {
        item(words, "", width, sign);
    }

    /** The same for a sign that is drawn in a tone of the sheet. */
    public void item(String words, String tone, int width, Runnable sign) {
        int whole = width + 6 + canvas.sheet().width("key", words);
        if (x + whole > right) newLine();
        draw(words, tone, width, sign);
        x += whole + 18;
    }

    private void draw(String words, String tone, int width, Runnable sign) {
        canvas.open("k", tone, x, y, Map.of("data-width", Integer.toString(width)));
        sign.run();
        canvas.text("key", width + 6, 5, words);
        canvas.close();
    }

    /** Small print, on lines of its own. */
    public void note(String text) {
        newLine();
        canvas.open("note", "", 0, 0, Map.of());
        for (String line : canvas.sheet().wrap("axis", text, right - left, 2).split("\n")) {
            canvas.text("axis", left, y + 5, line);
            y += NOTE;
        }
        canvas.close();
    }

    /** An item whose words may be too long for one line. They take up to three. */
    public void longItem(String words, int width, Runnable sign) {
        String[] lines = canvas.sheet().wrap("key", words, right - left - width - 6, 3).split("\n");
        if (lines.length > 1) newLine();
        item(lines[0], width, sign);
        for (int i = 1; i < lines.length; i++) {
            y += NOTE;
            canvas.text("key", left + width + 6, y + 5, lines[i]);
            x = right;
        }
    }

    private void newLine() {
        if (x > left) y += lineHeight;
        x = left;
    }

    /** Puts the lines this far apart, for tall signs. */
    public Legend withLinesOf(int height) {
        lineHeight = height;
        return this;
    }

    /** The base line of the last words. */
    public int lastBase() {
        return bottom() - 5;
    }

    /** Where the last line ends. */
    public int bottom() {
        return x > left ? y + 10 : y - 8;
    }
}
