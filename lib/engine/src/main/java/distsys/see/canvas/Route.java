package distsys.see.canvas;

import java.util.List;

/**
 * The line of an arrow, in pixels: straight, or a parabola. Mirrored by {@code live/routes.js}.
 *
 * @param bow  how far its middle is moved to the right of the straight line
 * @param lift how far its middle is moved up
 */
public record Route(int x1, int y1, int x2, int y2, int bow, int lift) {

    /** A point in pixels. */
    public record Point(int x, int y) {}

    /** An arrow stays this far away from the edge of a dot that it has nothing to do with. */
    public static final int CLEARANCE = 4;

    /** A curve is measured as this many straight pieces, which stay within half a pixel of it. */
    private static final int PIECES = 12;
    private static final int BOW_STEP = 3, WIDEST_BOW = 90;
    /** A route that comes within the first of these of its clearance is bent, by the second if it can be: a near miss looks like a hit. */
    private static final int NEAR_MISS = 3, COMFORT = 10;
    /** A pixel of comfort is worth five of bow. */
    private static final double BOW_COST = 0.2;

    public static Route straight(int x1, int y1, int x2, int y2) {
        return new Route(x1, y1, x2, y2, 0, 0);
    }

    /**
     * This route with the slightest bow that keeps it {@code clearance} away from the dots on the lines that it crosses; if there is none,
     * with the bow that touches the fewest. An arrow through a third node's dot would read as a message that this node relays.
     *
     * @param left  the bow stays to the right of this
     * @param right and to the left of this
     */
    public Route around(List<Point> dots, int clearance, int left, int right) {
        int reach = WIDEST_BOW + clearance + COMFORT;
        List<Point> near = dots.stream()
                .filter(d -> passes(d) && d.x() > Math.min(x1, x2) - reach && d.x() < Math.max(x1, x2) + reach).toList();
        if (near.stream().allMatch(dot -> distance(dot) >= clearance + NEAR_MISS)) return this;
        Route best = this;
        double least = intrusion(near, clearance);
        for (int bow = BOW_STEP; least > bow * BOW_COST && bow <= WIDEST_BOW; bow = bow > 0 ? -bow : BOW_STEP - bow) {
            var bent = new Route(x1, y1, x2, y2, bow, lift);
            if (bent.x(0.5) < left || bent.x(0.5) > right) continue;
            double intrusion = bent.intrusion(near, clearance) + Math.abs(bow) * BOW_COST + bent.backwards();
            if (intrusion < least) {
                best = bent;
                least = intrusion;
            }
        }
        return best;
    }

    /** Mirrored in the diagonal, for a picture in which time runs downwards. */
    public Route transposed() {
        return new Route(y1, x1, y2, x2, -lift, -bow);
    }

    /** Whether the dot is on a line between the two ends. */
    boolean passes(Point dot) {
        return dot.y() > Math.min(y1, y2) && dot.y() < Math.max(y1, y2);
    }

    /** How much more it is bent than it can be without running backwards in time somewhere. */
    private double backwards() {
        return Math.max(0, Math.abs(bow) - Math.abs(x2 - x1) / 4.0);
    }

    private double intrusion(List<Point> dots, int clearance) {
        double sum = 0;
        for (Point dot : dots) {
            double distance = distance(dot);
            sum += 100 * Math.max(0, clearance - distance) + Math.max(0, clearance + COMFORT - distance);
        }
        return sum;
    }

    /** Where it is after this share of its way, from 0 to 1. */
    public double x(double share) {
        return x1 + share * (x2 - x1) + 4 * share * (1 - share) * bow;
    }

    double y(double share) {
        return y1 + share * (y2 - y1) - 4 * share * (1 - share) * lift;
    }

    public Point at(double share) {
        return new Point(round(x(share)), round(y(share)));
    }

    private int pieces() {
        return bow == 0 && lift == 0 ? 1 : PIECES;
    }

    /** How close it comes to a point. */
    public double distance(Point p) {
        double least = Double.MAX_VALUE, n = pieces();
        for (int i = 0; i < n; i++) {
            double ax = x(i / n), ay = y(i / n), dx = x((i + 1) / n) - ax, dy = y((i + 1) / n) - ay;
            double along = Math.clamp(((p.x() - ax) * dx + (p.y() - ay) * dy) / Math.max(1e-9, dx * dx + dy * dy), 0, 1);
            double ex = ax + along * dx - p.x(), ey = ay + along * dy - p.y();
            least = Math.min(least, ex * ex + ey * ey);
        }
        return Math.sqrt(least);
    }

    public boolean crosses(Labels.Box b) {
        if (Math.max(x1, x2) + Math.max(0, bow) < b.x() || Math.min(x1, x2) + Math.min(0, bow) > b.x() + b.width()) return false;
        if (Math.max(y1, y2) - Math.min(0, lift) < b.y() || Math.min(y1, y2) - Math.max(0, lift) > b.y() + b.height()) return false;
        double n = pieces();
        for (int i = 0; i < n; i++) if (crosses(x(i / n), y(i / n), x((i + 1) / n), y((i + 1) / n), b)) return true;
        return false;
    }

    /** Clips a straight piece against the box (Liang and Barsky 1984): if something is left, they meet. */
    private static boolean crosses(double ax, double ay, double bx, double by, Labels.Box b) {
        double from = 0, to = 1;
        double[] p = {ax - bx, bx - ax, ay - by, by - ay}, q = {ax - b.x(), b.x() + b.width() - ax, ay - b.y(), b.y() + b.height() - ay};
        for (int i = 0; i < 4; i++) {
            if (p[i] == 0 && q[i] < 0) return false;
            if (p[i] < 0) from = Math.max(from, q[i] / p[i]);
            if (p[i] > 0) to = Math.min(to, q[i] / p[i]);
        }
        return from < to;
    }

    /** Draws the line up to {@code gap} pixels before its end. */
    public void draw(Canvas canvas, String look, int gap) {
        double share = before(gap);
        Point end = at(share);
        if (pieces() == 1) {
            canvas.line(look, x1, y1, end.x(), end.y());
            return;
        }
        // The beginning of a quadratic curve is one, too: its control point lies on the way to that of the whole (de Casteljau).
        double cx = x1 + share * ((x2 - x1) / 2.0 + 2 * bow), cy = y1 + share * ((y2 - y1) / 2.0 - 2 * lift);
        canvas.curve(look, x1, y1, round(cx), round(cy), end.x(), end.y());
    }

    /** The corners of an arrowhead of this length, as x and y in turn; its tip, the first, is {@code gap} pixels before the end. */
    public int[] head(int gap, double length, double width) {
        double tip = before(gap), back = before(gap + length), dx = x(tip) - x(back), dy = y(tip) - y(back);
        double size = Math.max(1e-9, Math.hypot(dx, dy)), ux = dx / size, uy = dy / size;
        double backX = x(tip) - ux * length, backY = y(tip) - uy * length, half = width / 2;
        return new int[] {round(x(tip)), round(y(tip)), round(backX - uy * half), round(backY + ux * half), round(backX + uy * half),
                round(backY - ux * half)};
    }

    /** The share of its way at which so many pixels are left; on a curve only roughly. */
    private double before(double pixels) {
        return Math.max(0.1, 1 - pixels / Math.max(1, Math.hypot(x2 - x1 - 4 * bow, y2 - y1 + 4 * lift)));
    }

    private static int round(double v) {
        return (int) Math.round(v);
    }
}
