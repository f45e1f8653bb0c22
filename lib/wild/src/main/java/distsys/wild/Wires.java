package distsys.wild;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The wires between real members on this machine, which can be cut without being root.
 *
 * <p>Each member listens on a port of its own and tells the others another one, its <em>door</em>, which is here. What member A sends
 * to B's door is handed to B from A's door, so B answers there, and each packet passes here with both its ends known. Of a TCP
 * connection only the callee is known, unless a caller tells its own door in its first words: so while anything is cut, no other TCP
 * passes at all.
 */
final class Wires implements AutoCloseable {

    /** The largest UDP packet. */
    private static final int LARGEST = 65_535;
    private static final int ATTEMPTS = 100;

    private record Door(DatagramSocket packets, ServerSocket calls) {

        void close() {
            packets.close();
            hangUp(calls);
        }
    }

    private final List<Door> doors = new ArrayList<>();
    private final List<Integer> ports;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Sides sides;

    /** Finds a caller's door in its first words; null if callers do not tell it. */
    private final Pattern introduction;

    /** Wires for so many members, who are numbered from 0. */
    Wires(int members) throws IOException {
        this(members, null);
    }

    /** The same, for members whose TCP begins with a head of HTTP, in which the first group of this pattern is the caller's door. */
    Wires(int members, Pattern introduction) throws IOException {
        this.introduction = introduction;
        sides = new Sides(members);
        try {
            for (int i = 0; i < members; i++) doors.add(both());
            ports = free(members);
        } catch (IOException full) {
            close();
            throw full;
        }
        for (int i = 0; i < members; i++) {
            int to = i;
            Thread.ofVirtual().start(() -> passPackets(to));
            Thread.ofVirtual().start(() -> passCalls(to));
        }
    }

    /** The port on which this member listens. */
    int port(int member) {
        return ports.get(member);
    }

    /** The port that it tells the others. */
    int door(int member) {
        return doors.get(member).packets.getLocalPort();
    }

    /** From now on these members hear only each other, and the others do not hear them. */
    void cut(List<Integer> members) {
        sides.cut(members);
        open.forEach(Wires::hangUp);
    }

    /** Everybody hears everybody. */
    void heal() {
        sides.heal();
    }

    @Override public void close() {
        doors.forEach(Door::close);
        open.forEach(Wires::hangUp);
    }

    // ------------------------------------------------------------------ ports

    /** So many ports that nobody uses, for UDP or TCP; whoever wants them must be quick. */
    static List<Integer> free(int count) throws IOException {
        var held = new ArrayList<Door>();
        try {
            for (int i = 0; i < count; i++) held.add(both());
            return held.stream().map(d -> d.packets.getLocalPort()).toList();
        } finally {
            held.forEach(Door::close);
        }
    }

    /** A port that is free for UDP and TCP, held. */
    private static Door both() throws IOException {
        for (int attempt = 1;; attempt++) {
            var calls = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            try {
                return new Door(new DatagramSocket(calls.getLocalPort(), InetAddress.getLoopbackAddress()), calls);
            } catch (SocketException taken) {                                // by somebody else's UDP
                calls.close();
                if (attempt == ATTEMPTS) throw taken;
            }
        }
    }

    // ------------------------------------------------------------------ what passes

    private void passPackets(int to) {
        DatagramSocket in = doors.get(to).packets;
        var packet = new DatagramPacket(new byte[LARGEST], LARGEST);
        while (!in.isClosed()) {
            try {
                packet.setLength(LARGEST);
                in.receive(packet);
                int from = member(packet.getPort());
                if (from < 0 || !sides.together(from, to)) continue;
                packet.setSocketAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(to)));
                doors.get(from).packets.send(packet);
            } catch (IOException lost) {
                // As on any wire: the member is gone, or the run is over.
            }
        }
    }

    private int member(int port) {
        for (int i = 0; i < doors.size(); i++) if (port(i) == port) return i;
        return -1;
    }

    private void passCalls(int to) {
        ServerSocket calls = doors.get(to).calls;
        while (!calls.isClosed()) {
            try {
                Socket caller = calls.accept();
                Thread.ofVirtual().start(() -> connect(caller, to));
            } catch (IOException over) {
                // The run is over.
            }
        }
    }

    private void connect(Socket caller, int to) {
        try (caller; var callee = new Socket()) {
            open.add(caller);
            open.add(callee);
            byte[] words = {};
            if (!sides.whole()) {
                if (introduction == null) return;
                words = head(caller.getInputStream());
                int from = caller(words);
                if (from < 0 || !sides.together(from, to)) return;
            }
            callee.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(to)));
            callee.getOutputStream().write(words);
            Thread back = Thread.ofVirtual().start(() -> pour(callee, caller));
            pour(caller, callee);
            back.join();
        } catch (IOException refused) {
            // The caller sees its connection end.
        } catch (InterruptedException impossible) {
            Thread.currentThread().interrupt();
        } finally {
            open.removeIf(Socket::isClosed);
        }
    }

    /** What is sent up to the first empty line, which ends a head of HTTP, or up to a limit. */
    private static byte[] head(InputStream in) throws IOException {
        var head = new ByteArrayOutputStream();
        for (int b = in.read(), end = 0; b >= 0; b = in.read()) {
            head.write(b);
            end = b == '\n' ? end + 1 : b == '\r' ? end : 0;
            if (end == 2 || head.size() == LARGEST) break;
        }
        return head.toByteArray();
    }

    /** Who says this; -1 if it does not tell. */
    private int caller(byte[] words) {
        Matcher door = introduction.matcher(new String(words, StandardCharsets.ISO_8859_1));
        if (!door.find()) return -1;
        int port = Integer.parseInt(door.group(1));
        return IntStream.range(0, doors.size()).filter(i -> door(i) == port).findFirst().orElse(-1);
    }

    private static void pour(Socket from, Socket to) {
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            in.transferTo(out);
            to.shutdownOutput();
        } catch (IOException broken) {
            hangUp(from);
            hangUp(to);
        }
    }

    private static void hangUp(java.io.Closeable line) {
        try {
            line.close();
        } catch (IOException gone) {
            // It is closed all the same.
        }
    }
}
