package distsys.trace.file;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/**
 * A file's bytes as text: UTF-8, or UTF-16 as PowerShell's {@code >} writes it, with or without a byte-order mark, packed by gzip or not.
 * What is no text in that encoding comes as {@link Source#BROKEN}, so that the line it stands in is known.
 */
final class Bytes {

    private static final int LOOKED_AT = 4;

    private Bytes() {}

    /** Opens a file. */
    static Reader open(Path file) throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(file));
        try {
            int[] first = beginning(in);
            if (first[0] == 0x1f && first[1] == 0x8b) {     // RFC 1952, section 2.3.1
                in = new BufferedInputStream(new GZIPInputStream(in));
                first = beginning(in);
            }
            String packer = packer(first);
            if (!packer.isEmpty()) {
                throw new HistoryFault(file.toString(), 0, "the file is packed by " + packer
                        + "; unpack it first (of packed files only gzip is read)");
            }
            return new InputStreamReader(in, decoder(Unicode.charset(first[0], first[1])));
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    /** The first bytes, which stay; -1 beyond the end. */
    private static int[] beginning(InputStream in) throws IOException {
        in.mark(LOOKED_AT);
        var first = new int[LOOKED_AT];
        for (int i = 0; i < LOOKED_AT; i++) first[i] = in.read();
        in.reset();
        return first;
    }

    private static String packer(int[] first) {
        if (first[0] == 'P' && first[1] == 'K' && first[2] == 3) return "zip";
        if (first[0] == 'B' && first[1] == 'Z' && first[2] == 'h') return "bzip2";
        if (first[0] == 0xfd && first[1] == '7' && first[2] == 'z') return "xz";
        return first[0] == 0x28 && first[1] == 0xb5 && first[2] == 0x2f && first[3] == 0xfd ? "zstd" : "";
    }

    private static CharsetDecoder decoder(Charset charset) {
        return charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).onUnmappableCharacter(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(Source.BROKEN));
    }
}
