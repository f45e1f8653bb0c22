package distsys.see.view;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import java.util.Map;

/**
 * The smallest thing that changes in a view, drawn around or from the origin. Equal pieces look the same, so a film holds each once.
 * A rectangle with the look {@code flash} is invisible until the page lights it up.
 */
sealed interface Piece permits Piece.Disc, Piece.Head, Piece.Row, Piece.Entry, Piece.Earlier, Piece.Pill, Things {

    Sheet SHEET = Sheet.VIEW;
    /** Of a card's first line, of its other lines, and of a strip of cells, in pixels. */
    int HEAD = 24, LINE = 19, STRIP = 32;

    /** Where a card's lines lie in its width: always toward their node. */
    enum Align {
        LEFT, MIDDLE, RIGHT;

        int start(int width, int taken) {
            return (width - taken) * ordinal() / 2;
        }
    }

    Tone tone();

    void shapes(Canvas canvas);

    /** What it says, for a reader who asks why; empty if it says nothing. */
    default String words() {
        return "";
    }

    /** @param more a further group, or an empty string */
    default void draw(Canvas canvas, int x, int y, String more) {
        canvas.open("p", (tone().key() + " " + more).strip(), x, y, Map.of());
        shapes(canvas);
        canvas.close();
    }

    /** @param canvas an empty one, which collects the icons */
    default String svg(SvgCanvas canvas) {
        draw(canvas, 0, 0, "");
        return canvas.takeShapes();
    }

    /** A node. One that is too small for its body is a speck. */
    record Disc(Icon body, Tone tone, int radius, Face.Status status, boolean isCrowned) implements Piece {
        @Override public void shapes(Canvas canvas) {
            boolean isUp = status == Face.Status.UP, isQuiet = tone == Tone.REST;
            if (radius < Stage.LEAST_NAMED) {
                canvas.circle(isUp ? "speck" : "gone", 0, 0, radius);
                Icon sign = isUp ? Icon.CROWN : Icon.CRASH;
                if (status == Face.Status.CRASHED || isCrowned) canvas.icon("solid", sign, 0, 0, 0, 3 * radius / 2);
                return;
            }
            canvas.circle(!isUp ? "gone" : isQuiet ? "quiet" : "disc", 0, 0, radius);
            int size = radius * (body.layers().size() > 1 ? 14 : 12) / 10;
            if (isUp) {
                Cast.icon(canvas, body, "solid", isQuiet ? "tint" : "surface", 0, 0, size);
                if (isCrowned) canvas.icon("solid", Icon.CROWN, 0, 0, -radius, radius * 9 / 10);
                return;
            }
            canvas.turn(0, 0, status == Face.Status.CRASHED ? -15 : 0);
            Cast.icon(canvas, body, "faded", "paper", 0, 0, size * 9 / 10);
            canvas.close();
            if (status == Face.Status.ABSENT) return;
            Cast.badge(canvas, Tone.FAULT, status == Face.Status.CRASHED ? Icon.CRASH : Icon.PAUSE, "", radius * 4 / 5, -radius * 7 / 10,
                    Math.max(10, radius / 3));
        }
    }

    /** A node's name and its state, in smaller letters if they are long. Either may be empty. */
    record Head(String name, Tone ofName, String words, Tone tone, int width, Align align) implements Piece {
        static int width(String name, String state, boolean isLarge) {
            String look = isLarge ? "node" : "word";
            return SHEET.width(look, name) + SHEET.width(look, state) + (name.isEmpty() || state.isEmpty() ? 0 : isLarge ? 9 : 6);
        }

        @Override public void shapes(Canvas canvas) {
            boolean isLarge = !name.isEmpty() && width(name, words, true) <= width;
            String bold = isLarge ? "node" : "word", look = tone != Tone.REST ? bold : isLarge ? "state" : "small-state";
            String who = SHEET.fit(bold, name, words.isEmpty() ? width : Math.max(width / 2, width - width("", words, isLarge) - 6));
            int before = who.isEmpty() ? 0 : SHEET.width(bold, who) + (words.isEmpty() ? 0 : isLarge ? 9 : 6);
            String state = SHEET.fit(look, words, width - before);
            int x = align.start(width, before + SHEET.width(look, state)), base = name.isEmpty() ? 14 : 18;
            if (!state.isEmpty()) {
                canvas.rectangle("flash", x + before - 3, 0, SHEET.width(look, state) + 6, base + 5, 4);
                canvas.text(look, x + before, base, state);
            }
            if (who.isEmpty()) return;
            canvas.open(ofName);
            canvas.text(bold, x, base, who);
            canvas.close();
        }
    }

    /** A label and its value. Without a label it is the badge, or a line of text. */
    record Row(Face.Line line, Tone tone, int width, Align align) implements Piece {
        @Override public String words() {
            return line.label().isEmpty() ? line.value() : line.label() + ": " + value();
        }

        private String value() {
            return line.value().isEmpty() && !line.label().isEmpty() ? "–" : line.value();
        }

        @Override public void shapes(Canvas canvas) {
            if (value().isEmpty()) return;
            // A badge such as "term 2" reads like any other line.
            int space = line.label().isEmpty() && value().matches("\\p{L}+ \\d+") ? value().indexOf(' ') : -1;
            String label = space < 0 ? line.label() : value().substring(0, space), look = label.isEmpty() ? "lb" : "value";
            int gap = label.isEmpty() ? 0 : 5, room = width - gap - Math.min(SHEET.width("label", label), width / 2);
            boolean isCounted = !line.shorter().isEmpty() && SHEET.width(look, value()) > room * 3 / 2;
            boolean isNamed = !line.named().equals(line.value()) && SHEET.width(look, line.named()) <= room;
            String value = isNamed ? line.named() : SHEET.fit(look, isCounted ? line.shorter() : value().substring(space + 1), room);
            int taken = SHEET.width(look, value);
            label = SHEET.fit("label", label, width - taken - gap);
            int before = SHEET.width("label", label) + gap, x = align.start(width, before + taken);
            canvas.rectangle("flash", x + before - 3, 0, taken + 6, LINE, 4);
            if (line.isUnsynced()) canvas.rectangle("unsynced", x + before - 3, 1, taken + 6, LINE - 2, 3);
            if (gap > 0) canvas.text("label", x, 14, label);
            canvas.text(look, x + before, 14, value);
        }
    }

    /** An entry of a log; {@code cell} is null where the log has none yet. */
    record Entry(Face.Cell cell, Tone tone, long position, int width) implements Piece {
        @Override public String words() {
            return cell == null ? "" : "entry " + position + (cell.text().isEmpty() ? "" : ": " + cell.text())
                    + (cell.isCommitted() ? "" : ", not committed");
        }

        @Override public void shapes(Canvas canvas) {
            canvas.rectangle("flash", -2, 0, width + 1, STRIP, 8);
            if (cell == null) {
                canvas.circle("faded", width / 2 - 1, STRIP / 2, 1);
                return;
            }
            canvas.rectangle(cell.isCommitted() ? "tint" : "unsafe", 0, 3, width - 3, STRIP - 6, 7);
            String look = SHEET.width("word", cell.text()) <= width - 7 ? "word" : "small-word";
            String text = SHEET.fit(look, cell.text(), width - 5);
            canvas.text(look, (width - 3 - SHEET.width(look, text)) / 2, 21, text);
        }
    }

    /** How many entries come before those of a strip. */
    record Earlier(long count, int width) implements Piece {
        @Override public Tone tone() {
            return Tone.INK;
        }

        @Override public void shapes(Canvas canvas) {
            canvas.text("tag", width / 2 - 1, 20, count > 999 ? "…" : "+" + count);
        }
    }

    /** A message in flight, hollow if it is a reply. Without a label it is only an icon, and a routine one is a dot. */
    record Pill(String label, Tone tone, boolean isReply, boolean isDot) implements Piece {
        int width() {
            return label.isEmpty() ? 0 : SHEET.width("word", fitted()) + 42;
        }

        private String fitted() {
            return SHEET.fit("word", label, 150);
        }

        @Override public void shapes(Canvas canvas) {
            if (isDot) {
                canvas.circle(isReply ? "answer" : "badge", 0, 0, isReply ? 5 : 7);
                return;
            }
            int wide = Math.max(26, width());
            canvas.rectangle(isReply ? "answer" : "letter", -wide / 2, -13, wide, 26, 13);
            canvas.icon("solid", isReply ? Icon.REPLY : Icon.MESSAGE, 0, label.isEmpty() ? 0 : 17 - wide / 2, 0, 16);
            if (!label.isEmpty()) canvas.text("word", 30 - wide / 2, 5, fitted());
        }
    }
}
