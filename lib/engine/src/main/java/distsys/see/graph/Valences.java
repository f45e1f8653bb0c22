package distsys.see.graph;

import distsys.see.canvas.Canvas;
import java.util.List;
import java.util.Map;

/** What can still be decided in a state, in words and as a sign. */
final class Valences {

    /** From the middle of a sign to its edge. */
    static final int SIGN = 11;
    /** A group of the style sheet. */
    private static final String DASHED = "x";

    private Valences() {}

    static String says(List<String> open) {
        return switch (open.size()) {
            case 0 -> "nothing can be decided";
            case 1 -> "only " + open.getFirst() + " can be decided";
            case 2 -> "both " + String.join(" and ", open) + " can be decided";
            default -> String.join(", ", open.subList(0, open.size() - 1)) + " or " + open.getLast() + " can win";
        };
    }

    /** A diamond for more than one value, a circle for the first, a square for the others, and a dashed circle for none. */
    static void sign(Canvas canvas, List<String> values, List<String> open, int x, int y) {
        int r = SIGN;
        if (open.size() > 1) {
            canvas.polygon("flag", x, y - r, x + r, y, x, y + r, x - r, y);
            return;
        }
        boolean square = open.size() == 1 && values.indexOf(open.getFirst()) > 0;
        canvas.open("s", open.isEmpty() ? DASHED : Canvas.NO_TONE, 0, 0, Map.of());
        if (square) canvas.rectangle("other", x - 9, y - 9, 18, 18, 0); else canvas.circle(open.isEmpty() ? "dot" : "first", x, y, 9);
        canvas.close();
        if (open.size() == 1) canvas.text("num", x, y + 4, open.getFirst());
    }
}
