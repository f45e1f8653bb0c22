package distsys.see.blocks;

import static distsys.see.blocks.BlocksScene.SHEET;
import static distsys.see.blocks.Layout.HEIGHT;
import static distsys.see.blocks.Layout.LINE;

import distsys.see.blocks.Copies.Mark;
import distsys.see.blocks.Copies.Piece;
import distsys.see.blocks.Row.Part;
import distsys.see.blocks.Row.Status;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.cast.Casting;
import distsys.see.cast.LogEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Draws the rows of one frame.
 *
 * @param first       the first position that has room
 * @param odd         the tone of an entry that differs
 * @param knowsCommit whether an entry with a term is dashed until it is committed
 */
record RowPainter(Canvas canvas, Layout layout, int first, Casting casting, Tone odd,
                  boolean knowsCommit) {

    int x(int position) {
        int column = Math.clamp(position - first, 0, layout.shown());
        return layout.left() + column * layout.cell();
    }

    private boolean shows(int position) {
        return position >= first && position < first + layout.shown();
    }

    /** The words below the name. */
    static String role(Row row) {
        if (row.status() == Status.CRASHED && row.part() != Part.READER) return "crashed";
        return row.role().equals(row.name()) ? "" : row.role();
    }

    /** "4" for "term 4". */
    static String brief(String label) {
        return label.replaceFirst("^\\p{L}+ (\\d+)$", "$1");
    }

    void draw(Row row, List<Piece> pieces, Row.Note note, int y) {
        drawName(row, y);
        boolean isDown = row.status() == Status.CRASHED;
        if (isDown && row.part() != Part.CLIENT) {
            canvas.open(Tone.REST);
            for (int x = x(row.blocks().size()) + 4; x + 18 < layout.end(); x += 16) {
                canvas.line("hatch", x, y + HEIGHT - 1, x + 16, y + 1);
            }
            canvas.close();
        }
        for (Piece piece : pieces) {
            if (piece.block() != null && piece.block().term() >= 0) drawEntries(row, piece, y);
            else if (piece.mark() == Mark.DIFFERENT || piece.mark() == Mark.EXTRA) {
                drawMismatch(piece, y);
            } else if (!isDown || piece.mark() != Mark.MISSING) {
                drawPiece(piece, isDown && row.part() != Part.READER, y);
            }
        }
        if (pieces.isEmpty() && row.part() != Part.CLIENT && !isDown) {
            canvas.text("sub", layout.left() + 4, y + 22, "empty");
        }
        drawMarkers(row, y);
        drawNote(note, row.part() == Part.CLIENT, y);
    }

    private void drawName(Row row, int y) {
        boolean leads = row.status() == Status.LEADS;
        Tone tone = leads ? Tone.LEAD : row.status() == Status.CRASHED ? Tone.FAULT : Tone.REST;
        int x = Canvas.MARGIN + (layout.isNarrow() ? 0 : Layout.ICON);
        int room = layout.left() - x - 4;
        if (!layout.isNarrow()) {
            Icon body = row.part() == Part.CLIENT ? Icon.PERSON : casting.body(row.name());
            Icon icon = leads ? Icon.CROWN : tone == Tone.FAULT ? Icon.CRASH : body;
            Cast.body(canvas, icon, tone, Canvas.MARGIN + 11, y + HEIGHT / 2, 26);
        }
        String role = role(row);
        canvas.open(tone);
        canvas.text(tone == Tone.REST ? "who" : "word", x, y + (role.isEmpty() ? 22 : 14),
                SHEET.fit("who", row.name(), room));
        if (!role.isEmpty()) canvas.text("axis", x, y + 30, SHEET.fit("axis", role, room));
        canvas.close();
    }

    private void drawEntries(Row row, Piece piece, int y) {
        long term = piece.block().term();
        int width = layout.cell() - 3;
        for (int position = piece.from(); position < piece.to(); position++) {
            if (!shows(position)) continue;
            new LogEntry(term, width < 40 ? "" : piece.block().words(), null, LogEntry.toneOf(term),
                    !knowsCommit || position < row.committed())
                    .draw(canvas, x(position), y, width, HEIGHT);
            if (piece.mark() == Mark.NONE) continue;
            LogEntry.flag(canvas, piece.mark() == Mark.EXTRA ? "+" : "≠",
                    odd == Tone.HARM ? odd : Tone.INK, x(position), y, width, HEIGHT);
        }
    }

    private void drawPiece(Piece piece, boolean isDown, int y) {
        int x = x(piece.from());
        int width = x(piece.to()) - x - 3;
        if (width <= 0) return;
        boolean repeats = piece.mark() == Mark.DUPLICATE;
        boolean isMissing = piece.mark() == Mark.MISSING;
        Tone tone = isMissing ? Tone.WAIT
                : piece.block() == null || isDown ? Tone.REST : toneOf(piece);
        canvas.open("t", tone.key(), x, y, Map.of());
        String look = piece.block() != null ? repeats ? "solid" : "tint"
                : isMissing ? "lacking" : "hole";
        canvas.rectangle(look, 0, 0, width, HEIGHT, 7);
        for (int at = layout.cell() - 1; at < width; at += layout.cell()) {
            canvas.line("notch", at, HEIGHT - 7, at, HEIGHT - 1);
        }
        String label = piece.label().strip();
        if (SHEET.width("word", label) > width - 2) {
            label = piece.block() == null ? "–" : brief(piece.label());
        }
        canvas.text(repeats ? "white-mid" : "word-mid", width / 2, 22,
                SHEET.fit("word", label, width));
        canvas.close();
    }

    /** An entry that is named after a person has that person's colour. */
    private Tone toneOf(Piece piece) {
        if (piece.block().tone() != null) return piece.block().tone();
        return casting.phrases(piece.label()).stream().map(Casting.Phrase::tone)
                .filter(tone -> tone != Tone.INK).findFirst().orElse(Tone.LEAD);
    }

    /**
     * One box per entry if the label fits, so that they can be counted. The sign has its own line:
     * before a label it reads as "not".
     */
    private void drawMismatch(Piece piece, int y) {
        boolean fits = SHEET.width("word", brief(piece.label())) <= layout.cell() - 4;
        int step = fits ? 1 : piece.to() - piece.from();
        String verdict = piece.mark() == Mark.EXTRA ? "+ extra" : "≠ differs";
        for (int i = piece.from(); i < piece.to(); i += step) {
            int width = x(i + step) - x(i) - 3;
            if (width <= 0) continue;
            boolean isWide = SHEET.width("word", piece.label()) > width - 2;
            String label = isWide ? brief(piece.label()) : piece.label();
            canvas.open("t", odd.key(), x(i), y, Map.of());
            canvas.rectangle("box", 0, 0, width, HEIGHT, 7);
            canvas.text("word-mid", width / 2, LINE, SHEET.fit("word", label, width));
            canvas.text("word-mid", width / 2, 2 * LINE - 1,
                    SHEET.width("word", verdict) > width - 2 ? verdict.substring(0, 1) : verdict);
            canvas.close();
        }
    }

    /** Words that would cover earlier ones move to the right. */
    private void drawMarkers(Row row, int top) {
        int y = top + HEIGHT;
        int free = layout.left() - 8;
        List<Marker> markers = row.markers().stream()
                .sorted(Comparator.comparingInt(Marker::position)).toList();
        if (row.committed() > first) {
            int end = x(row.committed()) - 4;
            int length = SHEET.width("small-word", "committed");
            canvas.open(Tone.DONE);
            bracket(canvas, layout.left() + 1, end, y + 5, y + 1);
            canvas.text("small-word", layout.left(), y + 19, "committed");
            canvas.close();
            free = layout.left() + length + 8;
        }
        for (Marker marker : markers) {
            boolean isAfter = marker.shape() == Marker.Shape.AFTER;
            if (!shows(marker.position()) && !(isAfter && shows(marker.position() - 1))) continue;
            int x = x(marker.position());
            int length = SHEET.width("small-word", marker.words());
            if (marker.shape() == Marker.Shape.AROUND) {
                LogEntry.frame(canvas, marker.tone(), x - 1, top - 1, layout.cell() - 1,
                        HEIGHT + 2);
            }
            int wish = isAfter ? x + 7 : x + (layout.cell() - 3 - length) / 2;
            // Arrows and notes lie beyond the end of the logs.
            if (isAfter && wish + length > layout.end()) wish = x - 9 - length;
            int start = Math.max(free, Math.min(wish, layout.end() - length));
            canvas.open(marker.tone());
            if (isAfter) {
                canvas.line("stroke", x - 1, top, x - 1, y + 8);
                canvas.polygon("solid", x - 1, y + 1, x - 6, y + 9, x + 4, y + 9);
            }
            if (length > 0) canvas.text("small-word", start, y + 19, marker.words());
            canvas.close();
            if (length > 0) free = start + length + 4;
        }
    }

    private void drawNote(Row.Note note, boolean hasNoLog, int top) {
        if (note.words().isEmpty()) return;
        canvas.open(note.tone());
        if (layout.notes() == 0) {
            int room = layout.right() - layout.left();
            canvas.text("small-word", layout.left(), top + (hasNoLog ? 22 : layout.pitch() - 9),
                    SHEET.fit("small-word", note.words(), room));
        } else {
            int room = layout.right() - layout.notes();
            List<String> lines = SHEET.wrap("word", note.words(), room, 2).lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                canvas.text("word", layout.notes(), top + 30 - 8 * lines.size() + 16 * i,
                        lines.get(i));
            }
        }
        canvas.close();
    }

    static void bracket(Canvas canvas, int left, int right, int y, int tips) {
        canvas.path("stroke", "M%d %dL%d %d %d %d %d %d".formatted(left, tips, left, y, right, y,
                right, tips));
    }
}
