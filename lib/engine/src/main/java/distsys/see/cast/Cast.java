package distsys.see.cast;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Route;
import distsys.see.canvas.Tone;

/**
 * Draws the cast. Sizes are in pixels, and x and y are a figure's middle. A method without a
 * {@link Tone} takes that of the open group. Mirrored by {@code live/cast.js}.
 */
public final class Cast {

    /** The size of a lane's icon, and the radius of a badge and of a target. */
    public static final int HEAD = 34, BADGE = 12;
    /** How far a tear reaches to each side of its middle. */
    public static final int TEAR = 7;
    private static final int ARROWHEAD = 10, TOOTH = 10;

    private Cast() {}

    /** A machine is filled with {@code inside}; other icons are solid. */
    public static void icon(Canvas canvas, Icon icon, String look, String inside,
                            int x, int y, int size) {
        int last = icon.layers().size() - 1;
        for (int layer = 0; layer <= last; layer++) {
            canvas.icon(layer == last ? look : inside, icon, layer, x, y, size);
        }
    }

    /** A node without its disc. */
    public static void body(Canvas canvas, Icon body, Tone tone, int x, int y, int size) {
        canvas.open(tone);
        icon(canvas, body, "solid", "tint", x, y, body.layers().size() > 1 ? size : size * 5 / 6);
        canvas.close();
    }

    /** @param icon null for {@code initial}, which has a character or two */
    public static void badge(Canvas canvas, Tone tone, Icon icon, String initial,
                             int x, int y, int radius) {
        canvas.open(tone);
        canvas.circle("badge", x, y, radius + 1);
        if (icon == null) canvas.text("initial", x, y + 5, initial);
        else icon(canvas, icon, "paper", "solid", x, y, radius * 4 / 3);
        canvas.close();
    }

    /** Where the violation happens. */
    public static void target(Canvas canvas, int x, int y) {
        canvas.open(Tone.HARM);
        canvas.circle("target", x, y, BADGE - 1);
        canvas.circle("solid", x, y, 4);
        canvas.close();
    }

    /** A message that arrives. Its tip is {@code gap} before the end of the route. */
    public static void arrow(Canvas canvas, Route route, int gap, boolean isReply) {
        route.draw(canvas, "ln", gap + ARROWHEAD - 1);
        canvas.polygon(isReply ? "reply" : "hd", arrowhead(route, gap));
    }

    /** Its corners as x and y in turn, beginning with the tip. */
    public static int[] arrowhead(Route route, int gap) {
        return route.head(gap, ARROWHEAD, ARROWHEAD - 1);
    }

    public static void lost(Canvas canvas, Route route) {
        route.draw(canvas, "lost", 0);
        cross(canvas, route.x2(), route.y2());
    }

    public static void cross(Canvas canvas, int x, int y) {
        String strokes = "M" + (x - 5) + " " + (y - 5) + "l10 10m0-10l-10 10";
        canvas.path("rim", strokes);
        canvas.path("end", strokes);
    }

    /** A partition. It runs from {@code from} to {@code to} at the height, or the x, {@code at}. */
    public static void tear(Canvas canvas, int from, int to, int at, boolean isUpright) {
        int teeth = Math.max(1, Math.round((to - from) / (float) TOOTH));
        var forth = new StringBuilder();
        var back = new StringBuilder();
        for (int i = 0; i < teeth; i++) {
            int along = (to - from) * (i + 1) / teeth - (to - from) * i / teeth;
            int across = i % 2 == 0 ? 6 : -6;
            forth.append('l').append(pair(along, across, isUpright));
            back.insert(0, "l" + pair(-along, -across, isUpright));
        }
        String first = "M" + pair(from, at - TEAR, isUpright) + forth, gap = pair(0, 8, isUpright);
        canvas.path("torn", first + "l" + gap + back + "z");
        canvas.path("tear", first + "m" + gap + back);
    }

    private static String pair(int along, int across, boolean isUpright) {
        return isUpright ? across + " " + along : along + " " + across;
    }

    /** A bar that goes on beyond the picture ends in a point, at its right or lower end. */
    public static void pointedBar(Canvas canvas, String look, Box box, boolean isUpright) {
        int length = isUpright ? box.height() : box.width();
        int thickness = isUpright ? box.width() : box.height();
        int round = Math.min(8, Math.min(length, thickness) / 3);
        int point = Math.min(Math.min(12, thickness / 3), length - round);
        int side = length - round - point;
        canvas.path(look, "M" + box.x() + " " + box.y() + "m" + pair(round, 0, isUpright)
                + "l" + pair(side, 0, isUpright) + "l" + pair(point, thickness / 2, isUpright)
                + "l" + pair(-point, thickness - thickness / 2, isUpright)
                + "l" + pair(-side, 0, isUpright)
                + "q" + pair(-round, 0, isUpright) + " " + pair(-round, -round, isUpright)
                + "l" + pair(0, 2 * round - thickness, isUpright)
                + "q" + pair(0, -round, isUpright) + " " + pair(round, -round, isUpright) + "z");
    }
}
