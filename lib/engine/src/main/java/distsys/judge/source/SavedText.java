package distsys.judge.source;

import java.nio.charset.Charset;
import org.mozilla.universalchardet.UniversalDetector;

/** The text of a file that a person has saved, in UTF-8, UTF-16 or Windows-1252. */
public final class SavedText {

    private static final Charset WESTERN = Charset.forName("windows-1252");

    private SavedText() {}

    /** Without a byte order mark, and with Unix line ends. */
    public static String of(byte[] bytes) {
        var detector = new UniversalDetector();
        detector.handleData(bytes);
        detector.dataEnd();
        // It tells Unicode reliably, but takes a short Western list for Greek or Cyrillic at times.
        String found = String.valueOf(detector.getDetectedCharset());
        Charset charset = found.startsWith("UTF") ? Charset.forName(found) : WESTERN;
        return new String(bytes, charset).replaceFirst("^\uFEFF", "").replaceAll("\r\n?", "\n");
    }
}
