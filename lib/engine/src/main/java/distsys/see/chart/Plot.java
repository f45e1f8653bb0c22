package distsys.see.chart;

import distsys.see.canvas.Recorder;
import java.awt.BasicStroke;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.XYSeries.XYSeriesRenderStyle;
import org.knowm.xchart.style.lines.SeriesLines;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** The data of a chart in the rectangle between two axes. Lines, points and bands are drawn by XChart. */
final class Plot {

    /** Shading a line of more points would cost too many bytes. */
    private static final int MOST_SHADED = 300;

    private final ChartContent chart;
    private final Axis x, y;
    private final XYChart plot;
    private int names;

    private Plot(ChartContent chart, Axis x, Axis y) {
        this.chart = chart;
        this.x = x;
        this.y = y;
        plot = Looks.bare(x.end() - x.start(), y.start() - y.end());
        var style = plot.getStyler();
        style.setAxisTicksVisible(false);
        style.setXAxisLogarithmic(x.log());
        style.setYAxisLogarithmic(y.log());
        style.setXAxisMin(x.from());
        style.setXAxisMax(x.to());
        style.setYAxisMin(y.from());
        style.setYAxisMax(y.to());
    }

    static List<Recorder.Painted> shapes(ChartContent chart, Axis x, Axis y) {
        var drawn = new Plot(chart, x, y);
        var recorder = new Recorder();
        for (Bar b : bars(chart)) drawn.bar(recorder, b);
        for (Series s : chart.series()) if (s.kind() == Series.Kind.BAND) drawn.band(s.xs(), s.ys(), s.highs(), Pen.of(chart, s));
        if (chart.series().size() == 1) drawn.shadeBelow(chart.series().getFirst());
        for (Series s : chart.series()) {
            if (s.isLine()) drawn.line(s.drawn(), Pen.of(chart, s));
            if (s.kind() == Series.Kind.POINTS) drawn.points(s.xs(), s.ys(), Pen.of(chart, s));
        }
        if (!drawn.plot.getSeriesCollection().isEmpty()) drawn.plot.paint(recorder, drawn.plot.getWidth(), drawn.plot.getHeight());
        return recorder.painted();
    }

    private void line(Series s, Pen pen) {
        double[] xs = s.xs(), ys = onAxis(s.ys());
        // A value in the middle of a level stretch costs bytes and changes nothing.
        int[] kept = IntStream.range(0, ys.length)
                .filter(i -> pen.marks() == Pen.Marks.ALL || i == 0 || i == ys.length - 1 || !isInsideLevel(xs, ys, i)).toArray();
        XYSeries line = series(IntStream.of(kept).mapToDouble(i -> xs[i]).toArray(), IntStream.of(kept).mapToDouble(i -> ys[i]).toArray());
        line.setLineColor(pen.colour()).setLineStyle(pen.stroke());
        if (pen.marks() == Pen.Marks.ALL) line.setMarker(pen.marker()).setMarkerColor(pen.colour());
        if (pen.marks() == Pen.Marks.MIDDLE) points(new double[] {xs[xs.length / 2]}, new double[] {ys[xs.length / 2]}, pen);
    }

    private static boolean isInsideLevel(double[] xs, double[] ys, int i) {
        return ys[i - 1] == ys[i] && ys[i] == ys[i + 1] && xs[i - 1] <= xs[i] && xs[i] <= xs[i + 1];
    }

    private void points(double[] xs, double[] ys, Pen pen) {
        XYSeries points = series(xs, onAxis(ys));
        points.setLineStyle(SeriesLines.NONE);
        points.setMarker(pen.marker()).setMarkerColor(pen.faded(xs.length > 200 ? 0.5 : 1));
    }

    /** Names are drawn elsewhere; XChart only wants them to differ. */
    private XYSeries series(double[] xs, double[] ys) {
        XYSeries s = plot.addSeries("s" + names++, xs, ys);
        s.setMarker(SeriesMarkers.NONE);
        return s;
    }

    /** On a log axis there is no zero: a gap in a line. */
    private double[] onAxis(double[] values) {
        double[] on = values.clone();
        for (int i = 0; i < on.length; i++) if (y.log() && on[i] <= 0 || Double.isInfinite(on[i])) on[i] = Double.NaN;
        return on;
    }

    /** A line on its own stands on its axis, if that begins at zero. */
    private void shadeBelow(Series s) {
        if (!s.isLine() || s.role() != Series.Role.MEASURED || y.log() || y.from() != 0 || s.xs().length > MOST_SHADED) return;
        double[] xs = s.drawn().xs(), ys = s.drawn().ys();
        boolean isFunction = IntStream.range(0, xs.length).allMatch(i -> Double.isFinite(ys[i]) && (i == 0 || xs[i - 1] <= xs[i]));
        if (isFunction && xs.length > 1) band(xs, new double[xs.length], ys, Pen.of(chart, s));
    }

    private void band(double[] at, double[] lows, double[] highs, Pen pen) {
        int n = at.length;
        var xs = new double[2 * n + 1];
        var ys = new double[2 * n + 1];
        for (int i = 0; i < n; i++) {
            xs[i] = at[i];
            ys[i] = floor(highs[i]);
            xs[2 * n - 1 - i] = at[i];
            ys[2 * n - 1 - i] = floor(lows[i]);
        }
        xs[2 * n] = xs[0];
        ys[2 * n] = ys[0];
        XYSeries area = series(xs, ys);
        area.setXYSeriesRenderStyle(XYSeriesRenderStyle.PolygonArea);
        area.setFillColor(pen.tint());
        area.setLineColor(Looks.CLEAR).setLineStyle(new BasicStroke(0));
    }

    private double floor(double v) {
        return y.log() ? Math.max(v, y.from()) : v;
    }

    /** One bar, from edge to edge. */
    record Bar(double left, double right, double height, Pen pen) {}

    /** All bars of a chart. Those of one category stand side by side and leave a third of its room free. */
    static List<Bar> bars(ChartContent chart) {
        List<String> names = chart.series().stream().filter(s -> s.kind() == Series.Kind.BARS).map(Series::name).distinct().toList();
        double width = 0.68 / Math.max(1, names.size());
        var bars = new ArrayList<Bar>();
        for (Series s : chart.series()) {
            Pen pen = Pen.of(chart, s);
            for (int i = 0; i < s.ys().length; i++) {
                double left = s.xs()[i] - 0.34 + names.indexOf(s.name()) * width;
                if (Double.isNaN(s.ys()[i])) continue;
                if (s.kind() == Series.Kind.BARS) bars.add(new Bar(left, left + width, s.ys()[i], pen));
                if (s.kind() == Series.Kind.HISTOGRAM && s.ys()[i] > 0) bars.add(new Bar(s.xs()[i], s.xs()[i + 1], s.ys()[i], pen));
            }
        }
        return bars;
    }

    private void bar(Recorder recorder, Bar b) {
        double left = x.within(b.left()) - x.start(), right = x.within(b.right()) - x.start(), gap = Math.min(0.75, (right - left) / 6);
        double base = y.within(0) - y.end(), top = y.within(b.height()) - y.end();
        b.pen().bar(recorder, left + gap, Math.min(top, base), right - gap, Math.max(top, base));
    }
}
