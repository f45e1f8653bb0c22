package distsys.trace.file;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Tells UTF-16 from UTF-8 in a text that begins with a byte order mark or an ASCII character. The
 * detector that reads other saved files is optional, so a user's project may lack it.
 */
public final class Unicode {

    private Unicode() {}

    /** Takes the first two bytes, as {@link java.io.InputStream#read()} returns them. */
    public static Charset charset(int first, int second) {
        if (first == 0xff && second == 0xfe || first > 0 && second == 0) {
            return StandardCharsets.UTF_16LE;
        }
        boolean isBigEndian = first == 0xfe && second == 0xff || first == 0 && second > 0;
        return isBigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }
}
