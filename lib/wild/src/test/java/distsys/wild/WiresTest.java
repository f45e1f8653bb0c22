package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The wires between real members")
class WiresTest {

    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private Wires wires;
    private DatagramSocket a, b;

    @BeforeEach void open() throws IOException {
        wires = new Wires(2);
        a = new DatagramSocket(wires.port(0), HERE);
        b = new DatagramSocket(wires.port(1), HERE);
    }

    @AfterEach void close() {
        a.close();
        b.close();
        wires.close();
    }

    private static void send(DatagramSocket from, int port, String words) throws IOException {
        from.send(new DatagramPacket(words.getBytes(), words.length(), HERE, port));
    }

    private static DatagramPacket heard(DatagramSocket by, String words) throws IOException {
        var packet = new DatagramPacket(new byte[100], 100);
        by.receive(packet);
        assertEquals(words, new String(packet.getData(), 0, packet.getLength()));
        return packet;
    }

    @Test @DisplayName("bring a packet from the sender's door, so that the answer finds it")
    void packets() throws IOException {
        send(a, wires.door(1), "ping");
        DatagramPacket ping = heard(b, "ping");
        assertEquals(wires.door(0), ping.getPort());
        send(b, ping.getPort(), "ack");
        assertEquals(wires.door(1), heard(a, "ack").getPort());
    }

    @Test @DisplayName("lose what is sent across a cut, until it heals")
    void cut() throws IOException {
        wires.cut(List.of(1));
        send(a, wires.door(1), "lost");
        send(b, wires.door(1), "to oneself");                               // the same door hands on in order: when this is here …
        heard(b, "to oneself");
        wires.heal();
        send(a, wires.door(1), "heard");
        heard(b, "heard");
    }

    @Test @DisplayName("carry connections, but none while anything is cut")
    void connections() throws IOException {
        try (var server = new ServerSocket(wires.port(1), 1, HERE)) {
            try (var caller = new Socket(HERE, wires.door(1)); Socket callee = server.accept()) {
                caller.getOutputStream().write(7);
                assertEquals(7, callee.getInputStream().read());
                wires.cut(List.of(0));
                assertEquals(-1, ended(callee));
            }
            try (var caller = new Socket(HERE, wires.door(1))) {
                assertEquals(-1, ended(caller));
            }
        }
    }

    @Test @DisplayName("carry connections on one side of a cut, if callers tell their door")
    void introductions() throws IOException {
        try (var three = new Wires(3, Pattern.compile("Door: (\\d+)")); var server = new ServerSocket(three.port(1), 1, HERE)) {
            three.cut(List.of(0));
            try (var caller = new Socket(HERE, three.door(1))) {
                caller.getOutputStream().write(("GET /\r\nDoor: " + three.door(2) + "\r\n\r\n").getBytes());
                try (Socket callee = server.accept()) {
                    assertEquals('G', callee.getInputStream().read());
                }
            }
            try (var caller = new Socket(HERE, three.door(1))) {
                caller.getOutputStream().write(("GET /\r\nDoor: " + three.door(0) + "\r\n\r\n").getBytes());
                assertEquals(-1, ended(caller));
            }
        }
    }

    /** What is read of a connection that the other side ends, in whichever way. */
    private static int ended(Socket line) {
        try {
            return line.getInputStream().read();
        } catch (IOException reset) {
            return -1;
        }
    }
}
