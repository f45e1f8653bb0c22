package distsys.see;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.InflaterInputStream;

/** All that a browser parses as markup in a picture. A search of the HTML alone misses the stills and frames, which are encoded. */
public record DecodedHtml(String html, String stills, String frames) {

    private static final Pattern STILL = Pattern.compile("data:image/svg\\+xml;base64,([\\w+/=]+)");
    private static final Pattern FRAMES = Pattern.compile("ds[fi]1:[\\w+/=]+");

    public static DecodedHtml of(String html) {
        String stills = STILL.matcher(html).results()
                .map(still -> new String(Base64.getDecoder().decode(still.group(1)), UTF_8))
                .collect(Collectors.joining("\n"));
        // The first line is JSON, whose strings are shown as text. flipbook.js assigns the others to innerHTML.
        String frames = FRAMES.matcher(html).results()
                .flatMap(word -> unpack(word.group()).lines().skip(1))
                .collect(Collectors.joining("\n"));
        return new DecodedHtml(html, stills, frames);
    }

    /** The inverse of {@link distsys.trace.Packed#word}. */
    public static String unpack(String word) {
        byte[] packed = Base64.getDecoder().decode(word.substring(word.indexOf(':') + 1));
        try (var in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void assertNowhere(String markup) {
        assertFalse(html.contains(markup), markup + " is unescaped in the HTML");
        assertFalse(stills.contains(markup), markup + " is unescaped in a still");
        assertFalse(frames.contains(markup), markup + " is unescaped in a frame");
    }

    /** Also fails if no frame draws the markup, because its absence would then prove nothing. */
    public void assertPlaysAsText(String markup) {
        assertNowhere(markup);
        assertTrue(frames.contains(markup.replace("<", "&lt;").replace(">", "&gt;")), "no frame shows " + markup);
    }
}
