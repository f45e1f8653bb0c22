package distsys.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import distsys.serve.files.Config;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;

/**
 * Writes to etcd over gRPC, its fastest interface, on one blocking connection as {@code RedisClient} does. A gRPC
 * library would take a large share of two cores away from etcd. Frames are those of RFC 9113, §4.1 and §6.
 */
final class EtcdWriter implements ServeBench.Writer {

    private static final int DATA = 0, HEADERS = 1, RST_STREAM = 3, SETTINGS = 4, PING = 6, GOAWAY = 7, WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1, ACK = 1, END_HEADERS = 4;
    private static final String[][] REQUEST = {{":method", "POST"}, {":scheme", "http"}, {":path", "/etcdserverpb.KV/Put"},
        {":authority", "localhost"}, {"content-type", "application/grpc"}, {"te", "trailers"}};

    private final Socket socket;
    private final DataInputStream in;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private int stream = -1;

    EtcdWriter(int port) throws IOException {
        socket = new Socket(Config.LOOPBACK, port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(30_000);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));
        frame(SETTINGS, 0, 0, "");
        frame(WINDOW_UPDATE, 0, 0, "\177\0\0\0");
    }

    /** Key and value must be ASCII, and have fewer than 120 characters together. */
    @Override public void put(String key, String value) throws IOException {
        stream += 2;
        var headers = new StringBuilder();
        for (int i = 0; i < REQUEST.length; i++) {
            // The first request adds them to the dynamic table, which begins at 62 (RFC 7541, §6.1 and §6.2.1).
            if (stream == 1) headers.append('\100').append(sized(REQUEST[i][0])).append(sized(REQUEST[i][1]));
            else headers.append((char) (0x80 | 61 + REQUEST.length - i));
        }
        frame(HEADERS, END_HEADERS, stream, headers.toString());
        // Fields 1 and 2 of PutRequest in etcd's rpc.proto, after gRPC's flag and four-byte length.
        frame(DATA, END_STREAM, stream, "\0\0\0\0" + sized("\012" + sized(key) + "\022" + sized(value)));
        out.writeTo(socket.getOutputStream());
        out.reset();
        awaitResponse();
    }

    private void awaitResponse() throws IOException {
        boolean hasBody = false;
        while (true) {
            int lengthAndType = in.readInt();
            int type = lengthAndType & 0xFF;
            int flags = in.readUnsignedByte();
            boolean isOurs = in.readInt() == stream;
            String payload = new String(in.readNBytes(lengthAndType >>> 8), ISO_8859_1);
            if ((type == SETTINGS || type == PING) && flags != ACK) frame(type, ACK, 0, type == PING ? payload : "");
            hasBody |= isOurs && type == DATA;
            if (type == GOAWAY || isOurs && (type == RST_STREAM || type == HEADERS && (flags & END_STREAM) != 0)) {
                if (hasBody) return;
                throw new IOException("etcd refused a write");      // an error has trailers only
            }
        }
    }

    private static String sized(String text) {
        return (char) text.length() + text;
    }

    private void frame(int type, int flags, int id, String payload) {
        out.writeBytes(ByteBuffer.allocate(9).putInt(payload.length() << 8 | type).put((byte) flags).putInt(id).array());
        out.writeBytes(payload.getBytes(ISO_8859_1));
    }

    @Override public void close() throws IOException {
        socket.close();
    }
}
