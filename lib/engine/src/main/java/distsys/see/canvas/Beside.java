package distsys.see.canvas;

import distsys.see.canvas.Labels.Corner;
import distsys.see.canvas.Labels.Spot;
import distsys.see.canvas.Route.Point;
import java.util.ArrayList;
import java.util.List;

/** Good places for a label: next to a line, at the corner from which the line runs away; around a mark. */
public final class Beside {

    private static final double[] ALONG = {0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82,
            0.46, 0.54, 0.38, 0.62, 0.3, 0.7, 0.22, 0.78, 0.12, 0.88};

    private Beside() {}

    /** @param open whether it ends between two lines: its name is then best at that end */
    public static List<Spot> line(Route route, boolean open) {
        var spots = new ArrayList<Spot>();
        if (open) {
            spots.add(new Spot(route.x2() + 10, route.y2() - 8, Corner.TOP_LEFT));
            spots.add(new Spot(route.x2() + 10, route.y2() - 1, Corner.BOTTOM_LEFT));
            spots.add(new Spot(route.x2() + 10, route.y2() + 1, Corner.TOP_LEFT));
        }
        boolean down = route.y2() > route.y1() == route.x2() >= route.x1();
        for (double share : ALONG) {
            Point p = route.at(share);
            if (route.y1() == route.y2()) {
                spots.add(new Spot(p.x(), p.y() - 4, Corner.BOTTOM_MIDDLE));
            } else {
                spots.add(new Spot(p.x() + 5, p.y(), down ? Corner.BOTTOM_LEFT : Corner.TOP_LEFT));
                spots.add(new Spot(p.x() - 5, p.y(), down ? Corner.TOP_RIGHT : Corner.BOTTOM_RIGHT));
            }
        }
        return spots;
    }

    /** Above and below a mark of this radius. */
    public static List<Spot> mark(Point p, int radius) {
        int x = p.x(), above = p.y() - radius - 3, below = p.y() + radius + 3;
        return List.of(new Spot(x, above, Corner.BOTTOM_MIDDLE), new Spot(x + 2, above, Corner.BOTTOM_LEFT),
                new Spot(x - 2, above, Corner.BOTTOM_RIGHT), new Spot(x, below, Corner.TOP_MIDDLE), new Spot(x + 2, below, Corner.TOP_LEFT),
                new Spot(x - 2, below, Corner.TOP_RIGHT));
    }

    /** At the four corners of a sign that reaches so far to both sides. */
    public static List<Spot> sign(Point p, int reach) {
        int right = p.x() + reach, left = p.x() - reach;
        return List.of(new Spot(right, p.y() - 8, Corner.BOTTOM_LEFT), new Spot(left, p.y() - 8, Corner.BOTTOM_RIGHT),
                new Spot(right, p.y() + 8, Corner.TOP_LEFT), new Spot(left, p.y() + 8, Corner.TOP_RIGHT));
    }
}
