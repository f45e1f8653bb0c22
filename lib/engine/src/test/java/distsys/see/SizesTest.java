package distsys.see;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Lab;
import distsys.see.html.Sizes;
import distsys.trace.History;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A picture in a narrow column")
class SizesTest {

    /** What a card has left of a window of 360 pixels. */
    private static final int TELEPHONE = 302;

    private static List<String> drawings(Shown shown) {
        return Pattern.compile("base64,([\\w+/=]+)").matcher(shown.html()).results()
                .map(m -> new String(Base64.getDecoder().decode(m.group(1)), StandardCharsets.UTF_8)).toList();
    }

    private static void isWhole(Shown shown, String... words) {
        String narrowest = drawings(shown).getLast();
        int width = Integer.parseInt(narrowest.replaceAll("(?s)^.*?viewBox=\"\\d+ 0 (\\d+) .*", "$1"));
        assertTrue(Sizes.least(width) <= TELEPHONE, "width " + width);
        for (String word : words) assertTrue(narrowest.contains(">" + word + "<"), word);
        assertFalse(narrowest.contains("…") || narrowest.contains("without room"), narrowest);
    }

    @Test @DisplayName("is swapped in by a style sheet; without that there is one image, the wide one")
    void swapped() {
        var chart = Chart.of("x").line("a", new double[] {1, 2}, new double[] {1, 2});
        assertEquals(3, drawings(chart).size());
        String stripped = chart.html().replaceAll("<style>.*</style>", "");
        assertEquals(1, Pattern.compile("base64,").matcher(stripped).results().count());
        assertTrue(stripped.contains("width=\"" + Sizes.WIDE + "\""));
    }

    @Test @DisplayName("is left out if the output has no room for it")
    void large() {
        double[] many = new Random(1).doubles(1_000).toArray();
        assertEquals(1, drawings(Chart.of("x").points("a", many, many)).size());
    }

    @Test @DisplayName("has bars with long names on their side")
    void bars() {
        String[] names = {"bounded staleness", "consistent prefix", "monotonic reads", "read my writes"};
        isWhole(Chart.of("x").bars("a", names, new double[] {1, 2, 3, 4}), names);
    }

    @Test @DisplayName("has a state graph from top to bottom, and its summary inside the card")
    void graph() {
        var graph = StateGraph.<Integer>from(0, n -> Map.of(n < 7 ? "on" : "back", (n + 1) % 8)).label(n -> "state " + n);
        isWhole(graph, "state 0", "state 7", "on", "back");
        assertTrue(graph.html().endsWith("</details>" + Sizes.inliner(graph.html()) + "</figure>"));
    }

    @Test @DisplayName("has a time line with a column for each client")
    void timeline() {
        isWhole(Timeline.of("x", "", IntStream.range(0, 9)
                .mapToObj(i -> new Timeline.Bar("c" + i % 3, "read " + i, 10 * i, 10 * i + 15, i + " ms", i + ".5 ms", i == 8)).toList()),
                "read 0", "read 8", "not allowed");
    }

    @Test @DisplayName("has the whole map of models, and all networks")
    void maps() {
        isWhole(Lab.modelMap(History.recorder().invoke("a", "write", List.of("x", 1L)).ok("a", List.of("x", 1L)).history()), "PRAM",
                "uncommitted");
        var networks = Topologies.of("x");
        for (int i = 0; i < 5; i++) networks.add("net " + i, "", new double[][] {{0, 0}, {1, 1}}, List.of(), new int[] {0, 1});
        isWhole(networks, "net 0", "net 4");
    }
}
