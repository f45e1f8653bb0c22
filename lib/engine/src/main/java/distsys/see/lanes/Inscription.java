package distsys.see.lanes;

import static distsys.see.lanes.LaneLayout.SHEET;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import java.util.List;
import java.util.Map;

/**
 * The words of a bar or a partition, before they have a place.
 *
 * @param icon   stands before the words; may be null
 * @param ground the look of what lies behind them, in front of any line
 * @param margin around the words, in pixels
 */
record Inscription(String look, List<String> lines, Icon icon, Tone tone, String ground,
                   int margin) {

    private static final int ICON = 23;

    /** An inscription in its place. */
    record Placed(Inscription words, Box box) {

        void draw(Canvas canvas) {
            canvas.open("words", words.tone().key(), box.x(), box.y(), Map.of());
            canvas.rectangle(words.ground(), 0, 0, box.width(), box.height(), 6);
            int x = words.margin(), line = words.lineHeight();
            if (words.icon() != null) {
                Cast.icon(canvas, words.icon(), "solid", "tint", x + 9, box.height() / 2, 18);
                x += ICON;
            }
            int base = (box.height() - line * (words.lines().size() - 1)) / 2 + line / 3;
            for (int i = 0; i < words.lines().size(); i++) {
                canvas.text(words.look(), x, base + i * line, words.lines().get(i));
            }
            canvas.close();
        }
    }

    private int lineHeight() {
        return (int) SHEET.size(look) + 2;
    }

    int width() {
        int widest = lines.stream().mapToInt(line -> SHEET.width(look, line)).max().orElse(0);
        return widest + (icon == null ? 0 : ICON) + 2 * margin;
    }

    int height() {
        return lines.size() * lineHeight() + Math.min(8, margin + 1);
    }
}
