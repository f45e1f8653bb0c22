package distsys.see.view;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import java.util.Map;

/**
 * The smallest thing that changes in a view, drawn around or from the origin. Equal pieces look the same, so a film holds each once.
 * A rectangle with the look {@code flash} is invisible until the page lights it up.
 */
sealed interface Piece {

    Sheet SHEET = Sheet.VIEW;
    /** Of a line of a card, and of a strip of cells, in pixels. */
    int LINE = 17, STRIP = 22;

    /** The classes that choose its colours. */
    String tone();

    void shapes(Canvas canvas);

    /** What it says, for a reader who asks why; empty if it says nothing. */
    default String words() {
        return "";
    }

    /** @param more a further tone, or an empty string */
    default void draw(Canvas canvas, int x, int y, String more) {
        canvas.open("p", (tone() + " " + more).strip(), x, y, Map.of());
        shapes(canvas);
        canvas.close();
    }

    default String svg() {
        var canvas = new SvgCanvas(SHEET).keepingWidths();
        draw(canvas, 0, 0, "");
        return canvas.shapes();
    }

    /** The tone of a colour of the palette. */
    static String tone(int look) {
        return look == 0 ? "" : "c" + look;
    }

    static void cross(Canvas canvas, int x, int y, int reach) {
        canvas.line("cross", x - reach, y - reach, x + reach, y + reach);
        canvas.line("cross", x - reach, y + reach, x + reach, y - reach);
    }

    /** A name in the middle of this width, in smaller letters if it is long. */
    static void name(Canvas canvas, String name, int x, int y, int width) {
        String look = SHEET.width("name", name) <= width ? "name" : "tiny";
        canvas.text(look, x, y + 4, SHEET.fit(look, name, width));
    }

    /** A node. A client is square, and a dot has no name. */
    record Disc(String name, String tone, int radius, boolean isClient, boolean isCrashed) implements Piece {
        @Override public void shapes(Canvas canvas) {
            if (isClient) canvas.rectangle("disc", 1 - radius, 1 - radius, 2 * radius - 2, 2 * radius - 2, radius / 3);
            else canvas.circle("disc", 0, 0, radius);
            if (!name.isEmpty()) Piece.name(canvas, name, 0, 0, 2 * radius - 3);
            int corner = name.isEmpty() ? 0 : radius * 3 / 4;
            if (isCrashed) cross(canvas, corner, -corner, Math.min(5, radius / 2));
        }
    }

    /** The state in the top left corner of a card. */
    record Word(String words, String tone, int width) implements Piece {
        @Override public void shapes(Canvas canvas) {
            String fitted = SHEET.fit("word", words, width);
            canvas.rectangle("flash", -3, 0, SHEET.width("word", fitted) + 6, LINE, 4);
            canvas.text("word", 0, 13, fitted);
        }
    }

    /** A label on the left and a value on the right. Without a label it is the badge. */
    record Row(Face.Line line, int width) implements Piece {
        @Override public String tone() {
            return "";
        }

        @Override public String words() {
            return line.label().isEmpty() ? line.value() : line.label() + ": " + value();
        }

        private String value() {
            return line.value().isEmpty() && !line.label().isEmpty() ? "–" : line.value();
        }

        @Override public void shapes(Canvas canvas) {
            int gap = line.label().isEmpty() ? 0 : 6, room = width - gap - Math.min(SHEET.width("label", line.label()), width / 2);
            boolean isCounted = !line.shorter().isEmpty() && SHEET.width("value", value()) > room * 3 / 2;
            boolean isNamed = !line.named().equals(line.value()) && SHEET.width("value", line.named()) <= room;
            String value = isNamed ? line.named() : SHEET.fit("value", isCounted ? line.shorter() : value(), room);
            int taken = SHEET.width("value", value);
            canvas.rectangle("flash", width - taken - 3, 0, taken + 6, LINE, 4);
            if (line.isUnsynced()) canvas.rectangle("unsynced", width - taken - 3, 1, taken + 6, LINE - 2, 3);
            if (gap > 0) canvas.text("label", 0, 13, SHEET.fit("label", line.label(), width - taken - gap));
            canvas.text("value", width, 13, value);
        }
    }

    /** An entry of a log, coloured by its term; {@code cell} is null where the log has none yet. */
    record Entry(Face.Cell cell, long position, int width) implements Piece {
        private static final int[] LOOKS = {3, 4, 5, 2, 1};

        static String toneOfTerm(long term) {
            return Piece.tone(term < 0 ? 1 : LOOKS[Math.floorMod(term - 1, LOOKS.length)]);
        }

        @Override public String tone() {
            return cell == null ? "" : toneOfTerm(cell.term());
        }

        @Override public String words() {
            return cell == null ? "" : "entry " + position + (cell.text().isEmpty() ? "" : ": " + cell.text())
                    + (cell.isCommitted() ? "" : ", not committed");
        }

        @Override public void shapes(Canvas canvas) {
            canvas.rectangle("flash", -2, -1, width + 2, STRIP, 5);
            canvas.rectangle(cell == null ? "vacant" : cell.isCommitted() ? "solid" : "dashed", 0, 1, width - 2, STRIP - 4, 3);
            if (cell != null) {
                canvas.text(cell.isCommitted() ? "light" : "dark", width / 2 - 1, 14, SHEET.fit("dark", cell.text(), width - 4));
            }
        }
    }

    /** How many entries come before those of a strip. */
    record Earlier(long count, int width) implements Piece {
        @Override public String tone() {
            return "";
        }

        @Override public void shapes(Canvas canvas) {
            canvas.text("tag", width / 2 - 1, 14, count > 999 ? "…" : "+" + count);
        }
    }

    /** A message in flight: hollow if it is an answer, and a dot if it has no label. */
    record Pill(String label, String tone, boolean isHollow) implements Piece {
        int width() {
            return label.isEmpty() ? 0 : SHEET.width("says", fitted()) + 14;
        }

        private String fitted() {
            return SHEET.fit("says", label, 150);
        }

        @Override public void shapes(Canvas canvas) {
            String look = isHollow ? "hollow" : "full";
            if (label.isEmpty()) {
                canvas.circle(look, 0, 0, isHollow ? 4 : 5);
                return;
            }
            canvas.rectangle(look, -width() / 2, -10, width(), 20, 10);
            canvas.text(isHollow ? "answers" : "says", 0, 4, fitted());
        }
    }
}
