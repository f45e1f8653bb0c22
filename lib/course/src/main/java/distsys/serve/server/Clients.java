package distsys.serve.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import distsys.serve.files.Config;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/**
 * The connections of Redis clients. Each has one command in progress at most, and the next one is not
 * taken before its reply has been sent, so a client that never reads cannot fill the memory.
 */
final class Clients {

    static final int MAX_CLIENTS = 256;

    private final Selector selector;
    private final Conversation.Store store;
    private final String password;
    private final Set<Connection> connections = new LinkedHashSet<>();
    private final Queue<Connection> withReply = new ArrayDeque<>();
    private final Queue<Connection> withInput = new ArrayDeque<>();

    Clients(Selector selector, int port, String password, Conversation.Store store) throws IOException {
        this.selector = selector;
        this.password = password;
        this.store = store;
        Sockets.listen(selector, new InetSocketAddress(Config.LOOPBACK, port), this::accept);
    }

    private void accept(SocketChannel socket) throws IOException {
        if (connections.size() == MAX_CLIENTS) {
            // Otherwise anyone on a shared machine could lock the owner out.
            connections.stream().filter(old -> !old.conversation.isAuthenticated()).findFirst().ifPresent(Connection::close);
        }
        if (connections.size() < MAX_CLIENTS) {
            connections.add(new Connection(socket));
            return;
        }
        socket.write(ISO_8859_1.encode("-ERR max number of clients reached\r\n"));
        socket.close();
    }

    boolean hasInput() {
        return !withInput.isEmpty();
    }

    /** Takes the next command of each client that has sent several at once. */
    void resume() {
        while (!withInput.isEmpty()) withInput.remove().takeCommand();
    }

    void flush() {
        while (!withReply.isEmpty()) withReply.remove().write();
    }

    private final class Connection {
        private final SocketChannel socket;
        private final SelectionKey key;
        private final Conversation conversation = new Conversation(store, password, this::reply);
        private final ByteBuffer input = ByteBuffer.allocate(Resp.MAX_COMMAND);
        /** The part of a reply that has not been sent; null if there is none. */
        private ByteBuffer output;
        private boolean isBusy;
        private boolean isAtEnd;

        Connection(SocketChannel socket) throws IOException {
            this.socket = socket;
            key = socket.register(selector, SelectionKey.OP_READ, (Runnable) this::read);
        }

        private void read() {
            if (key.isWritable()) withReply.add(this);
            try {
                isAtEnd |= socket.read(input) < 0;
                if (isAtEnd) conversation.hangUp();
                takeCommand();
            } catch (IOException gone) {
                close();
            }
        }

        private void takeCommand() {
            if (!key.isValid()) return;
            if (!isBusy && !conversation.isOver()) {
                try {
                    List<String> words = Resp.parse(input.flip());
                    input.compact();
                    isBusy = words != null;
                    if (isBusy) conversation.execute(words);
                } catch (ProtocolException malformed) {
                    isBusy = true;
                    conversation.end("-ERR Protocol error: " + malformed.getMessage());
                }
            }
            // Closing with unread input would reset the connection, and could destroy the last reply.
            if (conversation.isOver()) input.clear();
            if (isAtEnd && !isBusy) close();
            else watch();
        }

        private void reply(String text) {
            output = ByteBuffer.wrap((text + "\r\n").getBytes(ISO_8859_1));
            withReply.add(this);
        }

        private void write() {
            if (output == null) return;
            try {
                socket.write(output);
                if (!output.hasRemaining()) {
                    output = null;
                    isBusy = false;
                    if (conversation.isOver()) socket.shutdownOutput();
                    if (input.position() > 0 || isAtEnd) withInput.add(this);
                }
                watch();
            } catch (IOException gone) {
                close();
            }
        }

        private void watch() {
            int reading = input.hasRemaining() && !isAtEnd ? SelectionKey.OP_READ : 0;
            key.interestOps(reading | (output == null ? 0 : SelectionKey.OP_WRITE));
        }

        private void close() {
            conversation.hangUp();
            connections.remove(this);
            Sockets.close(socket);
        }
    }
}
