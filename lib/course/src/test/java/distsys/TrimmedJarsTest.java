package distsys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.QuickChart;
import tech.tablesaw.api.Table;

@DisplayName("Without the jars of ICU and PDFBox")
class TrimmedJarsTest {

    @ParameterizedTest @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
    @DisplayName("Tablesaw still detects a file's encoding")
    void tables(String encoding, @TempDir Path folder) throws IOException {
        List<String> places = List.of("Zürich und die Gemeinden am See", "Köln ist eine der größten Städte", "München liegt an der Isar");
        Path file = Files.writeString(folder.resolve("places.csv"), "place\n" + String.join("\n", places), Charset.forName(encoding));
        assertEquals(places, Table.read().csv(file.toFile()).stringColumn("place").asList());
    }

    @Test @DisplayName("XChart still writes SVG")
    void charts() throws IOException {
        var chart = QuickChart.getChart("squares", "x", "y", "x²", new double[] {1, 2}, new double[] {1, 4});
        var out = new ByteArrayOutputStream();
        ChartEncoder.saveChart(chart, out, "svg");
        assertTrue(out.toString(StandardCharsets.UTF_8).contains("<svg"));
    }
}
