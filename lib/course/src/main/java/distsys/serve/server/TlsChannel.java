package distsys.serve.server;

import distsys.serve.wire.Buffer;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

/** Mutual TLS on a non-blocking socket, driven as the documentation of {@link SSLEngine} describes. */
final class TlsChannel {

    /** Room for several TLS records, which have at most 16 KB of content (RFC 8446, §5.1). */
    private static final int CAPACITY = 64 << 10;

    private final SocketChannel socket;
    private final SSLEngine engine;
    private final ByteBuffer received = ByteBuffer.allocate(CAPACITY);
    private final ByteBuffer decrypted = ByteBuffer.allocate(CAPACITY);
    private final ByteBuffer unsent = ByteBuffer.allocate(CAPACITY);

    TlsChannel(SocketChannel socket, SSLContext context, boolean isDialer) throws SSLException {
        this.socket = socket;
        engine = context.createSSLEngine();
        engine.setUseClientMode(isDialer);
        engine.setNeedClientAuth(true);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        engine.beginHandshake();
    }

    /** Appends the plain text that has arrived. It never writes to the socket. */
    void read(Buffer plain) throws IOException {
        if (socket.read(received) < 0) throw new EOFException();
        received.flip();
        boolean isMoving = true;
        while (isMoving && received.hasRemaining()) {
            isMoving = hasMoved(engine.unwrap(received, decrypted.clear()));
            plain.put(decrypted.flip());
            isMoving |= continueHandshake();
        }
        received.compact();
    }

    /** Sends as much as the socket takes, and returns whether the socket is full. */
    boolean write(Buffer plain) throws IOException {
        continueHandshake();
        while (true) {
            if (plain.size() > 0) {
                SSLEngineResult result = engine.wrap(plain.view(), unsent);
                if (hasMoved(result)) plain.discard(result.bytesConsumed());
            }
            if (unsent.position() == 0) return false;
            socket.write(unsent.flip());
            if (unsent.compact().position() > 0) return true;
        }
    }

    private boolean continueHandshake() throws IOException {
        for (boolean hasWorked = false; ; hasWorked = true) {
            SSLEngineResult.HandshakeStatus status = engine.getHandshakeStatus();
            if (status == SSLEngineResult.HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (status != SSLEngineResult.HandshakeStatus.NEED_WRAP
                    || !hasMoved(engine.wrap(ByteBuffer.allocate(0), unsent))) {
                return hasWorked;
            }
        }
    }

    private static boolean hasMoved(SSLEngineResult result) throws EOFException {
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) throw new EOFException();
        return result.bytesConsumed() + result.bytesProduced() > 0;
    }
}
