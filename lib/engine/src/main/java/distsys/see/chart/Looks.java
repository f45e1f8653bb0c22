package distsys.see.chart;

import distsys.see.canvas.Fonts;
import distsys.see.canvas.Metrics;
import distsys.see.canvas.Tokens;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.style.AxesChartStyler;
import org.knowm.xchart.style.markers.Marker;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * How every chart looks: the identity colours, told apart also by dash and by marker; the bundled fonts; a few horizontal grid lines and
 * nothing else.
 */
public final class Looks {

    static final Color INK = token("ink"), MUTED = token("muted"), GRID = token("rule"), GROUND = token("paper"),
            CLEAR = new Color(255, 255, 255, 0);

    /** The number of every series that a paper printed. */
    static final int PAPER = -1;

    private static final float[] PAPER_DASH = {6, 5};
    /** From the fifth on, series differ only in dashes and markers. */
    private static final Color[] COLOURS = {token("id1-vivid"), token("id2-vivid"), token("id3-vivid"), token("rest"),
            token("id1-vivid"), token("id2-vivid")};
    private static final float[][] DASHES = {null, {12, 4}, {5, 2}, {10, 3, 3, 3}, {6, 3}, {16, 4}};
    private static final Marker[] MARKERS = {SeriesMarkers.CIRCLE, SeriesMarkers.SQUARE, SeriesMarkers.TRIANGLE_UP, SeriesMarkers.DIAMOND,
            SeriesMarkers.TRIANGLE_DOWN, SeriesMarkers.CROSS};

    /** After so many series the looks repeat. */
    static final int COUNT = COLOURS.length;

    private Looks() {}

    /** The colour of the n-th series, from 0; ink for what a paper printed. */
    public static Color colour(int n) {
        return n == PAPER ? INK : COLOURS[n % COLOURS.length];
    }

    /** The line of the n-th series, from 0. */
    public static BasicStroke line(int n) {
        float[] dash = n == PAPER ? PAPER_DASH : DASHES[n % DASHES.length];
        return new BasicStroke(n == PAPER ? 1.6f : 3.2f, BasicStroke.CAP_BUTT, BasicStroke.JOIN_ROUND, 10, dash, 0);
    }

    /** The marker of the n-th series, from 0. */
    public static Marker marker(int n) {
        return n == PAPER ? SeriesMarkers.NONE : MARKERS[n % MARKERS.length];
    }

    /** Dresses any XChart with axes in the house style. */
    public static void apply(AxesChartStyler style) {
        Font regular = Fonts.of(Metrics.REGULAR).deriveFont(13f), bold = Fonts.of(Metrics.BOLD).deriveFont(16f);
        style.setBaseFont(regular);
        style.setChartTitleFont(bold);
        style.setLegendFont(regular);
        style.setAnnotationTextFont(regular);
        style.setAnnotationTextPanelFont(regular);
        style.setToolTipFont(regular);
        style.setAxisTitleFont(regular);
        style.setAxisTickLabelsFont(regular);
        style.setChartFontColor(INK);
        style.setAxisTickLabelsColor(MUTED);
        style.setAxisTickMarksColor(MUTED);
        style.setChartBackgroundColor(GROUND);
        style.setPlotBackgroundColor(GROUND);
        style.setPlotBorderVisible(false);
        style.setLegendBorderColor(GROUND);
        style.setPlotGridVerticalLinesVisible(false);
        style.setPlotGridLinesColor(GRID);
        style.setPlotGridLinesStroke(new BasicStroke(1));
        style.setPlotContentSize(1);
        style.setAxisTicksLineVisible(false);
        style.setSeriesColors(COLOURS);
        var lines = new BasicStroke[DASHES.length];
        for (int i = 0; i < lines.length; i++) lines[i] = line(i);
        style.setSeriesLines(lines);
        style.setSeriesMarkers(MARKERS);
        style.setMarkerSize(8);
        style.setLocale(java.util.Locale.ROOT);
    }

    /** An XChart that draws nothing but its data: the words around it are ours. */
    static XYChart bare(int width, int height) {
        var chart = new XYChart(width, height);
        var style = chart.getStyler();
        apply(style);
        style.setLegendVisible(false);
        style.setChartTitleVisible(false);
        style.setAxisTitlesVisible(false);
        style.setAxisTicksMarksVisible(false);
        style.setPlotGridLinesVisible(false);
        style.setChartPadding(0);
        style.setPlotMargin(0);
        style.setChartBackgroundColor(CLEAR);
        style.setPlotBackgroundColor(CLEAR);
        style.setAxisTickLabelsColor(CLEAR);
        return chart;
    }

    private static Color token(String name) {
        return new Color(Tokens.rgb(name));
    }
}
