package distsys.serve.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import distsys.run.Folders;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * How one server is started.
 *
 * @param peers   {@code HOST:PORT} of every server, including this one, by index
 * @param port    for clients, on loopback
 * @param slow    how many times slower than real time the node's clock runs
 * @param program the id of its code
 */
public record Config(int index, List<String> peers, int port, int slow, String program) {

    /** Lab 46's timeouts are too short for a JVM that is warming up or collecting garbage. */
    public static final int DEFAULT_SLOW = 3;
    public static final String LOOPBACK = "127.0.0.1";

    /** Below the ports that Linux and macOS give to outgoing connections. */
    private static final int FIRST_PORT = 20_000;
    private static final int BLOCKS = 1_200;
    private static final int BLOCK = 10;

    /** Three servers on this machine. Clients use the ports from {@code firstPort}, peers the next three. */
    public static List<Config> local(int firstPort, int slow, String program) {
        List<String> peers = IntStream.range(3, 6).mapToObj(i -> LOOPBACK + ":" + (firstPort + i)).toList();
        return IntStream.range(0, 3).mapToObj(i -> new Config(i, peers, firstPort + i, slow, program)).toList();
    }

    /** The first of ten free ports. They depend on the folder, so they stay the same but differ between users. */
    public static int freePorts(Path folder) throws IOException {
        for (int attempt = 0; attempt < BLOCKS; attempt++) {
            int first = FIRST_PORT + BLOCK * Math.floorMod(folder.toString().hashCode() + attempt, BLOCKS);
            if (IntStream.range(first, first + BLOCK).allMatch(Config::isFree)) return first;
        }
        throw new IOException("no free ports were found on " + LOOPBACK);
    }

    private static boolean isFree(int port) {
        try (var probe = ServerSocketChannel.open()) {
            probe.bind(new InetSocketAddress(LOOPBACK, port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    /** @throws IOException if the host's name cannot be resolved */
    public InetSocketAddress address(int server) throws IOException {
        String peer = peers.get(server);
        int colon = peer.lastIndexOf(':');
        var address = new InetSocketAddress(peer.substring(0, colon), Integer.parseInt(peer.substring(colon + 1)));
        if (address.isUnresolved()) throw new IOException("the host in " + peer + " is unknown");
        return address;
    }

    public void save(ServiceFolder folder) throws IOException {
        Path home = Files.createDirectories(folder.server(index));
        Folders.forceName(home);
        String text = String.join("\n", "peers " + String.join(",", peers), "port " + port, "slow " + slow,
                "program " + program, "");
        ServiceFolder.replace(home.resolve("config"), text.getBytes(UTF_8));
    }

    /** Empty if this server has never been started in that folder. */
    public static Optional<Config> load(ServiceFolder folder, int index) throws IOException {
        Path file = folder.server(index).resolve("config");
        if (!Files.exists(file)) return Optional.empty();
        Matcher lines = Pattern.compile("peers (\\S+)\\Rport (\\d{1,5})\\Rslow ([1-9]\\d{0,2})\\Rprogram (\\w+)\\s*")
                .matcher(Files.readString(file, ISO_8859_1));
        if (!lines.matches()) throw new IOException(file + " is damaged; delete it, and start the cluster again");
        return Optional.of(new Config(index, List.of(lines.group(1).split(",")), Integer.parseInt(lines.group(2)),
                Integer.parseInt(lines.group(3)), lines.group(4)));
    }
}
