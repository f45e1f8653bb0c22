package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A program that is not installed")
class StoreTest {

    @TempDir Path folder;
    private HttpServer server;
    private String address, checksum;
    private int asked;

    @BeforeEach void serve() throws Exception {
        var zip = new ByteArrayOutputStream();
        try (var entries = new ZipOutputStream(zip)) {
            entries.putNextEntry(new ZipEntry("LICENSE"));
            entries.putNextEntry(new ZipEntry("program"));
            entries.write("#!/bin/sh\necho I am 1.2.3\n".getBytes());
        }
        checksum = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(zip.toByteArray()));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/program.zip", exchange -> {
            asked++;
            exchange.sendResponseHeaders(200, zip.size());
            try (var body = exchange.getResponseBody()) {
                zip.writeTo(body);
            }
        });
        server.start();
        address = "http://127.0.0.1:" + server.getAddress().getPort() + "/program.zip";
    }

    @AfterEach void end() {
        server.stop(0);
    }

    private String refused(Store store, String from, String sum) throws IOException {
        String why = assertThrows(Missing.class, () -> store.unpacked("it-1", "program", from, sum)).getMessage();
        if (Files.isDirectory(folder.resolve("it-1"))) {
            try (var left = Files.list(folder.resolve("it-1"))) {
                assertEquals(0, left.count());
            }
        }
        return why;
    }

    @Test @DisplayName("is fetched through the environment's proxy, unless no_proxy names the host")
    void proxy() throws Exception {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> exchange.sendResponseHeaders(503, -1));
        proxy.start();
        try {
            String at = "http://127.0.0.1:" + proxy.getAddress().getPort();
            assertEquals(address + " answers 503", refused(new Store(folder, Map.of("HTTP_PROXY", at)), address, checksum));
            new Store(folder, Map.of("http_proxy", at, "no_proxy", "localhost, 127.0.0.1")).fetched("direct", address, checksum);
            assertEquals(1, asked);
        } finally {
            proxy.stop(0);
        }
    }

    @Test @DisplayName("is fetched once, unpacked, and runs")
    void fetched() throws Exception {
        var store = new Store(folder, Map.of());
        for (int i = 0; i < 2; i++) {
            Path program = store.unpacked("it-1", "program", address, checksum);
            assertEquals("I am 1.2.3", Told.by(java.util.List.of(program.toString())));
        }
        assertEquals(1, asked);
    }

    @Test @DisplayName("is refused if it is not what it should be, and nothing of it stays")
    void wrong() throws IOException {
        var store = new Store(folder, Map.of());
        assertTrue(refused(store, address, checksum.replace(checksum.charAt(0), 'x')).contains("checksum"));
        assertTrue(refused(store, address.replace("program", "nothing"), checksum).endsWith(" answers 404"));
    }

    @Test @DisplayName("is restored before it runs, if it or its archive has been changed")
    void changed() throws Exception {
        var store = new Store(folder, Map.of());
        Path program = store.unpacked("it-1", "program", address, checksum);
        for (int downloads = 1; downloads <= 2; downloads++) {
            Files.writeString(program, "#!/bin/sh\necho planted\n");
            assertEquals("I am 1.2.3", Told.by(java.util.List.of(store.unpacked("it-1", "program", address, checksum).toString())));
            assertEquals(downloads, asked);
            Files.writeString(program.resolveSibling("program.zip"), "a text");
        }
        assertThrows(Missing.class, () -> new Store(folder, Map.of("CI", "true")).fetched("it-1/program.zip", address, checksum));
    }

    @Test @DisplayName("goes into the course's folder, or else the user's cache, and others cannot enter")
    void place() throws Exception {
        Path course = Files.createDirectories(folder.resolve("course/.course")).getParent(), jar = folder.resolve("image/distsys.jar");
        assertEquals(course.resolve(".course/wild"), PrivateFolder.choose(Map.of("DISTSYS_COURSE", course.toString()), jar));
        assertEquals(course.resolve(".course/wild"), PrivateFolder.choose(Map.of(), course.resolve("wild/target/classes")));
        Path cache = PrivateFolder.choose(Map.of("DISTSYS_COURSE", "/no/such/course", "HOME", folder.toString()), jar);
        assertEquals(folder.resolve(".cache/distsys/wild"), cache);
        new Store(cache, Map.of()).shelf("it");
        assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(cache)));
        Path notAFolder = Files.createFile(folder.resolve("file"));
        assertTrue(refused(new Store(notAFolder, Map.of()), address, checksum).contains("is not a folder of your own"));
    }

    @Test @DisplayName("is missing without a network, in a sentence that names the address")
    void noNetwork() throws IOException {
        server.stop(0);
        assertTrue(refused(new Store(folder, Map.of()), address, checksum).startsWith(address + " cannot be fetched ("));
    }

    @Test @DisplayName("is not even asked for in CI")
    void inCi() throws IOException {
        String why = refused(new Store(folder, Map.of("CI", "true")), address, checksum);
        assertEquals("it is not installed, and with CI set nothing is fetched", why);
        assertEquals(0, asked);
    }

    @Test @DisplayName("is taken from the PATH if it stands there and can be run")
    void path() throws IOException {
        Path program = Files.writeString(folder.resolve("program"), "#!/bin/sh\n");
        var store = new Store(folder, Map.of("PATH", "/nowhere:" + folder));
        assertNull(store.onThePath("program"));
        assertTrue(program.toFile().setExecutable(true));
        assertEquals(program, store.onThePath("program"));
    }

    @Test @DisplayName("gets an empty folder for what it writes; what a dead process left there is deleted")
    void shelf() throws Missing, IOException {
        var store = new Store(folder, Map.of());
        Path first = store.shelf("it"), dead = Files.createDirectories(first.resolveSibling(Long.MAX_VALUE + "-x").resolve("log"));
        Path second = store.shelf("it");
        assertTrue(Files.exists(first) && Files.exists(second) && !Files.exists(dead.getParent()));
        Store.clear(second);
        assertTrue(Files.notExists(second));
    }
}
