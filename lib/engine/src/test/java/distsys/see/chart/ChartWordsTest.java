package distsys.see.chart;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.see.Chart;
import distsys.see.Contents;
import distsys.see.canvas.Labels.Box;
import distsys.see.canvas.Nudge;
import distsys.see.canvas.Route;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.canvas.Tokens;
import distsys.see.html.Sizes;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The words in a chart")
class ChartWordsTest {

    private static final double[] XS = {0, 10};
    private static final Pattern TEXT = Pattern.compile("<text class=\"(\\w+)( halo)?\" x=\"(\\d+)\" y=\"(\\d+)\"[^>]*>([^<]*)<");

    /** @param inPlot at a line or a point, not in the list */
    private record Word(String text, boolean inPlot, Box box) {}

    private static List<Word> words(String svg) {
        return TEXT.matcher(svg).results().map(m -> new Word(m.group(5), m.group(2) != null, new Box(Integer.parseInt(m.group(3)),
                Integer.parseInt(m.group(4)) - 10, Sheet.CHART.width(m.group(1), m.group(5)), 12))).toList();
    }

    private static Word only(Chart chart, String text) {
        List<Word> found = words(chart.svg()).stream().filter(w -> w.text().equals(text)).toList();
        assertEquals(1, found.size(), text);
        return found.getFirst();
    }

    @Test @DisplayName("name each line at its end, with its number, and list nothing")
    void ends() {
        var chart = Chart.of("x").line("low", XS, new double[] {0, 1}).line("high", XS, new double[] {0, 9}).number("low", "median 3");
        Word low = only(chart, "low"), high = only(chart, "high");
        assertTrue(low.inPlot() && high.inPlot() && only(chart, "median 3").inPlot());
        assertTrue(low.box().x() > 800 && low.box().x() == high.box().x() && high.box().y() < low.box().y() - 200);
    }

    @Test @DisplayName("stack the names of lines that coincide")
    void stacked() {
        var chart = Chart.of("x").line("one", XS, XS).line("two", XS, XS);
        assertTrue(only(chart, "one").inPlot());
        assertEquals(18, only(chart, "two").box().y() - only(chart, "one").box().y());
    }

    @Test @DisplayName("list a band below the plot, in its own tint")
    void band() {
        var chart = Chart.of("x").band("interval", XS, new double[] {0, 1}, new double[] {2, 3}).line("true", XS, XS);
        assertTrue(only(chart, "interval").box().y() > only(chart, "true").box().y() + 290);
        String tint = "fill=\"#%06x\" fill-opacity=\"0.16\"".formatted(Tokens.rgb("id1-vivid"));
        assertEquals(2, Pattern.compile(tint).matcher(chart.svg()).results().count());
    }

    @Test @DisplayName("give a label a dot, unless there is a marker")
    void dots() {
        assertTrue(Chart.of("x").line("a", XS, XS).label(5, 5, "half").svg().contains("<circle class=\"dot\""));
        assertFalse(Chart.of("x").line("a", XS, XS).label(10, 10, "all").svg().contains("<circle class=\"dot\""));
    }

    @Test @DisplayName("are all there at every width, inside the picture, and never on one another")
    void apart() {
        for (int seed = 0; seed < 6; seed++) {
            var random = new Random(seed);
            var chart = Chart.cdf("x").x("time (ms)").paperAt("paper: median 287 ms", 287).mark(320, "timeout").label(500, 20, "here");
            for (int i = 0; i <= seed; i++) chart.cdf("s" + i, random.doubles(30, 100, 200 + random.nextInt(800)).toArray());
            for (int width : new int[] {Sizes.WIDE, Sizes.MIDDLE, Sizes.NARROW}) {
                var canvas = new SvgCanvas(Sheet.CHART);
                int height = new ChartDrawing(Contents.of(chart), width, false).draw(canvas);
                List<Word> all = words(canvas.shapes());
                for (String word : List.of("287", "timeout", "here", "s0", "s" + seed)) {
                    assertTrue(all.stream().anyMatch(w -> w.text().contains(word)), word + " at " + width);
                }
                for (Word a : all) {
                    Box box = a.box();
                    assertTrue(box.x() >= Sizes.LEFT && box.x() + box.width() <= Sizes.LEFT + width && box.y() + 12 <= height, a::toString);
                    for (Word b : all) assertFalse(a != b && box.overlaps(b.box()), () -> a + " on " + b);
                }
            }
        }
    }

    @Test @DisplayName("of a line that a paper printed keep off the next such line")
    void offLines() {
        var chart = Chart.of("x").line("a", XS, XS).paperAt("paper: a long name of 4", 4).paperAt("paper: 5", 5);
        var axes = new ChartAxes(Contents.of(chart), 50, Sizes.right(Sizes.WIDE), 0);
        Box box = only(chart, "paper: a long name of 4").box();
        assertFalse(Route.straight(axes.x.at(5), axes.y.end(), axes.x.at(5), axes.y.start()).crosses(box));
        assertFalse(Route.straight(axes.x.at(0), axes.y.at(0), axes.x.at(10), axes.y.at(10)).crosses(box));
    }

    @Test @DisplayName("are nudged apart by as little as possible")
    void nudged() {
        assertArrayEquals(new int[] {0, 45, 55, 90}, Nudge.apart(new int[] {-5, 50, 50, 99}, new int[] {10, 10, 10, 10}, 0, 100));
    }
}
