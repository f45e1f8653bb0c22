package distsys.see.canvas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The tokens")
class TokensTest {

    private static final Path RESOURCES = Path.of("src/main/resources/distsys/see");
    /** Not a character reference such as {@code &#160;}. */
    private static final Pattern HEX = Pattern.compile(
            "(?<!&)(#|%23)(\\p{XDigit}{3,4}|\\p{XDigit}{6}|\\p{XDigit}{8})(?![\\w-])");
    private static final double TEXT = 4.6, LINE = 3.5;

    /** In the order of the arguments of {@code light-dark()}. */
    enum Theme { LIGHT, DARK }

    /** https://www.w3.org/TR/WCAG22/#dfn-relative-luminance */
    private static double luminance(String token, Theme theme) {
        int rgb = Integer.decode(HEX.matcher(Tokens.of(token)).results().toList()
                .get(theme.ordinal()).group());
        return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8) + 0.0722 * linear(rgb);
    }

    private static double linear(int channel) {
        double share = (channel & 0xFF) / 255.0;
        return share <= 0.04045 ? share / 12.92 : Math.pow((share + 0.055) / 1.055, 2.4);
    }

    private static void assertContrast(double least, String token, String ground, Theme theme) {
        double one = luminance(token, theme) + 0.05, other = luminance(ground, theme) + 0.05;
        double contrast = Math.max(one, other) / Math.min(one, other);
        assertTrue(contrast >= least, token + " on " + ground + " has " + contrast);
    }

    @ParameterizedTest @EnumSource @DisplayName("give words a contrast of 4.6:1")
    void words(Theme theme) {
        for (Tone tone : Tone.values()) assertContrast(TEXT, tone.key(), tone.tintKey(), theme);
        for (String ground : List.of("paper", "surface")) {
            for (Tone tone : Tone.values()) assertContrast(TEXT, tone.key(), ground, theme);
            assertContrast(TEXT, "muted", ground, theme);
        }
    }

    @ParameterizedTest @EnumSource @DisplayName("give wires a contrast of 3.5:1")
    void wires(Theme theme) {
        assertContrast(LINE, "wire", "paper", theme);
        assertContrast(LINE, "wire", "surface", theme);
    }

    @Test @DisplayName("are the only hex colours in style sheets and scripts")
    void noOtherColours() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(RESOURCES)) {
            files = all.filter(file -> file.toString().matches(".*\\.(css|js)"))
                    .filter(file -> !file.equals(RESOURCES.resolve("tokens.css"))).toList();
        }
        assertTrue(files.size() > 50, files.size() + " files");
        var found = new ArrayList<String>();
        for (Path file : files) {
            HEX.matcher(Files.readString(file)).results()
                    .forEach(colour -> found.add(file.getFileName() + ": " + colour.group()));
        }
        assertEquals(List.of(), found);
    }
}
