package distsys.see.blocks;

import distsys.see.canvas.Canvas;
import distsys.see.html.Sizes;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Where the parts of a picture of logs go at one width, in pixels. It is the same in all frames.
 *
 * @param left  where the entries begin; each takes {@code cell}, and {@code shown} have room
 * @param notes where the notes begin, or 0 if they go below their rows
 * @param pitch from one row to the next
 */
record Layout(int left, int cell, int shown, int notes, int right, int pitch, boolean isNarrow) {

    static final int HEIGHT = 34, LINE = 15, ICON = 27, MARKERS = 20, ARROWS = 30;
    /** More blocks would not fit into an output. */
    private static final int MOST_DRAWN = 200;

    /** @param narrowest and {@code widest} limit the width of an entry */
    static Layout of(List<Copies> frames, int width, int narrowest, int widest) {
        List<Row> rows = frames.stream().flatMap(frame -> frame.rows().stream()).toList();
        boolean isNarrow = width == Sizes.NARROW;
        int words = most(rows, row -> Math.max(BlocksScene.SHEET.width("who", row.name()),
                BlocksScene.SHEET.width("axis", RowPainter.role(row))));
        int left = Canvas.MARGIN + (isNarrow ? 0 : ICON)
                + Math.clamp(words + 8, 44, isNarrow ? 76 : 120);
        int noted = frames.stream().mapToInt(frame -> most(frame.rows(),
                row -> BlocksScene.SHEET.width("word", noteOf(frame, row, isNarrow).words())))
                .max().orElse(0);
        int beside = isNarrow || noted == 0 ? 0 : Math.min(noted + 14, width / 4 + 10);
        int arrows = frames.stream().anyMatch(frame -> !frame.messages().isEmpty()) ? ARROWS : 0;
        int room = Sizes.right(width) - left - beside - arrows;
        int length = Math.max(1, frames.stream().mapToInt(Copies::extent).max().orElse(0));
        int mostRows = frames.stream().mapToInt(frame -> frame.rows().size()).max().orElse(1);
        int shown = Math.clamp(Math.min(room / narrowest, MOST_DRAWN / mostRows), 1, length);
        int cell = Math.min(widest, room / shown);
        boolean hasMarkers = rows.stream().anyMatch(row -> row.committed() > 0
                || row.markers().stream().anyMatch(marker -> !marker.words().isEmpty()));
        int pitch = HEIGHT + 8 + (hasMarkers ? MARKERS : 0) + (isNarrow && noted > 0 ? LINE : 0);
        return new Layout(left, cell, shown, beside == 0 ? 0 : left + shown * cell + arrows + 10,
                Sizes.right(width), pitch, isNarrow);
    }

    /** A phone has no room for the words of a message, which the caption repeats. */
    static Row.Note noteOf(Copies frame, Row row, boolean isNarrow) {
        return isNarrow ? row.note() : frame.noteOf(row);
    }

    private static int most(List<Row> rows, ToIntFunction<Row> width) {
        return rows.stream().mapToInt(width).max().orElse(0);
    }

    /** Where the entries end. */
    int end() {
        return left + shown * cell;
    }
}
