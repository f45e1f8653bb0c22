package distsys.serve.server;

import distsys.serve.files.Config;
import distsys.serve.wire.Buffer;
import distsys.serve.wire.Ids;
import distsys.serve.wire.KnownTypes;
import distsys.serve.wire.Packet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;

/** The links to the other servers. Of each pair, the one with the higher index dials, and keeps trying. */
final class Peers {

    /** Connections that have not yet proved that they have the key. A new one displaces the oldest. */
    private static final int MAX_STRANGERS = 16;
    private static final long REDIAL = Duration.ofMillis(100).toNanos();
    private static final long REDIAL_AFTER_REFUSAL = Duration.ofSeconds(2).toNanos();

    interface Listener {
        /** @param message a copy of the packet's message that the node may keep */
        void received(Packet packet, Object message);

        void linked(int peer, boolean isUp);

        void warn(String sentence);
    }

    private final Config config;
    private final Selector selector;
    private final SSLContext tls;
    private final KnownTypes types;
    private final Listener listener;
    private final List<InetSocketAddress> addresses = new ArrayList<>();
    private final Link[] links;
    private final long[] nextDial;
    private final Deque<Link> strangers = new ArrayDeque<>();

    Peers(Config config, Selector selector, SSLContext tls, KnownTypes types, Listener listener) throws IOException {
        this.config = config;
        this.selector = selector;
        this.tls = tls;
        this.types = types;
        this.listener = listener;
        links = new Link[config.peers().size()];
        nextDial = new long[links.length];
        Arrays.fill(nextDial, System.nanoTime());
        for (int peer = 0; peer < links.length; peer++) addresses.add(config.address(peer));
        Sockets.listen(selector, addresses.get(config.index()), socket -> {
            if (strangers.size() == MAX_STRANGERS) strangers.remove().close();
            strangers.add(open(socket, Link.UNKNOWN));
        });
    }

    boolean reaches(int server) {
        return server == config.index() || links[server] != null && links[server].isGreeted;
    }

    /** The link to another server; null if a message to it would be lost. */
    Link to(int peer) {
        return reaches(peer) && links[peer].hasRoom() ? links[peer] : null;
    }

    /** Sends what is queued, and dials where a link is missing. */
    void flush() {
        long now = System.nanoTime();
        for (int peer = 0; peer < links.length; peer++) {
            if (links[peer] == null && peer < config.index() && now - nextDial[peer] >= 0) dial(peer, now);
            if (links[peer] != null) flush(links[peer], now);
        }
        if (!strangers.isEmpty()) List.copyOf(strangers).forEach(link -> flush(link, now));
    }

    private void flush(Link link, long now) {
        try {
            link.flush(now);
        } catch (IOException broken) {
            drop(link);
        }
    }

    private void dial(int peer, long now) {
        nextDial[peer] = now + REDIAL;
        SocketChannel socket = null;
        try {
            socket = SocketChannel.open();
            Sockets.prepare(socket).connect(addresses.get(peer));
            links[peer] = open(socket, peer);
        } catch (IOException unreachable) {
            Sockets.close(socket);
        }
    }

    private Link open(SocketChannel socket, int peer) throws IOException {
        SelectionKey key = socket.register(selector, socket.isConnected() ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT);
        var link = new Link(key, peer, tls, types, greeting(config.index()));
        key.attach((Runnable) () -> read(link));
        return link;
    }

    private String greeting(int server) {
        return "distsys 1, program " + config.program() + ", server " + server + " of " + links.length;
    }

    private void read(Link link) {
        try {
            link.read();
            for (ByteBuffer frame = link.nextFrame(); frame != null; frame = link.nextFrame()) {
                Packet packet = decode(link, frame);
                if (packet != null) listener.received(packet, link.decoder.detach(packet.message()));
            }
        } catch (SSLHandshakeException untrusted) {
            refuse(link, "it does not have the same peers.key");
        } catch (ProtocolException wrong) {
            refuse(link, wrong.getMessage());
        } catch (IOException broken) {
            drop(link);
        }
    }

    /** Null if the frame is a greeting or a sign of life. */
    private Packet decode(Link link, ByteBuffer frame) throws IOException {
        try {
            if (!link.isGreeted) greet(link, Buffer.readText(frame));
            if (!frame.hasRemaining()) return null;
            Packet packet = link.decoder.packet(frame);
            if (Ids.home(packet.from()) == link.peer && Ids.home(packet.to()) == config.index()) return packet;
            throw new ProtocolException("it sent a message with a wrong address");
        } catch (IllegalArgumentException malformed) {
            throw new ProtocolException("its message cannot be read (" + malformed.getMessage() + ")");
        }
    }

    private void greet(Link link, String greeting) throws IOException {
        IntStream expected = link.peer == Link.UNKNOWN
                ? IntStream.range(config.index() + 1, links.length) : IntStream.of(link.peer);
        int peer = expected.filter(server -> greeting.equals(greeting(server))).findFirst().orElse(Link.UNKNOWN);
        if (peer == Link.UNKNOWN) {
            link.flush(System.nanoTime());      // only our greeting, so that the other end can tell its user too
            throw new ProtocolException(greeting.contains(config.program())
                    ? "it has a different list of peers" : "it runs different code");
        }
        if (strangers.remove(link) && links[peer] != null) drop(links[peer]);
        link.peer = peer;
        link.isGreeted = true;
        links[peer] = link;
        listener.linked(peer, true);
    }

    private void refuse(Link link, String why) {
        boolean isKnown = link.peer != Link.UNKNOWN;
        if (isKnown) nextDial[link.peer] = System.nanoTime() + REDIAL_AFTER_REFUSAL;
        listener.warn("refused " + (isKnown ? "n" + link.peer : "a peer") + ", because " + why);
        drop(link);
    }

    private void drop(Link link) {
        link.close();
        if (strangers.remove(link)) return;
        links[link.peer] = null;
        if (link.isGreeted) listener.linked(link.peer, false);
    }
}
