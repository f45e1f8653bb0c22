package distsys.see;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.PixelCanvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.chart.ChartContent;
import distsys.see.chart.ChartData;
import distsys.see.chart.ChartDrawing;
import distsys.see.chart.Series;
import distsys.see.chart.Series.Kind;
import distsys.see.chart.Series.Role;
import distsys.see.html.Sizes;
import distsys.see.text.Numbers;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import tech.tablesaw.api.Table;

/**
 * A chart whose title is its finding. The data is drawn by XChart, everything around it here, in one style; what a paper printed is
 * ink, dashed or hollow, and a name stands at its line. The alternative text and the table of the data are made from the same series, so
 * that no chart can lack them.
 *
 * {@snippet :
 * Chart.of("Below five milliseconds of skew no answer overtakes its question").subtitle("1,000 seeds a point")
 *      .x("skew (ms)").y("inverted pairs (%)").yFrom(0).line("measured", skews, shares).mark(5, "minimum delay 5 ms");
 * }
 *
 * Each method adds to this chart and returns it.
 *
 * <p>Colour is for what was measured. Use {@link #paper(String, double[], double[]) paper} and its relatives for a paper's results or a
 * formula, and {@link #formula} if each of several measurements has a formula of its own.
 *
 * <p>The name of a line is written behind its end, with its {@link #number}. Lines that end together are named where they run apart, and if
 * they never do, their names are stacked. If that fails too, a list below the plot names them all. Bars, bands and clouds of points are
 * always in that list. A single series without a number needs no name.
 *
 * <p>Words are broken into lines, or moved away at the end of a thin line, before they cross anything. Ticks are whole numbers if all
 * values are. An axis that reaches a million has powers of ten on a log scale, and otherwise words such as "2 million".
 */
public final class Chart implements Shown {

    /** More ranks than that no picture shows. */
    private static final int CDF_POINTS = 201;

    private final String title;
    private String subtitle = "", xName = "", yName = "";
    private final List<Series> series = new ArrayList<>();
    private final List<Series.Rule> rules = new ArrayList<>();
    private final List<Series.Label> labels = new ArrayList<>();
    private List<String> categories = List.of();
    private boolean logX, logY, nines, axes = true;
    private Double xFrom, xTo, yFrom, yTo;

    private Chart(String title) {
        if (title.isBlank()) throw new IllegalArgumentException("a chart's title is its finding, in one sentence: it cannot be empty");
        this.title = title;
    }

    /** A chart with nothing on it yet; {@code finding} says what it shows. */
    public static Chart of(String finding) {
        return new Chart(finding);
    }

    /** How often values fall into each of {@code bins} equal parts of their range. */
    public static Chart histogram(String finding, double[] values, int bins) {
        double[] sorted = sorted(values);
        double low = sorted[0], width = (sorted[sorted.length - 1] - low) / bins;
        if (width == 0) width = 1;
        var edges = new double[bins + 1];
        for (int i = 0; i <= bins; i++) edges[i] = low + i * width;
        var counts = new double[bins];
        for (double v : sorted) counts[Math.min(bins - 1, (int) ((v - low) / width))]++;
        Chart chart = of(finding).y("count").yFrom(0);
        chart.series.add(new Series(Kind.HISTOGRAM, Role.MEASURED, "count", 0, edges, counts, null, null));
        return chart;
    }

    /** The share of values (%) up to each value: a cumulative distribution. More can be added with {@link #cdf(String, double[])}. */
    public static Chart cdf(String finding) {
        return of(finding).y("share of runs (%)").yFrom(0).yTo(100);
    }

    /** One more cumulative distribution; its median is the number beside its name. */
    public Chart cdf(String name, double... values) {
        double[] all = sorted(values);
        int n = all.length, kept = Math.min(n, CDF_POINTS);
        var xs = new double[kept];
        var ys = new double[kept];
        for (int i = 0; i < kept; i++) {
            int rank = kept == 1 ? 0 : (int) ((long) i * (n - 1) / (kept - 1));
            xs[i] = all[rank];
            ys[i] = 100.0 * (rank + 1) / n;
        }
        line(name, xs, ys);
        return number(name, "median " + Numbers.text(all[(n - 1) / 2]) + Numbers.suffix(xName));
    }

    /**
     * The same for trials that were given up at {@code limit}, such as those of {@code timeUntil}. Larger values, infinite ones included,
     * count as unfinished, so the line runs flat to the limit and ends below 100%.
     */
    public Chart cdfUpTo(double limit, String name, double... values) {
        double[] all = sorted(values);
        int finished = (int) Arrays.stream(all).filter(value -> value <= limit).count(), kept = Math.min(finished, CDF_POINTS);
        double[] xs = new double[kept + 2], ys = new double[kept + 2];
        xs[0] = finished > 0 ? all[0] : series.stream().mapToDouble(s -> s.xs()[0]).min().orElse(limit / 100);
        for (int i = 1; i <= kept; i++) {
            int rank = (int) ((long) i * finished / kept);
            xs[i] = all[rank - 1];
            ys[i] = 100.0 * rank / all.length;
        }
        xs[kept + 1] = limit;
        ys[kept + 1] = ys[kept];
        double median = all[(all.length - 1) / 2];
        return line(name, xs, ys).number(name,
                (median <= limit ? "median " + Numbers.text(median) : "median over " + Numbers.text(limit)) + Numbers.suffix(xName));
    }

    /**
     * How long the slowest take, from the median to the slowest in a thousand. Each further nine has the same room, so that the tail can
     * be seen: {@code Chart.tail("Hedging cuts the tail").y("time (ms)").tail("plain", a).tail("hedged", b)}.
     *
     * <p>The axis runs from p50 to p99.9, and a line with fewer than 1,000 values ends earlier. To extend the axis to p99.99, call
     * {@code xTo(10_000)} before you add the first line.
     */
    public static Chart tail(String finding) {
        Chart chart = of(finding).x("percentile").logX().xFrom(2).xTo(1_000);
        chart.nines = true;
        return chart;
    }

    /** The percentiles of one more sample, as far as it has so many values; the last one is the number beside its name. */
    public Chart tail(String name, double... values) {
        double[] all = sorted(values);
        if (all.length < 2) throw new IllegalArgumentException("\"" + name + "\" has one value, and no tail");
        double end = Math.min(xTo, all.length);
        var xs = new ArrayList<Double>(List.of(2.0));
        for (int k = 7; StrictMath.pow(10, k / 20.0) < end * (1 - 1e-9); k++) xs.add(StrictMath.pow(10, k / 20.0));
        if (end > 2) xs.add(end);
        double[] oneIn = xs.stream().mapToDouble(x -> x).toArray(), times = new double[oneIn.length];
        for (int i = 0; i < oneIn.length; i++) times[i] = all[(int) Math.ceil(all.length * (1 - 1 / oneIn[i]) - 1e-6) - 1];
        line(name, oneIn, times);
        return number(name, Numbers.percentile(end) + ": " + Numbers.text(times[times.length - 1]) + Numbers.suffix(yName));
    }

    private static double[] sorted(double[] values) {
        if (values.length == 0) throw new IllegalArgumentException("there are no values to draw");
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted;
    }

    /** What was run: system, size, seed or trials, what a band means, which figure of which paper. */
    public Chart subtitle(String whatWasRun) {
        subtitle = whatWasRun;
        return this;
    }

    /** What runs across, with its unit: {@code "skew (ms)"}. */
    public Chart x(String nameAndUnit) {
        xName = nameAndUnit;
        return this;
    }

    /** What runs upwards, with its unit: {@code "inverted pairs (%)"}. */
    public Chart y(String nameAndUnit) {
        yName = nameAndUnit;
        return this;
    }

    /** A line through measured points. */
    public Chart line(String name, double[] xs, double[] ys) {
        return add(Kind.LINE, name, xs, ys, null);
    }

    /** The same for a list of values, such as a sweep's {@code map} returns. */
    public Chart line(String name, double[] xs, List<? extends Number> ys) {
        return line(name, xs, doubles(ys));
    }

    /** The same for two lists. */
    public Chart line(String name, List<? extends Number> xs, List<? extends Number> ys) {
        return line(name, doubles(xs), doubles(ys));
    }

    /** A line through what is measured at each x: {@code line("lost", sizes, n -> lost(n))}. */
    public Chart line(String name, double[] xs, DoubleUnaryOperator y) {
        return line(name, xs, Arrays.stream(xs).map(y).toArray());
    }

    /** A line with one point for each item, such as a run or an event. */
    public <T> Chart line(String name, Collection<T> items, ToDoubleFunction<? super T> x,
                          ToDoubleFunction<? super T> y) {
        return line(name, doubles(items, x), doubles(items, y));
    }

    private static <T> double[] doubles(Collection<T> items, ToDoubleFunction<? super T> value) {
        return items.stream().mapToDouble(value).toArray();
    }

    private static double[] doubles(List<? extends Number> values) {
        return doubles(values, Number::doubleValue);
    }

    /**
     * A line of steps, for counts per interval and for anything that jumps: each value holds from its place to the next one. There may be
     * one more place than values, which is where the last step ends.
     */
    public Chart steps(String name, double[] xs, double[] ys) {
        return add(Kind.STEPS, name, xs, ys, null);
    }

    /** Measured points, without a line between them. */
    public Chart points(String name, double[] xs, double[] ys) {
        return add(Kind.POINTS, name, xs, ys, null);
    }

    /** The same, with one point for each item. */
    public <T> Chart points(String name, Collection<T> items, ToDoubleFunction<? super T> x,
                            ToDoubleFunction<? super T> y) {
        return points(name, doubles(items, x), doubles(items, y));
    }

    /** An interval around the line of the same name. */
    public Chart band(String name, double[] xs, double[] lows, double[] highs) {
        return add(Kind.BAND, name, xs, lows, highs);
    }

    /** How often each whole number from {@code low} to {@code high} occurs, those that never do included. */
    public static Chart tally(String finding, double[] values, int low, int high) {
        var numbers = new String[high - low + 1];
        var counts = new double[numbers.length];
        for (int i = 0; i < numbers.length; i++) numbers[i] = Integer.toString(low + i);
        for (double v : values) {
            if (v != Math.rint(v) || v < low || v > high) throw new IllegalArgumentException("a tally from " + low + " to " + high
                    + " cannot hold " + v);
            counts[(int) v - low]++;
        }
        return of(finding).y("count").bars("count", numbers, counts);
    }

    /** A bar for each category; again with another name and the same categories: bars side by side. */
    public Chart bars(String name, String[] categories, double[] values) {
        return add(Kind.BARS, name, places(categories), values, null);
    }

    /** The same, with one bar for each item. */
    public <T> Chart bars(String name, Collection<T> items, Function<? super T, String> category,
                          ToDoubleFunction<? super T> value) {
        String[] names = items.stream().map(category).toArray(String[]::new);
        return bars(name, names, doubles(items, value));
    }

    private double[] places(String[] categories) {
        if (!this.categories.isEmpty() && !this.categories.equals(List.of(categories))) {
            throw new IllegalArgumentException("all bars of a chart have the same categories");
        }
        this.categories = List.of(categories);
        var places = new double[categories.length];
        for (int i = 0; i < places.length; i++) places[i] = i + 1;
        xFrom = 0.4;
        xTo = places.length + 0.6;
        if (yFrom == null && !logY) yFrom = 0.0;
        return places;
    }

    private Chart add(Kind kind, String name, double[] xs, double[] ys, double[] highs) {
        boolean isVariant = series.stream().anyMatch(s -> s.role() == Role.VARIANT && s.name().equals(name));
        return add(kind, isVariant ? Role.VARIANT : Role.MEASURED, name, xs, ys, highs);
    }

    private Chart add(Kind kind, Role role, String name, double[] xs, double[] ys, double[] highs) {
        if (xs.length == 0 || ys.length == 0 && kind == Kind.STEPS) throw new IllegalArgumentException("\"" + name + "\" has no values");
        boolean paired = xs.length == ys.length || kind == Kind.STEPS && xs.length == ys.length + 1;
        if (!paired || highs != null && highs.length != xs.length) {
            throw new IllegalArgumentException("\"" + name + "\" has " + Plural.of(xs.length, "x value") + " and "
                    + Plural.of(ys.length, "y value") + "; it needs the same number of each");
        }
        int look = look(name, role == Role.PAPER);
        series.add(new Series(kind, role, name, look, xs.clone(), ys.clone(), highs == null ? null : highs.clone(), null));
        return this;
    }

    /** A band, a line and points of one name look alike; a new name gets the first look that is free. Papers have looks of their own. */
    private int look(String name, boolean paper) {
        var taken = new ArrayList<Integer>();
        for (Series s : series) {
            if (s.isPaper() != paper) continue;
            if (s.name().equals(name)) return s.look();
            taken.add(s.look());
        }
        int free = 0;
        while (taken.contains(free)) free++;
        return free;
    }

    private Series measured(String name) {
        return series.stream().filter(s -> !s.isPaper() && s.name().equals(name)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no measured series is named \"" + name + "\": add it first"));
    }

    /**
     * What a formula predicts for the series of this name: dashed, in its colour, under the same name. This is for charts with several such
     * pairs; a single formula is drawn with {@link #paper(String, double[], double[])}.
     */
    public Chart formula(String measured, double[] xs, double[] ys) {
        return add(Kind.LINE, Role.FORMULA, measured(measured).name(), xs, ys, null);
    }

    /**
     * Makes one series a second variant of another: {@code variant("gossip, cut", "gossip")} draws it in the same colour, but dashed.
     * Call it after adding both. The chart's other measured lines then turn solid.
     */
    public Chart variant(String name, String of) {
        Series first = measured(of), second = measured(name);
        boolean taken = series.stream().anyMatch(s -> s.role() == Role.VARIANT && !s.name().equals(name)
                && (s.look() == first.look() || s.look() == second.look()));
        if (taken || name.equals(of)) {
            throw new IllegalArgumentException("\"" + name + "\" cannot be a variant of \"" + of
                    + "\": a colour has room for two series, one solid and one dashed");
        }
        series.replaceAll(s -> !s.isPaper() && s.name().equals(name) ? s.asVariantOf(first) : s);
        return this;
    }

    /** The number that matters, beside the name of a series: {@code number("150–155 ms", "median 291 ms")}. */
    public Chart number(String name, String number) {
        if (series.stream().noneMatch(s -> s.name().equals(name))) throw new IllegalArgumentException("no series is named \"" + name + "\"");
        series.replaceAll(s -> s.name().equals(name) ? s.with(number) : s);
        return this;
    }

    /** A value that a paper printed: dashed ink, straight across. */
    public Chart paper(String label, double y) {
        rules.add(new Series.Rule(label, y, false, true));
        return this;
    }

    /** What a paper printed as a curve, or what a formula predicts: dashed ink. */
    public Chart paper(String name, double[] xs, double[] ys) {
        return add(xs.length == 1 ? Kind.POINTS : Kind.LINE, Role.PAPER, name, xs, ys, null);
    }

    /** A single point that a paper printed: hollow ink. */
    public Chart paper(String name, double x, double y) {
        return paperPoints(name, new double[] {x}, new double[] {y});
    }

    /** Points that a paper printed, without a line between them: hollow ink. */
    public Chart paperPoints(String name, double[] xs, double[] ys) {
        return add(Kind.POINTS, Role.PAPER, name, xs, ys, null);
    }

    /** Bars that a paper printed: hollow, in dashed ink, beside other {@link #bars} of the same categories. */
    public Chart paper(String name, String[] categories, double[] values) {
        return add(Kind.BARS, Role.PAPER, name, places(categories), values, null);
    }

    /** A place that a paper printed: dashed ink, upright. */
    public Chart paperAt(String label, double x) {
        rules.add(new Series.Rule(label, x, true, true));
        return this;
    }

    /** A place worth knowing: dotted, upright. */
    public Chart mark(double x, String label) {
        rules.add(new Series.Rule(label, x, true, false));
        return this;
    }

    /** Words at a point, which gets a dot. In a chart {@link #withoutAxes} they are centred on the point instead. */
    public Chart label(double x, double y, String text) {
        labels.add(new Series.Label(text, x, y));
        return this;
    }

    /** Makes it a drawing: no grid, no ticks, and the same scale in both directions, so that a circle is round. */
    public Chart withoutAxes() {
        axes = false;
        return this;
    }

    public Chart logX() {
        logX = true;
        return this;
    }

    public Chart logY() {
        logY = true;
        yFrom = yFrom != null && yFrom <= 0 ? null : yFrom;
        return this;
    }

    public Chart xFrom(double x) {
        xFrom = x;
        return this;
    }

    public Chart xTo(double x) {
        xTo = x;
        return this;
    }

    public Chart yFrom(double y) {
        yFrom = y;
        return this;
    }

    public Chart yTo(double y) {
        yTo = y;
        return this;
    }

    ChartContent content() {
        return new ChartContent(title, subtitle, xName, yName, List.copyOf(series), List.copyOf(rules), List.copyOf(labels), categories,
                logX, logY, axes, nines, xFrom, xTo, yFrom, yTo);
    }

    /** The data that is drawn. */
    public Table table() {
        return ChartData.table(content());
    }

    @Override public String text() {
        return ChartData.text(content());
    }

    @Override public String svg() {
        var canvas = new SvgCanvas(Sheet.CHART).keepingWidths();
        int height = new ChartDrawing(content(), Sizes.WIDE, true).draw(canvas);
        return canvas.document(0, Canvas.WIDTH, height, title, ChartData.description(content()));
    }

    @Override public byte[] png() {
        return PixelCanvas.png(Sheet.CHART, new ChartDrawing(content(), Sizes.WIDE, true)::draw);
    }

    @Override public String html() {
        return ChartData.html(content());
    }

    @Override public String toString() {
        return text();
    }
}
