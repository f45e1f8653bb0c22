package distsys.serve.server;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Non-blocking sockets. The attachment of each selection key is a {@link Runnable} that reads from it. */
final class Sockets {

    private Sockets() {}

    /** What to do with a new connection. */
    interface Acceptor {
        void accept(SocketChannel socket) throws IOException;
    }

    /** @throws IOException with a sentence, if the address cannot be used */
    static void listen(Selector selector, InetSocketAddress address, Acceptor acceptor) throws IOException {
        var listener = ServerSocketChannel.open();
        try {
            // A restarted server must not wait for its old connections to leave TIME_WAIT.
            listener.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address, Clients.MAX_CLIENTS);
        } catch (IOException cause) {
            listener.close();
            String place = "port " + address.getPort() + " of " + address.getHostString();
            throw new IOException(String.valueOf(cause.getMessage()).contains("in use")
                    ? place + " is in use; stop the program that has it, or choose another port"
                    : "cannot listen on " + place + " (" + cause.getMessage() + "); use an address of this machine,"
                            + " and a port above 1023", cause);
        }
        Runnable accept = () -> {
            SocketChannel socket = null;
            try {
                socket = listener.accept();
                if (socket != null) acceptor.accept(prepare(socket));
            } catch (IOException alreadyGone) {
                close(socket);
            }
        };
        listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT, accept);
    }

    static SocketChannel prepare(SocketChannel socket) throws IOException {
        socket.configureBlocking(false);
        return socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    static void close(Closeable socket) {
        try {
            if (socket != null) socket.close();
        } catch (IOException ignored) {
            // Nothing more was expected of it.
        }
    }
}
