package distsys.wild;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** A connection that passes here on its way to a port of this machine. What comes back over it can be held up; nothing is lost. */
final class SlowLink implements AutoCloseable {

    private static final long LOOK_NANOS = 5_000_000;
    private static final int TRIES = 1_000;

    private final ServerSocket door = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private volatile boolean held;

    SlowLink(int to) throws IOException {
        Thread.ofVirtual().start(() -> {
            while (!door.isClosed()) {
                try {
                    connect(door.accept(), to);
                } catch (IOException over) {
                    // The door is closed.
                }
            }
        });
    }

    private void connect(Socket caller, int to) {
        open.add(caller);
        Thread.ofVirtual().start(() -> {
            Socket callee = reached(to);
            if (callee == null) {
                close(caller);
                return;
            }
            open.add(callee);
            Thread.ofVirtual().start(() -> pass(caller, callee, false));
            pass(callee, caller, true);
        });
    }

    /** A caller that finds a closed port tries again; one that was let in here would not. So this tries for it. */
    private Socket reached(int to) {
        for (int tries = 0; tries < TRIES && !door.isClosed(); tries++) {
            try {
                return new Socket(InetAddress.getLoopbackAddress(), to);
            } catch (IOException notYet) {
                LockSupport.parkNanos(LOOK_NANOS);
            }
        }
        return null;
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException gone) {
            // It is closed all the same.
        }
    }

    private void pass(Socket from, Socket to, boolean back) {
        var buffer = new byte[8_192];
        try (from; to) {
            for (int n = from.getInputStream().read(buffer); n > 0; n = from.getInputStream().read(buffer)) {
                while (back && held && !door.isClosed()) LockSupport.parkNanos(LOOK_NANOS);
                to.getOutputStream().write(buffer, 0, n);
            }
        } catch (IOException broken) {
            // Both ends see that their connection is closed.
        } finally {
            open.removeIf(Socket::isClosed);
        }
    }

    /** The port to call. */
    int port() {
        return door.getLocalPort();
    }

    /** Holds up what comes back, or lets it go on. */
    void hold(boolean now) {
        held = now;
    }

    @Override public void close() {
        try {
            door.close();
            for (Socket socket : open) socket.close();
        } catch (IOException gone) {
            // It is closed all the same.
        }
    }
}
