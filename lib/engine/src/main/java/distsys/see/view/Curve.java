package distsys.see.view;

import distsys.see.canvas.Labels.Box;
import java.util.Collection;
import java.util.function.Predicate;

/** The way of a message: a quadratic curve, in pixels. A place on it is a number from 0 to 1. */
record Curve(int x1, int y1, int cx, int cy, int x2, int y2) {

    private static final int SAMPLES = 24;

    /** The curve whose middle is {@code bend} pixels to the right of the straight line, as seen by the sender. */
    static Curve bent(double x1, double y1, double x2, double y2, double bend) {
        double length = Math.max(1, StrictMath.hypot(x2 - x1, y2 - y1));
        return new Curve(round(x1), round(y1), round((x1 + x2) / 2 - 2 * bend * (y2 - y1) / length),
                round((y1 + y2) / 2 + 2 * bend * (x2 - x1) / length), round(x2), round(y2));
    }

    static int round(double value) {
        return (int) Math.round(value);
    }

    int x(double t) {
        return round((1 - t) * (1 - t) * x1 + 2 * t * (1 - t) * cx + t * t * x2);
    }

    int y(double t) {
        return round((1 - t) * (1 - t) * y1 + 2 * t * (1 - t) * cy + t * t * y2);
    }

    /** The distance between its ends. */
    double span() {
        return Math.max(1, StrictMath.hypot(x2 - x1, y2 - y1));
    }

    /** The part between two places (de Casteljau's construction). */
    Curve part(double from, double to) {
        double a = (1 - from) * (1 - to), b = from * (1 - to) + to * (1 - from), c = from * to;
        return new Curve(x(from), y(from), round(a * x1 + b * cx + c * x2), round(a * y1 + b * cy + c * y2), x(to), y(to));
    }

    /** The first place whose pixel passes the test; 1 if there is none. */
    double first(Predicate<Box> test) {
        for (int i = 1; i < SAMPLES; i++) {
            double t = (double) i / SAMPLES;
            if (test.test(new Box(x(t), y(t), 1, 1))) return t;
        }
        return 1;
    }

    boolean hits(Collection<Box> boxes) {
        return first(pixel -> boxes.stream().anyMatch(pixel::overlaps)) < 1;
    }
}
