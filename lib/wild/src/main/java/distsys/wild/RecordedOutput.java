package distsys.wild;

import distsys.see.Shown;
import distsys.see.text.Markup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * What a cell once showed. Its file holds the three components, separated by NUL and compressed with zlib.
 *
 * @param still the PNG in Base64, or empty
 */
record RecordedOutput(String text, String html, String still) implements Shown {

    /** The element that offers to change a run, which needs the run's classes. */
    private static final String LIVE = "</?distsys-live\\b[^>]*>";

    static RecordedOutput of(Shown shown) {
        String text = shown.text(), html = shown.html();
        byte[] png = shown.png();
        if (html == null) html = "<pre style=\"white-space:pre-wrap;margin:0\">" + Markup.xml(text) + "</pre>";
        return new RecordedOutput(text, html.replaceAll(LIVE, ""), png == null ? "" : Base64.getEncoder().encodeToString(png));
    }

    static RecordedOutput read(InputStream packed) throws IOException {
        try (var in = new InflaterInputStream(packed)) {
            String[] parts = new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\0", -1);
            if (parts.length != 3) throw new IOException("expected 3 parts, but found " + parts.length);
            return new RecordedOutput(parts[0], parts[1], parts[2]);
        }
    }

    byte[] packed() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(bytes)) {
            out.write(String.join("\0", text, html, still).getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    Shown labelled(String label) {
        String above = "<p style=\"font-size:13px;margin:0 0 4px\"><em>" + Markup.xml(label) + "</em></p>";
        return new RecordedOutput(label + "\n" + text, above + html, still);
    }

    @Override public byte[] png() {
        return still.isEmpty() ? null : Base64.getDecoder().decode(still);
    }

    @Override public String toString() {
        return text;
    }
}
