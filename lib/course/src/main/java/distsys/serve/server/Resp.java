package distsys.serve.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Redis's protocol: https://redis.io/docs/latest/develop/reference/protocol-spec/. Each char of a string
 * stands for one byte. Inline commands are refused, so a web page's HTTP request fails at its first byte.
 */
public final class Resp {

    /** In bytes, with the framing. */
    static final int MAX_COMMAND = 16 << 10;
    /** The library name by which a server knows that a client never resends. */
    public static final String OWN_CLIENT = "distsys-notebook";
    private static final int MAX_DIGITS = 10;
    private static final int INCOMPLETE = -1;

    private Resp() {}

    /**
     * Takes one command, an array of bulk strings, out of the buffer.
     *
     * @return null if it is incomplete, in which case nothing is taken
     */
    static List<String> parse(ByteBuffer buffer) throws ProtocolException {
        ByteBuffer in = buffer.slice(buffer.position(), Math.min(buffer.remaining(), MAX_COMMAND));
        List<String> words = words(in);
        if (words != null) buffer.position(buffer.position() + in.position());
        else if (in.limit() == MAX_COMMAND) throw tooLong();
        return words;
    }

    private static List<String> words(ByteBuffer in) throws ProtocolException {
        int count = length(in, '*');
        if (count == INCOMPLETE) return null;
        var words = new ArrayList<String>();
        while (words.size() < count) {
            int length = length(in, '$');
            if (length == INCOMPLETE || in.remaining() < length + 2) return null;
            var word = new byte[length];
            in.get(word);
            if (in.get() != '\r' || in.get() != '\n') throw new ProtocolException("expected the end of a line");
            words.add(new String(word, ISO_8859_1));
        }
        return words;
    }

    private static int length(ByteBuffer in, char marker) throws ProtocolException {
        if (!in.hasRemaining()) return INCOMPLETE;
        if (in.get() != marker) throw new ProtocolException("expected '" + marker + "'; use a Redis client");
        int length = 0;
        for (int digits = 0; in.remaining() >= 2; digits++) {
            byte next = in.get();
            if (next == '\r' && digits > 0 && in.get() == '\n') return length;
            if (next < '0' || next > '9' || digits == MAX_DIGITS) throw new ProtocolException("expected a length");
            length = 10 * length + next - '0';
            if (length > MAX_COMMAND) throw tooLong();
        }
        return INCOMPLETE;
    }

    private static ProtocolException tooLong() {
        return new ProtocolException("a command may have at most 16 KB");
    }

    /** A bulk string, without its final line end. */
    public static String bulk(String bytes) {
        return "$" + bytes.length() + "\r\n" + bytes;
    }
}
