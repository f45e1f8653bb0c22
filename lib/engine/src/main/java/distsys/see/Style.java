package distsys.see;

import distsys.see.chart.Looks;
import java.awt.BasicStroke;
import java.awt.Color;
import org.knowm.xchart.style.AxesChartStyler;
import org.knowm.xchart.style.markers.Marker;

/**
 * How every chart looks: the identity colours, told apart also by dash and by marker; the bundled fonts; a few horizontal grid
 * lines and nothing else. {@link Chart} uses it; a learner's own XChart gets it by {@code Style.apply(chart.getStyler())}.
 */
public final class Style {

    private Style() {}

    /** The colour of the n-th series, from 0; ink for what a paper printed. */
    public static Color colour(int n) {
        return Looks.colour(n);
    }

    /** The line of the n-th series, from 0. */
    public static BasicStroke line(int n) {
        return Looks.line(n);
    }

    /** The marker of the n-th series, from 0. */
    public static Marker marker(int n) {
        return Looks.marker(n);
    }

    /** Dresses any XChart with axes in the house style. */
    public static void apply(AxesChartStyler style) {
        Looks.apply(style);
    }
}
