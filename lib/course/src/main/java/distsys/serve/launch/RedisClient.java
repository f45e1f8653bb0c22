package distsys.serve.launch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import distsys.serve.files.Config;
import distsys.serve.server.Resp;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;

/** Just enough of a Redis client for cells, which must work where no Redis is installed. */
public final class RedisClient implements Closeable {

    /** Longer than the server's own timeout. */
    private static final int TIMEOUT_MILLIS = 30_000;

    /** @param type the first byte of the reply: '+', '-', ':', '$' or '*'. The text is null for a missing value */
    public record Reply(char type, String text) {
        public boolean isError() {
            return type == '-';
        }

        /** As redis-cli shows it, but without escapes. */
        @Override public String toString() {
            return switch (type) {
                case '-' -> "(error) " + text;
                case ':' -> "(integer) " + text;
                case '$' -> text == null ? "(nil)" : '"' + text + '"';
                default -> text;
            };
        }
    }

    private final Socket socket;
    private final DataInputStream in;

    RedisClient(int port, String password) throws IOException {
        socket = new Socket(Config.LOOPBACK, port);
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            Reply reply = call("AUTH", password);
            if (reply.isError()) throw new IOException(reply.text());
            call("CLIENT", "SETINFO", "LIB-NAME", Resp.OWN_CLIENT);
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    /** A command as bytes. Its words are sent in UTF-8. */
    public static byte[] encode(String... words) {
        var command = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) command.append(Resp.bulk(new String(word.getBytes(UTF_8), ISO_8859_1))).append("\r\n");
        return command.toString().getBytes(ISO_8859_1);
    }

    public Reply call(String... words) throws IOException {
        socket.getOutputStream().write(encode(words));
        return read();
    }

    private Reply read() throws IOException {
        char type = (char) in.readUnsignedByte();
        String line = readLine();
        if (type == '*' || type == '%') {
            var elements = new ArrayList<Reply>();
            for (int left = Integer.parseInt(line) * (type == '%' ? 2 : 1); left > 0; left--) elements.add(read());
            return new Reply('*', elements.toString());
        }
        if (type != '$') return new Reply(type, line);
        if (line.equals("-1")) return new Reply(type, null);
        String value = new String(in.readNBytes(Integer.parseInt(line)), UTF_8);
        readLine();
        return new Reply(type, value);
    }

    private String readLine() throws IOException {
        var line = new StringBuilder();
        for (int next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) line.append((char) next);
        return line.toString().stripTrailing();
    }

    @Override public void close() throws IOException {
        socket.close();
    }
}
