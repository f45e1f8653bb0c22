package distsys.serve.server;

import distsys.serve.wire.Buffer;
import distsys.serve.wire.Decoder;
import distsys.serve.wire.Encoder;
import distsys.serve.wire.KnownTypes;
import distsys.serve.wire.Packet;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/**
 * A connection between two peers. Each frame is a four-byte length and a payload: first a greeting, then
 * one packet, or nothing as a sign of life.
 */
final class Link {

    static final int UNKNOWN = -1;
    /** While more bytes than this are waiting, further messages are lost, as Raft must expect. */
    private static final int MAX_QUEUE = 4 << 20;
    private static final long KEEP_ALIVE = Duration.ofSeconds(1).toNanos();
    /** Without this limit, TCP's growing retransmission timeout would keep a healed link silent. */
    private static final long MAX_SILENCE = Duration.ofSeconds(5).toNanos();

    final Decoder decoder;
    /** The index of the other server. On an accepted connection, only its greeting tells. */
    int peer;
    boolean isGreeted;

    private final SocketChannel socket;
    private final SelectionKey key;
    private final SSLContext context;
    private final Buffer incoming = new Buffer();
    private final Buffer outgoing = new Buffer();
    private final Buffer payload = new Buffer();
    private final Encoder encoder;
    /** Null until the socket is connected: a handshake's first step is too costly to waste on a dead peer. */
    private TlsChannel tls;
    private long lastHeard = System.nanoTime();
    private long lastSent = lastHeard;

    Link(SelectionKey key, int peer, SSLContext context, KnownTypes types, String greeting) {
        this.key = key;
        this.peer = peer;
        this.context = context;
        socket = (SocketChannel) key.channel();
        decoder = new Decoder(types);
        encoder = new Encoder(types, payload);
        payload.text(greeting);
        queueFrame();
    }

    boolean hasRoom() {
        return outgoing.size() <= MAX_QUEUE;
    }

    /** Queues a packet until the next {@link #flush}. */
    void send(Packet packet) {
        encoder.packet(packet);
        queueFrame();
    }

    private void queueFrame() {
        outgoing.put(ByteBuffer.allocate(Integer.BYTES).putInt(0, payload.size())).put(payload.view());
        payload.clear();
    }

    private boolean isConnected() throws IOException {
        if (tls == null && socket.finishConnect()) tls = new TlsChannel(socket, context, peer != UNKNOWN);
        return tls != null;
    }

    void read() throws IOException {
        if (!isConnected()) return;
        int before = incoming.size();
        tls.read(incoming);
        if (incoming.size() > before) lastHeard = System.nanoTime();
    }

    /** The next payload, which is valid until the next {@link #read}; null if none is complete. */
    ByteBuffer nextFrame() throws ProtocolException {
        if (incoming.size() < Integer.BYTES) return null;
        ByteBuffer in = incoming.view();
        int length = in.getInt();
        if (length < 0 || length > Buffer.MAX_FRAME) throw new ProtocolException("it sent a frame of more than 64 MB");
        if (in.remaining() < length) return null;
        incoming.discard(Integer.BYTES + length);
        return in.slice(Integer.BYTES, length);
    }

    /** @throws IOException also if the other end has been silent for too long */
    void flush(long now) throws IOException {
        if (now - lastHeard > MAX_SILENCE) throw new EOFException();
        if (!isConnected()) return;
        if (now - lastSent > KEEP_ALIVE) queueFrame();
        if (outgoing.size() > 0) lastSent = now;
        key.interestOps(SelectionKey.OP_READ | (tls.write(outgoing) ? SelectionKey.OP_WRITE : 0));
    }

    void close() {
        Sockets.close(socket);
    }
}
