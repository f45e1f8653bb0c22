package distsys.see.cast;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route;
import distsys.see.canvas.Route.Point;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.Tone;
import java.util.List;
import java.util.Map;

/**
 * A speech bubble, or a picture's one callout.
 *
 * @param tip what it points at. If that is beyond its tail, a thin stem leads there
 */
public record Bubble(Voice voice, List<String> lines, Box box, Point tip) {

    public static final int TAIL = 8;
    private static final int ROUND = 8, ICON = 26;

    /** A picture has at most one bubble that is loud. */
    public enum Voice {
        VIOLATION(true, Tone.HARM), MARK(true, Tone.INK),
        OTHER_VIOLATION(false, Tone.HARM), QUOTE(false, Tone.INK);

        public final boolean isLoud;
        private final Tone tone;

        Voice(boolean isLoud, Tone tone) {
            this.isLoud = isLoud;
            this.tone = tone;
        }

        public static Voice of(boolean isViolation, boolean isLoud) {
            if (isViolation) return isLoud ? VIOLATION : OTHER_VIOLATION;
            return isLoud ? MARK : QUOTE;
        }

        public String look() {
            return isLoud ? "shout" : "lb";
        }

        /** How much wider the bubble is than its words. */
        public int margins() {
            return 2 * padding() + (tone == Tone.HARM ? ICON : 0);
        }

        private int padding() {
            return isLoud ? 14 : 10;
        }

        private int lineHeight() {
            return isLoud ? 20 : 17;
        }

        public int width(Sheet sheet, List<String> lines) {
            int widest = 0;
            for (String line : lines) widest = Math.max(widest, sheet.width(look(), line));
            return Math.max(2 * (ROUND + TAIL), widest + margins());
        }

        public int height(int lines) {
            return lines * lineHeight() + (isLoud ? 16 : 9);
        }
    }

    private boolean isAbove() {
        return box.y() < tip.y();
    }

    /** The end of its tail. */
    private Point tail() {
        int x = Math.clamp(tip.x(), box.x() + ROUND + TAIL, box.x() + box.width() - ROUND - TAIL);
        return new Point(x, isAbove() ? box.y() + box.height() + TAIL : box.y() - TAIL);
    }

    /** From the tail to the tip; it may have no length. */
    public Route stem() {
        return Route.straight(tail().x(), tail().y(), tip.x(), tip.y());
    }

    public void draw(Canvas canvas) {
        canvas.open(voice.isLoud ? "callout" : "speech", voice.tone.key(), 0, 0, Map.of());
        String body = voice.isLoud ? "solid" : "bubble";
        if (Math.abs(tail().y() - tip.y()) <= 2 * TAIL) {
            if (!tail().equals(tip)) stem().draw(canvas, "stem", 0);
            canvas.path(body, outline());
        } else {
            // A tail would seem to point at whatever happens to be next to it.
            canvas.line("stem", tail().x(), box.y() + box.height() / 2, tip.x(), tip.y());
            canvas.rectangle(body, box.x(), box.y(), box.width(), box.height(), ROUND);
        }
        int x = box.x() + voice.padding(), middle = box.y() + box.height() / 2;
        if (voice.tone == Tone.HARM) {
            canvas.icon(voice.isLoud ? "paper" : "solid", Icon.WARNING, 0, x + 9, middle, 20);
            x += ICON;
        }
        int base = middle + (voice.isLoud ? 6 : 5) - (lines.size() - 1) * voice.lineHeight() / 2;
        for (int i = 0; i < lines.size(); i++) {
            canvas.text(voice.look(), x, base + i * voice.lineHeight(), lines.get(i));
        }
        canvas.close();
    }

    /** From the tail to the right, and round. */
    private String outline() {
        int side = isAbove() ? -1 : 1, turn = side * ROUND;
        int wall = side * (box.height() - 2 * ROUND), foot = tail().x() + TAIL - 1;
        return "M" + tail().x() + " " + tail().y() + "l" + (TAIL - 1) + " " + side * TAIL
                + "l" + (box.x() + box.width() - ROUND - foot) + " 0"
                + "q" + ROUND + " 0 " + ROUND + " " + turn + "l0 " + wall
                + "q0 " + turn + " " + -ROUND + " " + turn + "l" + (2 * ROUND - box.width()) + " 0"
                + "q" + -ROUND + " 0 " + -ROUND + " " + -turn + "l0 " + -wall
                + "q0 " + -turn + " " + ROUND + " " + -turn
                + "l" + (tail().x() - TAIL + 1 - box.x() - ROUND) + " 0z";
    }
}
