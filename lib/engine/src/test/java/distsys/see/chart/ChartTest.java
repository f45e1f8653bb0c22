package distsys.see.chart;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.see.Chart;
import distsys.see.Contents;
import distsys.see.DecodedHtml;
import distsys.see.Style;
import distsys.see.html.Sizes;
import distsys.see.text.Numbers;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

@DisplayName("A chart")
class ChartTest {

    private static Chart skew() {
        return Chart.of("Below the minimum delay no skew does harm").subtitle("1,000 seeds a point").x("skew (ms)").y("inverted pairs (%)").yFrom(0)
                .line("measured", new double[] {0, 5, 10, 20, 40}, new double[] {0, 0, 4, 17, 48.5})
                .band("measured", new double[] {0, 5, 10, 20, 40}, new double[] {0, 0, 3, 15, 46}, new double[] {0, 0.4, 5, 19, 51})
                .mark(5, "minimum delay 5 ms").paper("bound", 30);
    }

    @Test void seriesFromFunctionsEqualThoseFromArrays() {
        double[] xs = {1, 3};
        double[] ys = {2, 6};
        var items = List.of(1, 3);
        String line = Chart.of("t").line("a", xs, ys).svg();
        assertEquals(line, Chart.of("t").line("a", xs, x -> 2 * x).svg());
        assertEquals(line, Chart.of("t").line("a", items, n -> n, n -> 2 * n).svg());
        assertEquals(Chart.of("t").points("a", xs, ys).svg(),
                Chart.of("t").points("a", items, n -> n, n -> 2 * n).svg());
        assertEquals(Chart.of("t").bars("a", new String[] {"1", "3"}, ys).svg(),
                Chart.of("t").bars("a", items, String::valueOf, n -> 2 * n).svg());
    }

    private static double[] sample(int n) {
        return new Random(1).doubles(n, 1, 100).toArray();
    }

    private static void parse(String svg) throws Exception {
        DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(svg)));
    }

    @Test @DisplayName("says in words its finding, its axes with their ranges, each series, and what the paper printed")
    void words() {
        String text = skew().text();
        assertTrue(text.startsWith("chart: Below the minimum delay no skew does harm. 1,000 seeds a point."), text);
        assertTrue(text.contains("Across: skew (ms), 0 to 40. Upwards: inverted pairs (%), 0 to 51."), text);
        assertTrue(text.contains("measured: from 0% at 0 ms to 48.5% at 40 ms."), text);
        assertTrue(text.contains("Marked: minimum delay 5 ms. Dashed: paper, bound: 30%."), text);
        assertTrue(text.matches("(?s).* data [0-9a-f]{8}"), text);
        assertTrue(skew().html().contains("<img alt=\"chart: Below the minimum delay"));
    }

    @Test @DisplayName("says that a scale is logarithmic, in the picture and in words")
    void logarithmic() {
        var chart = Chart.of("Vectors grow").x("nodes").y("bytes").logX().logY().line("vector", new double[] {1, 10, 1000}, new double[] {8, 80, 8000});
        assertTrue(chart.svg().contains(">nodes, log scale<") && chart.svg().contains(">bytes, log scale<"));
        assertTrue(chart.text().contains("nodes, log scale, 1 to 1,000"));
    }

    @Test void aLogScaleHasARangeEvenIfAllValuesAreEqual() {
        String svg = Chart.of("Flat").logY().line("a", new double[] {1, 2}, new double[] {100, 100}).svg();
        assertTrue(svg.contains(">50<") && svg.contains(">200<"), svg);
    }

    @Test @DisplayName("of a tail gives each nine the same room, and goes no further than its values")
    void tail() {
        double[] thousand = java.util.stream.IntStream.rangeClosed(1, 1_000).mapToDouble(i -> i).toArray(), few = {4, 1, 2, 3};
        var chart = Chart.tail("Some take long").y("time (ms)").tail("thousand", thousand).tail("few", few);
        assertTrue(chart.text().contains("thousand (p99.9: 999 ms): from 500 ms at p50 to 999 ms at p99.9."), chart.text());
        assertTrue(chart.text().contains("few (p75: 3 ms): from 2 ms at p50 to 3 ms at p75."), chart.text());
        for (String label : List.of("p50", "p90", "p99", "p99.9", "percentile")) assertTrue(chart.svg().contains(">" + label + "<"), label);
        assertEquals("p50", Chart.tail("x").tail("a", thousand).table().get(0, 0));
        var axis = new Axis(2, 1_000, true, 0, 2_699);
        assertEquals(1_000, axis.at(100) - axis.at(10), 1);
        assertEquals(1_000, axis.at(1_000) - axis.at(100), 1);
    }

    @ParameterizedTest(name = "the slowest one in {0}: {1}") @DisplayName("names percentiles")
    @CsvSource({"2, p50", "10, p90", "20, p95", "100, p99", "1000, p99.9", "10000, p99.99"})
    void percentiles(double oneIn, String name) {
        assertEquals(name, Numbers.percentile(oneIn));
    }

    @Test @DisplayName("of many whole numbers labels round ones, and of few each")
    void tally() {
        String many = Chart.tally("many", new double[] {3, 3, 70}, 0, 75).svg(), few = Chart.tally("few", new double[] {3, 3, 5}, 0, 7).svg();
        for (int n = 0; n <= 75; n += 5) assertTrue(many.contains(">" + n + "</text>"), "label " + n);
        assertFalse(many.contains(">43</text>"));
        assertTrue(few.contains(">7</text>"));
    }

    @Test @DisplayName("without a finding, or with values that do not pair up, is refused in one sentence")
    void refuses() {
        assertThrows(IllegalArgumentException.class, () -> Chart.of(" "));
        var wrong = assertThrows(IllegalArgumentException.class, () -> Chart.of("x").line("a", new double[2], new double[3]));
        assertEquals("\"a\" has 2 x values and 3 y values; it needs the same number of each", wrong.getMessage());
        assertThrows(IllegalArgumentException.class, () -> skew().number("nobody", "median 3"));
    }

    @Test @DisplayName("has the same bytes every time and under every locale")
    void deterministic() {
        String first = skew().svg() + skew().html() + skew().text();
        byte[] png = skew().png();
        Locale before = Locale.getDefault();
        try {
            for (String tag : List.of("de-DE", "tr-TR", "ar")) {
                Locale.setDefault(Locale.forLanguageTag(tag));
                assertEquals(first, skew().svg() + skew().html() + skew().text(), tag);
                assertArrayEquals(png, skew().png(), tag);
            }
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test @Tag("slow") @DisplayName("of any kind is well-formed and below 150 KB in all forms together")
    void small() throws Exception {
        double[] xs = new double[300], ys = sample(300);
        for (int i = 0; i < 300; i++) xs[i] = i;
        for (Chart chart : List.of(skew(), Chart.histogram("h", sample(5_000), 30), Chart.cdf("c").x("t (ms)").cdf("lan", sample(5_000)).cdf("wan", sample(900)),
                Chart.of("p").points("a", xs, ys).points("b", ys, xs), Chart.of("l").line("a", xs, ys).line("b", xs, xs),
                Chart.of("b").bars("m", new String[] {"x", "y"}, new double[] {1, 2}).bars("n", new String[] {"x", "y"}, new double[] {3, 4}))) {
            parse(chart.svg());
            int bytes = chart.html().getBytes(StandardCharsets.UTF_8).length + chart.png().length * 4 / 3 + chart.text().length();
            assertTrue(bytes < 150_000, Contents.of(chart).title() + ": " + bytes + " bytes");
        }
    }

    @Test @DisplayName("draws a curve as one path, so that its dashes run on")
    void dashes() {
        double[] xs = new double[100];
        for (int i = 0; i < 100; i++) xs[i] = i;
        String svg = Chart.of("x").line("a", xs, xs).line("b", xs, sample(100)).svg();
        assertEquals(2, svg.split("stroke-width=\"3.2\"", -1).length - 1);
    }

    @Test @DisplayName("gives its data as a table, a column for each series at the same places")
    void table() {
        var table = skew().table();
        assertEquals(List.of("skew (ms)", "measured", "measured, low", "measured, high"), table.columnNames());
        assertEquals(48.5, table.doubleColumn("measured").get(4));
        assertEquals(List.of("series", "x", "y"), Chart.of("x").line("a", new double[] {1}, new double[] {2}).line("b", new double[] {3}, new double[] {4}).table().columnNames());
    }

    @Test @DisplayName("takes learners' words as text")
    void hostile() throws Exception {
        String words = "</script><b>&\"'";
        var chart = Chart.of(words).subtitle(words).x(words).y(words).line(words, new double[] {1, 2}, new double[] {1, 2}).mark(1, words).label(1, 1, words);
        parse(chart.svg());
        DecodedHtml.of(chart.html()).assertNowhere("<b>");
    }

    @Test @DisplayName("leaves out what a logarithmic scale or arithmetic cannot show")
    void gaps() throws Exception {
        parse(Chart.of("x").logY().line("a", new double[] {1, 2, 3}, new double[] {0, Double.NaN, 5}).svg());
        parse(Chart.of("x").line("a", new double[] {1}, new double[] {Double.POSITIVE_INFINITY}).svg());
        parse(Chart.of("nothing").svg());
    }

    @Test @DisplayName("draws what a paper printed in ink, as a line, as points or as bars, and tells a build what is coloured")
    void paper() {
        double[] two = {1, 2};
        String[] cases = {"x", "y"};
        for (Chart chart : List.of(Chart.of("x").paper("theirs", two, two), Chart.of("x").paper("theirs", 1, 2),
                Chart.of("x").paperPoints("theirs", two, two), Chart.of("x").paper("theirs", cases, two))) {
            assertTrue(chart.svg().contains("fill=\"none\" stroke=\"#1f2430\""), chart.text());
            assertFalse(chart.svg().contains("#0072b2"), chart.text());
            assertTrue(chart.text().matches(".* (Dashed|Hollow): theirs: .*"), chart.text());
        }
        String html = Chart.of("x").bars("ours", cases, two).paper("theirs", cases, two).html();
        assertTrue(html.contains("data-coloured=\"[&quot;ours&quot;]\""));
    }

    @Test @DisplayName("draws a formula and a variant in the colour of their measurement, dashed, and the measurements solid")
    void pairs() {
        double[] xs = {1, 2}, ys = {3, 4};
        var chart = Chart.of("x").line("a", xs, xs).formula("a", xs, ys).line("a, cut", xs, ys).variant("a, cut", "a").line("b", xs, ys);
        List<Pen> pens = Contents.of(chart).series().stream().map(s -> Pen.of(Contents.of(chart), s)).toList();
        assertEquals(List.of(Style.colour(0), Style.colour(0), Style.colour(0), Style.colour(1)), pens.stream().map(Pen::colour).toList());
        assertEquals(List.of(false, true, true, false), pens.stream().map(pen -> pen.stroke().getDashArray() != null).toList());
        assertEquals(List.of("x", "a", "a, formula", "a, cut", "b"), chart.table().columnNames());
        assertThrows(IllegalArgumentException.class, () -> chart.variant("b", "a"));
        assertThrows(IllegalArgumentException.class, () -> chart.formula("c", xs, ys));
    }

    @Test @DisplayName("draws steps without slopes, to the end of the last one")
    void steps() {
        var chart = Chart.of("x").steps("a", new double[] {0, 1, 2}, new double[] {5, 7});
        assertArrayEquals(new double[] {0, 1, 1, 2}, Contents.of(chart).series().getFirst().drawn().xs());
        assertArrayEquals(new double[] {5, 5, 7, 7}, Contents.of(chart).series().getFirst().drawn().ys());
        assertEquals(2, chart.table().rowCount());
        assertThrows(IllegalArgumentException.class, () -> Chart.of("x").steps("a", new double[4], new double[2]));
    }

    @Test @DisplayName("has no ticks between whole numbers if all values are whole")
    void counts() {
        assertFalse(Chart.of("x").line("a", new double[] {0, 1, 3}, new double[] {0, 1, 2}).svg().contains(">0.5<"));
        assertTrue(Chart.of("x").line("a", new double[] {0, 1.2, 3}, new double[] {0, 1, 2}).svg().contains(">0.5<"));
    }

    @Test @DisplayName("writes the ticks of an axis that reaches a million in one style")
    void millions() {
        assertEquals(List.of("10", "10³", "3 × 10⁷", "10¹¹"), Numbers.ticks(List.of(10.0, 1e3, 3e7, 1e11), true));
        assertEquals(List.of("0", "0.5 million", "1 million"), Numbers.ticks(List.of(0.0, 5e5, 1e6), false));
        assertEquals(List.of("1,000", "100,000"), Numbers.ticks(List.of(1e3, 1e5), true));
    }

    @Test @DisplayName("without axes has no grid, and one scale in both directions")
    void withoutAxes() {
        var chart = Chart.of("x").withoutAxes().points("a", new double[] {-3, 3}, new double[] {-1, 1});
        var axes = new ChartAxes(Contents.of(chart), 0, Sizes.right(Sizes.WIDE), 0);
        assertEquals(axes.x.at(1) - axes.x.at(0), axes.y.at(0) - axes.y.at(1), 1);
        assertFalse(chart.svg().contains("class=\"grid\"") || chart.svg().contains("class=\"tick"));
    }

    @ParameterizedTest(name = "{0} is written {1}") @DisplayName("writes numbers for people")
    @CsvSource(delimiter = ';', value = {"0;0", "-3;−3", "12.5;12.5", "1234567;1,234,567", "0.04166;0.04166", "12345.678;12,350", "1e12;1e12", "0.00001234;1.23e-5", "-0.5;−0.5", "99.999999;100"})
    void numbers(double value, String text) {
        assertEquals(text, Numbers.text(value));
    }

    @ParameterizedTest(name = "{0} to {1}: {2}") @DisplayName("has round numbers on its axes")
    @CsvSource(delimiter = ';', value = {"0;48.5;false;[0.0, 10.0, 20.0, 30.0, 40.0]", "0;1;false;[0.0, 0.2, 0.4, 0.6000000000000001, 0.8, 1.0]", "100;10000;true;[100.0, 300.0, 1000.0, 3000.0, 10000.0]", "1;1000000;true;[1.0, 10.0, 100.0, 1000.0, 10000.0, 100000.0, 1000000.0]"})
    void ticks(double from, double to, boolean log, String ticks) {
        assertEquals(ticks, new Axis(from, to, log, 0, 100).ticks(5).toString());
    }
}
