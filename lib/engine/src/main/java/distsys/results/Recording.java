package distsys.results;

import distsys.desk.CellRecordings;
import distsys.see.Shown;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.zip.InflaterInputStream;

/**
 * A picture that was drawn when its lesson was built.
 * tools/course/content/recordings.py packs it: Base64 of zlib of text, NUL and HTML.
 */
public record Recording(String text, String html) implements Shown {

    private static final String DAMAGED = "This recording is damaged; undo your edit to its cell, or copy the cell from the lesson again.";

    /** Unpacks one, and throws an {@link IllegalArgumentException} if it is missing or damaged. */
    public static Shown of(String nameOrPacked) {
        String packed = nameOrPacked.startsWith("#") ? CellRecordings.find(nameOrPacked, Path.of(".")) : nameOrPacked;
        String whole;
        try (var in = new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(packed)))) {
            whole = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException | IllegalArgumentException cause) {
            throw new IllegalArgumentException(DAMAGED, cause);
        }
        int end = whole.indexOf('\0');
        if (end < 0) throw new IllegalArgumentException(DAMAGED);
        return new Recording(whole.substring(0, end), whole.substring(end + 1));
    }

    @Override public String toString() {
        return text;
    }
}
