package distsys.see.chart;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Recorder;
import distsys.see.canvas.Tokens;
import distsys.see.chart.Series.Role;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import org.knowm.xchart.style.markers.Marker;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * How one series looks, in the plot and in its sign. What a paper printed is ink, and dashed or hollow. Each measurement has a colour and
 * a dash of its own, unless the chart needs dashes for formulas or variants: then all measurements are solid.
 *
 * @param marks   where a line has its marker
 * @param pattern of a bar: 1 pale with an outline, 2 striped, 3 both, for colour alone must not tell bars apart
 */
record Pen(Color colour, BasicStroke stroke, Marker marker, Marks marks, boolean hollow, int pattern) {

    enum Marks { NONE, MIDDLE, ALL }

    static final int MARKER = 9;
    /** Up to so many values each is a point that was measured, and worth a marker. */
    static final int MARKERS_UP_TO = 24;

    private static final float[][] PAPER_DASHES = {Looks.line(Looks.PAPER).getDashArray(), {12, 4, 2, 4}, {16, 6}};
    private static final float[] PAIRED_DASH = {6, 5};
    private static final BasicStroke OUTLINE = new BasicStroke(1.6f);

    static Pen of(ChartContent chart, Series s) {
        int look = s.look();
        boolean paired = chart.series().stream().anyMatch(other -> other.role() == Role.VARIANT || other.role() == Role.FORMULA);
        boolean few = s.kind() == Series.Kind.LINE && s.xs().length <= MARKERS_UP_TO;
        // Solid lines would differ in colour alone, so each has at least one marker.
        Marks marks = few ? Marks.ALL : paired ? Marks.MIDDLE : Marks.NONE;
        Color colour = Looks.colour(look);
        Marker marker = Looks.marker(look);
        return switch (s.role()) {
            case MEASURED -> new Pen(colour, Looks.line(paired ? 0 : look), marker, marks, false, look & 3);
            case VARIANT -> new Pen(colour, dashed(3.2f, PAIRED_DASH), new Hollow(marker), marks, true, 0);
            case FORMULA -> formula(colour);
            case PAPER -> new Pen(Looks.colour(Looks.PAPER), dashed(1.6f, PAPER_DASHES[look % PAPER_DASHES.length]), new Hollow(marker),
                    Marks.NONE, true, 0);
        };
    }

    static Pen formula(Color colour) {
        return new Pen(colour, dashed(1.6f, PAIRED_DASH), SeriesMarkers.NONE, Marks.NONE, true, 0);
    }

    private static BasicStroke dashed(float width, float[] dash) {
        return new BasicStroke(width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 10, dash, 0);
    }

    /** The colour of a band. */
    Color tint() {
        return faded(0.16);
    }

    Color faded(double share) {
        return new Color(colour.getRed(), colour.getGreen(), colour.getBlue(), (int) Math.round(share * 255));
    }

    void bar(Recorder g, double left, double top, double right, double bottom) {
        g.setColor(colour);
        if (hollow) {
            g.setStroke(dashed(1.6f, PAIRED_DASH));
            g.draw(new Rectangle2D.Double(left + 0.8, top, Math.max(0, right - left - 1.6), bottom - top));
            return;
        }
        boolean isPale = (pattern & 1) == 1 && right - left > 2 && bottom - top > 2;
        if (isPale) g.setColor(faded(0.3));
        g.fill(rounded(left, top, right, bottom));
        if (isPale) {
            g.setColor(colour);
            g.setStroke(new BasicStroke(2));
            g.draw(rounded(left + 1, top + 1, right - 1, bottom - 1));
        }
        var lines = new Path2D.Double();
        for (long y = Math.round(bottom) - 5; (pattern & 2) == 2 && y > top + 2; y -= 7) {
            lines.append(new Line2D.Double(left, y, right, y), false);
        }
        if (lines.getCurrentPoint() == null) return;
        g.setColor(new Color(150 << 24 | Tokens.rgb("paper"), true));
        g.setStroke(new BasicStroke(2));
        g.draw(lines);
    }

    /** Only the top corners are round. */
    private static Path2D rounded(double left, double top, double right, double bottom) {
        double r = right - left < 12 ? 0 : Math.min(5, bottom - top);
        var outline = new Path2D.Double();
        outline.moveTo(left, bottom);
        outline.lineTo(left, top + r);
        if (r > 0) outline.quadTo(left, top, left + r, top);
        outline.lineTo(right - r, top);
        if (r > 0) outline.quadTo(right, top, right, top + r);
        outline.lineTo(right, bottom);
        outline.closePath();
        return outline;
    }

    /** A sample of a series of this kind, 16 pixels high, with its top left corner at this point. */
    void sign(Canvas canvas, Series.Kind kind, int x, int y, int width) {
        var g = new Recorder();
        g.setColor(kind == Series.Kind.BAND ? tint() : colour);
        g.setStroke(stroke);
        switch (kind) {
            case BARS, HISTOGRAM -> bar(g, width - 22, 0, width, 16);
            case BAND -> g.fillRect(0, 0, width, 16);
            case LINE, STEPS -> {
                g.drawLine(0, 8, width, 8);
                if (marks != Marks.NONE) marker.paint(g, width / 2.0, 8, MARKER);
            }
            case POINTS -> marker.paint(g, width / 2.0, 8, MARKER);
        }
        canvas.painted(g.painted(), x, y, width, 16);
    }

    /** The outline of a marker, large enough for a measured point to be seen inside it. */
    private static final class Hollow extends Marker {

        private final Marker filled;

        Hollow(Marker filled) {
            this.filled = filled;
        }

        @Override public void paint(Graphics2D g, double x, double y, int size) {
            var shapes = new Recorder();
            filled.paint(shapes, x, y, size + 3);
            g.setStroke(OUTLINE);
            shapes.painted().forEach(painted -> g.draw(painted.shape()));
        }
    }
}
